package org.systole.cib.view;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.support.Booleans;

/**
 * What the success of a fence agent means, as far as the configuration shows. Its metadata can only weaken that.
 */
public enum FenceAgentClass {
    /** The machine has stopped. */
    POWER,
    /** The machine has lost access to storage or a network. It may still run, so {@code on} undoes the fencing. */
    FABRIC,
    /** The agent observes or records something, and cannot stop a node. */
    EVIDENCE,
    /** A program that is neither listed nor declared. It may cut power, or only access. */
    UNKNOWN;

    /** The meta attribute with which a device declares its class: {@code power} or {@code fabric}. */
    public static final String KIND = "fencing-kind";

    public static final String ACCEPT_EXIT_CODE = "accept-exit-code";

    private static final List<String> WITHOUT_STATUS = List.of("fence_ovh", "fence_rcd_serial", "fence_watchdog");

    /** A declaration cannot turn an agent that is known to leave the machine running into a power device. */
    public static FenceAgentClass of(String type, Map<String, String> parameters, String declaredKind) {
        FenceAgentClass listed = of(type, parameters);
        String kind = declaredKind.strip();
        if (kind.equalsIgnoreCase("fabric") && listed != EVIDENCE) {
            return FABRIC;
        }
        return kind.equalsIgnoreCase("power") && listed == UNKNOWN ? POWER : listed;
    }

    /** A type that is not a program belongs to a plug-in, which is a power switch unless its traits say otherwise. */
    static FenceAgentClass of(String type, Map<String, String> parameters) {
        if (KnownFenceAgents.EVIDENCE.contains(type) || type.startsWith("fence_heuristics_")) {
            return EVIDENCE;
        }
        boolean blocksNetwork = type.equals("fence_azure_arm") && isEnabled(parameters, "network_fencing");
        if (blocksNetwork || KnownFenceAgents.FABRIC.contains(type)) {
            return FABRIC;
        }
        boolean isProgram = type.startsWith("fence_") || type.startsWith("external/");
        return !isProgram || KnownFenceAgents.POWER.contains(type) ? POWER : UNKNOWN;
    }

    /** Agents also take a name with dashes. A doubtful value counts, because overlooking it would be unsafe. */
    private static boolean isEnabled(Map<String, String> parameters, String name) {
        return Stream.of(name, name.replace('_', '-'))
                .map(key -> parameters.getOrDefault(key, "").strip())
                .anyMatch(value -> !value.isEmpty() && Booleans.parse(value, true));
    }

    /** Whether the program is known to have no action that reads the power state. */
    public static boolean lacksStatus(String type) {
        return WITHOUT_STATUS.contains(type)
                || (type.startsWith("external/") && !type.equals("external/ipmi") && !type.equals("external/sbd"));
    }

    /** Why a fencing with these parameters is never confirmed, with the remedy. */
    public static Optional<String> whyUnconfirmed(String type, Map<String, String> parameters, boolean lacksStatus) {
        if (type.equals("fence_watchdog")) {
            return Optional.of("fence_watchdog switches nothing; delete the device, and set stonith-watchdog-timeout");
        }
        if (type.equals("fence_gce") && isEnabled(parameters, "baremetalsolution")) {
            return Optional.of("with baremetalsolution, the status is always on; use another device, such as SBD");
        }
        if (type.equals("fence_rcd_serial")
                && !parameters.getOrDefault("pcmk_off_action", "").equals("reboot")) {
            return Optional.of("fence_rcd_serial can only reset; set pcmk_off_action=reboot and accept-exit-code=true");
        }
        boolean accepted = Booleans.isTrue(parameters.getOrDefault(ACCEPT_EXIT_CODE, ""));
        boolean needsStatus = type.startsWith("external/")
                || (type.startsWith("fence_")
                        && of(type, parameters) != EVIDENCE
                        && parameters
                                .getOrDefault("pcmk_status_action", "")
                                .strip()
                                .matches("|status"));
        return lacksStatus && needsStatus && !accepted
                ? Optional.of(type
                        + " cannot read the power state back; if you trust its exit code, set accept-exit-code=true")
                : Optional.empty();
    }
}
