package org.systole.management.bean;

import java.util.List;
import org.systole.core.console.ClusterView.FencingView;

/** Fencing. */
@Description("Fencing history and manual fencing")
public interface FencingMXBean {
    @Description("Fencing attempts, newest first; times in seconds since the epoch")
    List<FencingView> getHistory();

    @Description("Nodes being fenced now")
    List<String> getPending();

    @Description("Recorded fencing attempts that failed or whose outcome is unknown")
    int getFailed();

    @Description("Recorded fencing attempts that were confirmed")
    int getConfirmed();

    @Description("Fences a node and leaves it powered off")
    String fence(@Description("name of the node") String node);

    @Description("Fences a node and powers it on again")
    String reboot(@Description("name of the node") String node);

    @Description("Confirms that a node is down and runs nothing; a false confirmation can corrupt data")
    String confirm(@Description("name of the node") String node);

    @Description("Releases the fencing circuit breaker (brake) so that fencing continues")
    String releaseBrake(@Description("reason, which is recorded") String reason);

    @Description("Shows the effect of an operation of this MBean without executing it")
    String dryRun(
            @Description("fence, reboot, confirm or releaseBrake") String verb,
            @Description("name of the node; for releaseBrake, the reason") String node);
}
