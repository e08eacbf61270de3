package org.systole.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One line of a PVFS2 configuration file.
 *
 * @param section the name of the last section tag before it, in lower case
 * @param server the alias that its {@code ServerOptions} section applies to; otherwise empty
 * @param fields the name of the setting, and at least one value
 */
public record Pvfs2Setting(int line, String section, String server, List<String> fields) {
    /** Skips what it does not understand, because the server decides what is valid. */
    public static List<Pvfs2Setting> parse(List<String> lines) {
        List<Pvfs2Setting> settings = new ArrayList<>();
        String section = "";
        String server = "";
        for (int number = 1; number <= lines.size(); number++) {
            List<String> fields = List.of(lines.get(number - 1)
                    .split("#", 2)[0]
                    .replace('"', ' ')
                    .strip()
                    .split("\\s+"));
            if (fields.get(0).startsWith("<")) {
                section = fields.get(0).replaceAll("[</>]", "").toLowerCase(Locale.ROOT);
                server = "";
            } else if (fields.size() > 1
                    && section.equals("serveroptions")
                    && fields.get(0).equals("Server")) {
                server = fields.get(1);
            } else if (fields.size() > 1) {
                settings.add(new Pvfs2Setting(number, section, server, fields));
            }
        }
        return settings;
    }

    public String name() {
        return fields.get(0);
    }

    public String value() {
        return fields.get(fields.size() - 1);
    }
}
