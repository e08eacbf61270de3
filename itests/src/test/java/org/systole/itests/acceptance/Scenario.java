package org.systole.itests.acceptance;

import static org.systole.itests.fixture.Layout.ONE_NODE;
import static org.systole.itests.fixture.Layout.PAIR;
import static org.systole.itests.fixture.Layout.PAIR_WITH_WITNESS;
import static org.systole.itests.fixture.Layout.THREE_VOTERS;
import static org.systole.itests.fixture.Layout.TWO_WORKERS;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;

/** An incident on a new cluster of any layout. Its steps name nodes by their role, and repair no cluster state. */
final class Scenario {
    static final List<Layout> LAYOUTS = List.of(ONE_NODE, PAIR, PAIR_WITH_WITNESS, THREE_VOTERS, TWO_WORKERS);

    private record Cause(Layout layout, Role role) {}

    private final String name;
    private final Consumer<Incident> steps;
    private final List<Cause> causes = new ArrayList<>();
    private List<Layout> layouts = LAYOUTS.subList(1, LAYOUTS.size());
    private Consumer<ClusterSpec> setup = spec -> {};
    private boolean uninterrupted;
    private boolean fenceDelay = true;

    /** By default, it applies to every layout with several nodes, and no fencing has a cause. */
    Scenario(String name, Consumer<Incident> steps) {
        this.name = name;
        this.steps = steps;
    }

    static Stream<Scenario> all() {
        return Stream.of(
                        PowerScenarios.all(),
                        NodeScenarios.all(),
                        DiskScenarios.all(),
                        NetworkScenarios.all(),
                        ServiceNetworkScenarios.all(),
                        PacketLossScenarios.all(),
                        PassingFaultScenarios.all())
                .flatMap(Function.identity());
    }

    Scenario alsoOnOneNode() {
        layouts = LAYOUTS;
        return this;
    }

    Scenario onlyOn(Layout... applicable) {
        layouts = List.of(applicable);
        return this;
    }

    Scenario with(Consumer<ClusterSpec> change) {
        setup = setup.andThen(change);
        return this;
    }

    /** A pair runs without {@code pcmk_delay_base}. */
    Scenario withoutFenceDelay() {
        fenceDelay = false;
        return this;
    }

    /** Fencing this node has a cause. */
    Scenario mayFence(Role role) {
        LAYOUTS.forEach(layout -> mayFenceOn(layout, role));
        return this;
    }

    Scenario mayFenceOn(Layout layout, Role role) {
        causes.add(new Cause(layout, role));
        return this;
    }

    /** The service must keep running. */
    Scenario uninterrupted() {
        uninterrupted = true;
        return this;
    }

    String name() {
        return name;
    }

    List<Layout> layouts() {
        return layouts;
    }

    boolean isUninterrupted() {
        return uninterrupted;
    }

    Set<String> fenceableNodes(Layout layout) {
        return causes.stream()
                .filter(cause -> cause.layout().equals(layout))
                .flatMap(cause -> cause.role().nodes(layout).stream())
                .collect(Collectors.toSet());
    }

    ClusterSpec spec(Layout layout) {
        ClusterSpec spec = ClusterSpec.of(layout);
        if (fenceDelay && layout.equals(PAIR)) {
            // Pacemaker needs a delay to prevent a fence race. This one equals Systole's default head start.
            spec.deviceParameter("pcmk_delay_base", "node1:0s;node2:10s");
        }
        setup.accept(spec);
        return spec;
    }

    void play(Incident incident) {
        steps.accept(incident);
    }
}
