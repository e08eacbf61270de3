package org.systole.core.command;

import java.util.List;
import java.util.Optional;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.change.Abridged;

/** The versions the configuration has had, as far as the node that answers was there. Thread-safe. */
public interface ConfigurationVersions {
    /** Nothing is remembered: no node runs. */
    ConfigurationVersions NONE = new ConfigurationVersions() {
        @Override
        public List<Version> all() {
            return List.of();
        }

        @Override
        public Optional<Element> configuration(CibVersion version) {
            return Optional.empty();
        }
    };

    /** What is remembered, oldest first. */
    List<Version> all();

    /** The {@code <configuration>} as it was then. */
    Optional<Element> configuration(CibVersion version);

    /**
     * One version and how it came about.
     *
     * @param at cluster time in seconds since the epoch
     * @param user who made it
     * @param client the program it was made with
     * @param reason as given with {@code --reason}
     * @param what all objects that changed, in a sentence; empty where the version before is not known
     */
    record Version(CibVersion version, long at, String user, String client, String reason, String what) {
        /** The objects that changed, each as its kind and id. */
        public List<String> objects() {
            return what.isEmpty() ? List.of() : List.of(what.split(", "));
        }

        /** {@link #what} for people: only the first few objects of a bulk change. */
        public String whatInBrief() {
            return Abridged.list(objects());
        }

        /** The reason with a space in place of each line break or other control character. */
        public String reasonInOneLine() {
            return reason.replaceAll("[\\p{Cc}\\v]+", " ");
        }
    }
}
