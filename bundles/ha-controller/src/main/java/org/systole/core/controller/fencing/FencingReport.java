package org.systole.core.controller.fencing;

import java.util.List;
import org.systole.core.state.DeviceReport;

/**
 * How each node can be fenced.
 *
 * @param problems empty if every node can be fenced, and device checks have verified that
 */
public record FencingReport(boolean enabled, List<Target> nodes, List<String> problems) {
    /** A node that is not a witness. */
    public record Target(String node, boolean verified, List<DeviceUse> devices) {}

    /** A device in a fencing level, with the other nodes that can use it and the results of their checks. */
    public record DeviceUse(
            int level,
            String device,
            String type,
            List<String> outlets,
            List<String> executors,
            List<DeviceReport> passed,
            List<DeviceReport> failed) {}
}
