package org.systole.core.command.session;

import java.time.Instant;
import org.systole.core.command.AuditTrail;

/** Keeps a record of every change asked for, whatever came of it. */
public interface Audit {
    /** Writes one entry; must not throw, and must not take long. Called from the command's thread. */
    void record(Entry entry);

    /**
     * One change asked for.
     *
     * @param at when it was asked for
     * @param user who asked
     * @param way by which way: socket, jmx, file
     * @param from the address it came from; empty for the node itself
     * @param what the command line; secrets are masked
     * @param outcome done, refused, unknown, dry run; then what was said
     */
    record Entry(Instant at, String user, String way, String from, String what, String outcome) {
        /** One line; what could break the line or forge another is replaced. */
        public String line() {
            return at + " user=" + clean(user) + " way=" + clean(way) + " command=\""
                    + clean(what).replace('"', '\'') + "\" outcome=\""
                    + clean(outcome).replace('"', '\'') + "\"" + (from.isEmpty() ? "" : " from=" + clean(from));
        }

        /** The same for the trail, without what could break a line. */
        public AuditTrail.Change change() {
            return new AuditTrail.Change(at, clean(user), clean(way), clean(from), clean(what), clean(outcome));
        }

        private static String clean(String text) {
            return text.replaceAll("[\\p{Cntrl}\\u2028\\u2029]+", " ").strip();
        }
    }
}
