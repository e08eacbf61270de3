package org.systole.management.bean;

import java.util.List;
import org.systole.core.console.Instruments.Device;

/** Fencing devices. */
@Description("The fence devices and the results of their device checks")
public interface DevicesMXBean {
    @Description("Each device as each node sees it; times in seconds since the epoch")
    List<Device> getDevices();

    @Description("Devices that some node cannot use, or that no node has checked")
    List<String> getDoubtful();

    @Description("Which devices can fence each node, and whether they passed a device check")
    String check();

    @Description("Runs a device check on every node now; does not switch any power")
    String drill();

    @Description("Shows the effect of an operation of this MBean without executing it")
    String dryRun(@Description("drill") String verb);
}
