package org.systole.agent.ocf;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds out whether systemd starts a unit at boot. {@code systemctl is-enabled} is not sufficient: it does not report a
 * generated unit such as Quadlet's, an alias, or a unit that another one wants.
 */
final class BootCheck {
    private static final List<String> STARTED_BY =
            List.of("WantedBy", "RequiredBy", "UpheldBy", "BoundBy", "TriggeredBy");

    private final Systemctl systemd;
    private final String unit;

    BootCheck(Systemctl systemd, String unit) {
        this.systemd = systemd;
        this.unit = unit;
    }

    /** Why the unit starts at boot and how to prevent that; empty if it does not. */
    Optional<String> finding(List<String> triggers) throws InterruptedException {
        for (String starter : Stream.concat(Stream.of(unit), triggers.stream()).toList()) {
            if (systemd.run("is-enabled", starter).out().strip().equals("enabled")) {
                return Optional.of(starter + " is enabled, so systemd starts it at boot regardless of where the"
                        + " cluster runs " + unit + "; let only the cluster start it: systemctl disable " + starter);
            }
        }
        List<String> chain = chainToDefaultTarget();
        if (chain.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("systemd starts " + unit + " at boot, through "
                + String.join(", ", chain.subList(1, chain.size()))
                + ", regardless of where the cluster runs it; let only the cluster start it: " + remedy(chain.get(1)));
    }

    /** The unit, a unit that starts it, and so on up to the default target; empty if there is no such chain. */
    private List<String> chainToDefaultTarget() throws InterruptedException {
        String target = show("default.target", "Id").getOrDefault("Id", "");
        Set<String> visited = new HashSet<>(Set.of(unit));
        Deque<List<String>> chains = new ArrayDeque<>(List.of(List.of(unit)));
        while (!chains.isEmpty()) {
            List<String> chain = chains.remove();
            Map<String, String> shown = show(chain.get(chain.size() - 1), "LoadState," + String.join(",", STARTED_BY));
            // systemd lists the dependencies of a unit that it cannot start, such as a masked one.
            if (!shown.getOrDefault("LoadState", "").equals("loaded")) {
                continue;
            }
            for (String property : STARTED_BY) {
                for (String starter : UnitState.names(shown.getOrDefault(property, ""))) {
                    List<String> longer = new ArrayList<>(chain);
                    longer.add(starter);
                    if (starter.equals(target)) {
                        return List.copyOf(longer);
                    }
                    if (visited.add(starter)) {
                        chains.add(longer);
                    }
                }
            }
        }
        return List.of();
    }

    private String remedy(String starter) throws InterruptedException {
        Map<String, String> shown = show(unit, "Id,UnitFileState,SourcePath");
        String id = shown.getOrDefault("Id", unit);
        String source = shown.getOrDefault("SourcePath", "");
        if (starter.endsWith(".target")
                && shown.getOrDefault("UnitFileState", "").equals("enabled")) {
            return "systemctl disable " + id;
        }
        if (starter.endsWith(".target") && source.matches(".*\\.(container|kube|pod)")) {
            return "remove the [Install] section from " + source + " and run: systemctl daemon-reload";
        }
        return "remove the dependency of " + starter + " on it"
                + (source.isEmpty() ? "" : "; the unit is generated from " + source);
    }

    private Map<String, String> show(String name, String properties) throws InterruptedException {
        return UnitState.properties(
                systemd.run("show", "--property=" + properties, "--", name).out());
    }
}
