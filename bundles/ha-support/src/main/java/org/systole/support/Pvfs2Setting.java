package org.systole.support;

import java.util.List;

/**
 * One setting of a PVFS2 configuration file.
 *
 * @param location the file and the line
 * @param section the innermost open section, in lower case
 * @param server the alias that its {@code ServerOptions} section applies to; otherwise empty
 * @param fields the name of the setting, and at least one value
 */
public record Pvfs2Setting(String location, String section, String server, List<String> fields) {
    public boolean hasName(String name) {
        return fields.get(0).equalsIgnoreCase(name);
    }

    /** The first value. Only lists have more. */
    public String value() {
        return fields.get(1);
    }
}
