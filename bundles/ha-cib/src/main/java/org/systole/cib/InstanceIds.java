package org.systole.cib;

import java.util.regex.Pattern;

/** The IDs of clone instances, such as {@code web:1}. */
public final class InstanceIds {
    private static final Pattern NUMBER = Pattern.compile(":[0-9]+$");

    private InstanceIds() {}

    /** The ID without the number of an instance. Any other ID is returned as it is. */
    public static String withoutNumber(String id) {
        return id.indexOf(':') < 0 ? id : NUMBER.matcher(id).replaceFirst("");
    }
}
