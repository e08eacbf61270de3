package org.systole.management.bean;

import java.util.List;

/** The plug-ins of all nodes. */
@Description("The plug-ins of all nodes, and their installation on all nodes")
public interface PluginsMXBean {
    /** A plug-in file on one node, with the values of {@code systole plugin show}. */
    record File(
            String name,
            String node,
            String version,
            String sha256,
            String origin,
            String state,
            List<String> services,
            List<String> usedBy,
            String problem) {}

    @Description("Each plug-in file of each node")
    List<File> getFiles();

    @Description("Versions that differ between nodes, and configured agents, drivers or notifiers that a node lacks")
    List<String> getProblems();

    @Description("The number of plug-in problems")
    int getProblemCount();

    @Description("Whether a plug-in is being installed, removed or rolled back")
    boolean isRolloutInProgress();

    @Description("The progress or the result of the latest rollout; empty if there was none")
    String getLastRollout();

    @Description("A plug-in's components, services, settings, calls and imports on this node")
    String inspect(@Description("its symbolic name") String name);

    @Description("A plug-in's components, services, settings, calls and imports on the given node")
    String inspectOn(
            @Description("its symbolic name") String name,
            @Description("name of the node") String node,
            @Description("text, json or xml") String format);

    @Description("Installs a bundle on all nodes and waits for the result; administrators only")
    String install(@Description("a jar, or a zip archive of jars and .cfg files, in Base64") String jar);

    @Description("Removes a cluster-wide plug-in from all nodes; administrators only")
    String remove(
            @Description("its symbolic name") String name,
            @Description("whether to remove it even if something depends on it") boolean evenIfUsed);

    @Description("Returns all nodes to the previous version of a cluster-wide plug-in; administrators only")
    String rollback(@Description("its symbolic name") String name);

    @Description("Shows the effect of install, remove or rollback without executing it")
    String dryRun(
            @Description("install, remove or rollback") String verb,
            @Description("the symbolic name; for install the jar") String argument);
}
