package org.systole.core.fencing.config;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.model.NodeId;
import org.systole.support.Booleans;

/**
 * How the cluster uses a device: its parameters {@code pcmk_*}, by the names and with the meaning that Pacemaker
 * documents for them. A value that cannot be read counts as not set.
 */
public final class DeviceOptions {
    private static final int DEFAULT_TRIES = 2;

    private final SortedMap<String, String> parameters;

    DeviceOptions(Map<String, String> parameters) {
        this.parameters = new TreeMap<>(parameters);
    }

    /** How it is known which nodes a device can fence. */
    public enum HostCheck {
        /** Those that {@code pcmk_host_list} and {@code pcmk_host_map} name. */
        STATIC_LIST,
        /** Those that the device lists, by plug or by the name of a plug. */
        DYNAMIC_LIST,
        /** Those whose plug the device can read. */
        STATUS,
        /** Any. */
        NONE
    }

    private String text(String name) {
        return parameters.getOrDefault(name, "").strip();
    }

    /** What the configuration says; empty if it leaves it to what the device can do. */
    public Optional<HostCheck> hostCheck() {
        return switch (text("pcmk_host_check").toLowerCase(Locale.ROOT)) {
            case "static-list" -> Optional.of(HostCheck.STATIC_LIST);
            case "dynamic-list" -> Optional.of(HostCheck.DYNAMIC_LIST);
            case "status" -> Optional.of(HostCheck.STATUS);
            case "none" -> Optional.of(HostCheck.NONE);
            default -> Optional.empty();
        };
    }

    /** How long a command of this kind may take, where the device sets that. */
    public Optional<Duration> timeout(Kind kind) {
        boolean switches = kind == Kind.OFF || kind == Kind.ON;
        return time("pcmk_" + word(kind) + "_timeout").or(() -> switches ? time("stonith-timeout") : Optional.empty());
    }

    private Optional<Duration> time(String name) {
        return Optional.of(FencingTimes.parse(text(name), Duration.ZERO)).filter(t -> !t.isZero());
    }

    /** How often a failing command of this kind is tried in all, within its timeout. */
    public int tries(Kind kind) {
        return Math.max(1, number("pcmk_" + word(kind) + "_retries").orElse(DEFAULT_TRIES));
    }

    /** The parameters for the first half of a reboot: {@code pcmk_reboot_*} takes the place of {@code pcmk_off_*}. */
    SortedMap<String, String> forReboot(boolean hasOffAction) {
        SortedMap<String, String> reboot = new TreeMap<>(parameters);
        if (time("pcmk_reboot_timeout").isPresent()) {
            reboot.put("pcmk_off_timeout", text("pcmk_reboot_timeout"));
        }
        if (number("pcmk_reboot_retries").isPresent()) {
            reboot.put("pcmk_off_retries", text("pcmk_reboot_retries"));
        }
        if (!text("pcmk_reboot_action").matches("(?i)|reboot|off")) {
            reboot.put("pcmk_off_action", text("pcmk_reboot_action"));
        } else if (hasOffAction && text("pcmk_off_action").equals("reboot")) {
            reboot.remove("pcmk_off_action");
        }
        return reboot;
    }

    /** How many commands the device takes at the same time. */
    public int limit() {
        int set = number("pcmk_action_limit").orElse(1);
        return set < 0 ? Integer.MAX_VALUE : Math.max(1, set);
    }

    private OptionalInt number(String name) {
        String text = text(name);
        return text.matches("-?[0-9]{1,6}") ? OptionalInt.of(Integer.parseInt(text)) : OptionalInt.empty();
    }

    private static String word(Kind kind) {
        return switch (kind) {
            case OFF -> "off";
            case ON -> "on";
            case STATUS -> "status";
            case LIST -> "list";
            case MONITOR -> "monitor";
        };
    }

    /** The least time to wait before the node is switched off the first time. */
    public Duration delay(NodeId node) {
        String text = text("pcmk_delay_base");
        for (String pair : text.split("[ ;\\t]+")) {
            int colon = pair.indexOf(':');
            if (colon > 0 && pair.substring(0, colon).equalsIgnoreCase(node.value())) {
                return FencingTimes.parse(pair.substring(colon + 1), Duration.ZERO);
            }
        }
        return FencingTimes.parse(text, Duration.ZERO);
    }

    /** The most time to wait, the least included; a random time between the two is taken. */
    public Duration longestDelay(NodeId node) {
        Duration most = FencingTimes.parse(text("pcmk_delay_max"), Duration.ZERO);
        Duration least = delay(node);
        return most.compareTo(least) > 0 ? most : least;
    }

    /** Whether a cluster-glue plug-in gets {@code reset} in place of {@code off} in a reboot. */
    boolean switchesOffByReset() {
        return Booleans.isTrue(text("off-by-reset")) || text("pcmk_off_action").equals("reset");
    }

    /** Whether a reboot is replaced by another action, which no {@code on} follows. */
    public boolean staysOff() {
        return !text("pcmk_reboot_action").matches("(?i)|reboot")
                || text("action").matches("(?i)off|poweroff|disable");
    }
}
