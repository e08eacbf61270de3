package org.systole.agent.ocf;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Status;

/**
 * The units that systemd stops together with one unit, such as the instances of Debian's {@code postgresql.service}.
 * systemd neither waits for their stop nor reports their failure as that of the unit.
 */
final class UnitParts {
    private final Systemctl systemd;
    private final Path runtime;
    private final String unit;
    private final List<Part> parts = new ArrayList<>();

    /** A part is wanted if the start of the whole starts it. */
    private record Part(String name, UnitState state, boolean wanted) {}

    private UnitParts(Systemctl systemd, Path runtime, String unit) {
        this.systemd = systemd;
        this.runtime = runtime;
        this.unit = unit;
    }

    /** Reads the parts and their parts. If the unit runs, it waits for those that are changing. */
    static Checked<UnitParts> of(Systemctl systemd, Path runtime, String unit, UnitState state)
            throws InterruptedException {
        UnitParts found = new UnitParts(systemd, runtime, unit);
        List<Part> parents = new ArrayList<>(List.of(new Part(unit, state, state.runs())));
        for (int i = 0; i < parents.size(); i++) {
            Part parent = parents.get(i);
            for (String name : parent.state().parts()) {
                if (parents.stream().noneMatch(known -> known.name().equals(name))) {
                    boolean wanted = parent.wanted() && parent.state().starts(name);
                    Checked<UnitState> part =
                            systemd.waitWhile(name, now -> wanted && now.isChanging() && !now.isOneshot());
                    if (part.isRefused()) {
                        return Checked.refused(
                                Status.GENERIC_ERROR, part.refusal().reason());
                    }
                    parents.add(new Part(name, part.value(), wanted));
                }
            }
        }
        found.parts.addAll(parents.subList(1, parents.size()));
        return Checked.of(found);
    }

    List<String> names() {
        return parts.stream().map(Part::name).toList();
    }

    /** For a stopped unit: a service of it that still has processes, or is about to start. */
    Optional<String> remainder() {
        return services().stream()
                .filter(part -> !part.state().isStopped() && !part.state().sub().equals("exited"))
                .findFirst()
                .map(this::describe);
    }

    /**
     * For a running unit: a wanted service that has failed. A unit with a program of its own may have optional helpers,
     * so there only one counts that had come up. Otherwise the parts are the service, and must keep running.
     */
    Optional<String> failure() throws InterruptedException {
        for (Part part : services()) {
            UnitState state = part.state();
            boolean failed = state.active().equals("failed") || state.isWaiting();
            if (part.wanted() && ((failed && state.cameUp()) || ((failed || state.hasExited()) && isUmbrella()))) {
                return Optional.of(describe(part));
            }
        }
        return Optional.empty();
    }

    private boolean isUmbrella() throws InterruptedException {
        List<String> programs =
                systemd.run("show", "--property=ExecStart", unit).out().lines().toList();
        return programs.stream().allMatch(line -> line.matches("ExecStart=(\\{ path=(\\S*/)?true ;.*)?"));
    }

    /** A part that is a resource itself has its own monitor. */
    private List<Part> services() {
        return parts.stream()
                .filter(part -> part.name().endsWith(UnitNames.SERVICE) && !new DropIn(runtime, part.name()).exists())
                .toList();
    }

    private String describe(Part part) {
        return part.name() + ", a part of " + unit + ", is " + part.state() + "; see: journalctl -u " + part.name();
    }
}
