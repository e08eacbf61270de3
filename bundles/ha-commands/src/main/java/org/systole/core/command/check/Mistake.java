package org.systole.core.command.check;

import org.systole.cib.Element;
import org.systole.core.command.ExitCode;

/**
 * Something in a change that the configuration may contain, but that probably does not work as intended.
 *
 * @param object the id of the resource, constraint or other object that has it
 * @param sentence what is wrong, and the remedy
 */
public record Mistake(Kind kind, Certainty certainty, String object, Element.Location location, String sentence) {
    /** What is wrong. */
    public enum Kind {
        AGENT(ExitCode.NO_SUCH_OBJECT, false),
        UNKNOWN_PARAMETER(ExitCode.CONFIGURATION, true),
        MISSING_PARAMETER(ExitCode.CONFIGURATION, false),
        UNREADABLE_METADATA(ExitCode.CONFIGURATION, false),
        SETTING(ExitCode.CONFIGURATION, true),
        OPERATION(ExitCode.CONFIGURATION, false),
        NODE(ExitCode.CONFIGURATION, true),
        NOTIFIER(ExitCode.NO_SUCH_OBJECT, false),
        DUPLICATE(ExitCode.UNSAFE, true);

        private final ExitCode exitCode;
        private final boolean inAnswer;

        Kind(ExitCode exitCode, boolean inAnswer) {
            this.exitCode = exitCode;
            this.inAnswer = inAnswer;
        }

        public ExitCode exitCode() {
            return exitCode;
        }

        /** Whether the cluster's answer to the change warns of it, so that a command need not. */
        public boolean isInAnswer() {
            return inAnswer;
        }
    }

    /** How sure it is that the user did not mean this. */
    public enum Certainty {
        /** It cannot work, or a similar name exists. */
        HIGH,
        /** It may be meant for another program, or for an agent or a node that comes later. */
        MEDIUM,
        /** The same, and no released command has refused it. */
        LOW
    }

    /** The same for one mistake in two versions of an object. */
    public String key() {
        return object + " " + sentence;
    }

    /** With the file and the line, if it comes from a file. */
    @Override
    public String toString() {
        return (location.line() > 0 ? location + ": " : "") + sentence;
    }
}
