package org.systole.cib.settings;

import java.util.regex.Pattern;

/** Recognizes the pairs in which agents store what they have observed. */
public final class AgentRecords {
    /** Ends the id of a pair that an agent has written. */
    public static final String SUFFIX = ".agent-record";

    private static final Pattern PROPERTY = Pattern.compile(".+_REPL_INFO|hana_.+_site_srHook_.+");

    private AgentRecords() {}

    /** Whether well-known agents or their hooks store this cluster property, even if its id lacks the suffix. */
    public static boolean isProperty(String name) {
        return PROPERTY.matcher(name).matches();
    }
}
