package org.systole.core.command.program;

import org.systole.core.command.words.Option;

/** Options that several programs share. */
final class Common {
    static final Option DRY_RUN = Option.flag(' ', "dry-run", "show what would happen without changing anything");
    static final Option REASON = Option.value(' ', "reason", "TEXT", "reason for the change; recorded in the history");
    static final Option TIMEOUT = Option.value('t', "timeout", "SECONDS", "how long to wait for the cluster (30)");
    static final Option LONG_TIMEOUT = Option.value(' ', "timeout", "SECONDS", TIMEOUT.help());
    static final Option VERBOSE = Option.flag('V', "verbose", "print more details");
    static final Option QUIET = Option.flag('Q', "quiet", "print values only");
    static final Option FORCE = Option.flag('f', "force", "override safety checks");

    static final Option XML_FILE = Option.value('x', "xml-file", "FILE", "work on this file, as with CIB_file");

    private Common() {}
}
