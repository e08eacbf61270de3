package org.systole.boot;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The process a node runs in. The launcher registers it as an OSGi service when every bundle of the distribution is
 * started and every plug-in found so far is deployed: a component that needs it begins no sooner than that.
 */
@ProviderType
public interface NodeProcess {
    /** Where the distribution is: {@code bin lib bundle plugins}. Read only. */
    Path home();

    /** The node's directory: {@code ha.cf authkeys cib.xml deploy var run}. */
    Path base();

    /** The node's name if it was given at the start; empty means the machine's own name. */
    Optional<String> nodeName();

    /** Whether the node only votes and never runs a resource. */
    boolean witness();

    /** Whether the process is a witness that runs neither plug-ins nor the management bundles. */
    default boolean minimal() {
        return false;
    }

    /** What is wrong with the files in the plug-in directories at present, one sentence each; never blocks. */
    List<String> deploymentProblems();

    /** The log levels by the prefix of a logger's name. The empty prefix has the level of all other loggers. */
    SortedMap<String, String> logLevels();

    /**
     * Changes the level of a prefix until the process ends.
     *
     * @param level the name of an SLF4J level; empty for the level that the process started with
     */
    void setLogLevel(String prefix, Optional<String> level);

    /**
     * Ends the process soon; returns at once. The node is not drained again.
     *
     * @param code exit code: 0 after a clean leave, else one of the field's ({@code sysexits.h}), such as 78 for a
     *     configuration that cannot be used
     * @param why one sentence for the operator, printed and logged
     */
    void exit(int code, String why);
}
