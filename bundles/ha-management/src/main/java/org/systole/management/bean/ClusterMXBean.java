package org.systole.management.bean;

import java.util.List;
import org.systole.api.cluster.ClusterProblem;

/** The cluster as a whole. */
@Description("The cluster as this node sees it")
public interface ClusterMXBean {
    @Description("Name of the cluster; empty when it has none")
    String getName();

    @Description("Name of the local node")
    String getNode();

    @Description("Version of Systole on this node")
    String getVersion();

    @Description("Version of the configuration and status: admin_epoch.epoch.num_updates")
    String getConfiguration();

    @Description("User and client that last changed the configuration")
    String getLastChange();

    @Description("The coordinator (DC); empty when there is none")
    String getCoordinator();

    @Description("Whether this node has quorum")
    boolean isQuorate();

    @Description("Whether the cluster is in maintenance mode")
    boolean isMaintenance();

    @Description("Whether the cluster has no problems")
    boolean isHealthy();

    @Description("OK, WARN or CRITICAL")
    String getHealthStatus();

    @Description("HealthStatus as a number: 0 for OK, 1 for WARN, 2 for CRITICAL")
    int getHealthCode();

    @Description("Number of current problems")
    int getProblemCount();

    @Description("Number of failed operations")
    int getFailureCount();

    @Description("Current problems, most severe first")
    List<String> getProblems();

    @Description("Current and acknowledged problems, each with code, severity, subject, cause and remedy")
    List<ClusterProblem> getProblemDetails();

    @Description("Failed operations")
    List<String> getFailures();

    @Description("Nodes in the configuration")
    int getConfiguredNodes();

    @Description("Nodes that are members")
    int getOnlineNodes();

    @Description("Nodes in standby")
    int getStandbyNodes();

    @Description("Unclean nodes: they are unreachable, may still run resources, and must be fenced")
    int getUncleanNodes();

    @Description("Primitives in the configuration")
    int getResources();

    @Description("Primitives that serve their clients")
    int getRunningResources();

    @Description("Primitives that are not disabled and do not serve their clients, for whatever reason")
    int getDownResources();

    @Description("Primitives that are stopped but not disabled")
    int getStoppedResources();

    @Description("Primitives that failed")
    int getFailedResources();

    @Description("Primitives that are blocked until an operator intervenes")
    int getBlockedResources();

    @Description("When these values were collected, in milliseconds since the epoch")
    long getLastUpdated();

    @Description("Age of these values in seconds")
    double getSecondsSinceUpdate();

    @Description("Status summary: overall health, problems and resource locations")
    String status();

    @Description("crm_mon -1 -r, in the given format")
    String report(@Description("text, xml or json") String format);

    @Description("Diagnostic summary for troubleshooting")
    String diagnose();

    @Description("Validates all services on the nodes that may take them over, and lists what fails; starts nothing")
    String checkFailover();

    @Description("Puts the cluster into maintenance mode; resources stay as they are until resume")
    String maintain();

    @Description("Takes the cluster out of maintenance mode")
    String resume();

    @Description(
            value = "Drains all nodes: stops all resources so that the nodes can leave",
            prefer = "drainCluster of type=Cluster")
    String drainAll();

    @Description("Shuts the cluster down: stops all resources so that the nodes can leave")
    String drainCluster(@Description("the attribute Name, as a confirmation; all if that is empty") String cluster);

    @Description("Drains a node: stops or moves its resources so that it can leave")
    String drainNode(@Description("name of the node") String node);

    @Description("Puts a node into standby, which moves its resources away")
    String standbyNode(@Description("name of the node") String node);

    @Description("Stops a resource and keeps it stopped")
    String stopResource(@Description("id of the resource") String resource);

    @Description("Shows the effect of an operation without executing it; for others, add --dry-run in runCommand")
    String dryRun(@Description("maintain, resume, drainAll or checkFailover") String verb);

    @Description("Recent audit log records of all nodes: who requested which change, and the result")
    String audit();

    @Description("Availability, outages and longest recovery of each service; the JSON has the phases of each outage")
    String availability(
            @Description("such as 30d or 2030-1-31; empty for all time") String since,
            @Description("text or json") String format);

    @Description("Creates an archive of all nodes' logs, states and plans, without secrets, and returns its path")
    String collect();

    @Description("Runs a command line, such as: systole resource show web")
    String runCommand(@Description("the command, quoted as in a shell; nothing is expanded") String commandLine);

    @Description("Runs a command line that reads its standard input, such as: systole user add ola viewer")
    String runCommandWithInput(
            @Description("the command, quoted as in a shell; nothing is expanded") String commandLine,
            @Description("the standard input") String input);

    @Description("Runs a command given as an array. In JConsole and VisualVM, use runCommand")
    String run(@Description("the command name, followed by its arguments") List<String> words);

    @Description("Runs a command given as an array, with input. In JConsole and VisualVM, use runCommandWithInput")
    String execute(
            @Description("the command name, followed by its arguments") List<String> arguments,
            @Description("the standard input") String input);
}
