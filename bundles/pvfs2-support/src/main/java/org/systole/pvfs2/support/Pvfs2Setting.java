package org.systole.pvfs2.support;

import java.util.List;

/**
 * One line of a PVFS2 configuration file: an option, or the start or end tag of a section.
 *
 * @param location the file and the line
 * @param section the innermost section that is open before this line, in lower case
 * @param server the alias that its {@code ServerOptions} section applies to; otherwise empty
 * @param fields the name, and any values
 */
public record Pvfs2Setting(String location, String section, String server, List<String> fields) {
    public String name() {
        return fields.get(0);
    }

    public boolean hasName(String name) {
        return name().equalsIgnoreCase(name);
    }

    public boolean isTag() {
        return name().startsWith("<");
    }

    /** The first value, or the empty string. Only lists have more. */
    public String value() {
        return fields.size() > 1 ? fields.get(1) : "";
    }
}
