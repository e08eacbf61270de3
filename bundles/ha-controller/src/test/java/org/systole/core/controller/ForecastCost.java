package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.forecast.Forecaster;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.request.Verb;
import org.systole.core.state.KeptSecrets;

/** The program behind {@code benchmarks/forecasts}: the CPU time of forecasts, as multiples of one plan. */
final class ForecastCost {
    private static final int RUNS = 9;
    private static final String OPTIONS = CoordinatedCluster.options("node-action-limit=1000", "load-threshold=0");

    private ForecastCost() {}

    static void main() {
        CoordinatedCluster voters = groups(200);
        NodeId node = Members.NODES.getLast();
        Scenario disable = Scenario.of(
                Members.xml(("<configuration>" + groupsXml(200) + "</configuration>")
                                .replace("<group id='g7'>", "<group id='g7'>" + STOPPED))
                        .replacing(voters.state().configuration().childOrEmpty("nodes")),
                KeptSecrets.NONE);
        Scenario standby =
                Scenario.NOTHING.with(new Verb.SetTransientAttribute(node, "standby", Optional.of("on"), ""));
        System.out.println("600 resources on three nodes");
        print("dry run that stops one group", voters, () -> dryRun(voters, disable));
        print("dry run of a standby", voters, () -> dryRun(voters, standby));
        print("status", voters, () -> voters.status().healthWithForecasts());

        CoordinatedCluster workers = pairs(128);
        System.out.println("256 workers in pairs, with a group of three on each worker");
        print("status", workers, () -> workers.status().healthWithForecasts());
    }

    private static final String STOPPED =
            "<meta_attributes id='m'><nvpair id='r' name='target-role' value='Stopped'/></meta_attributes>";

    private static String each(int count, IntFunction<String> xml) {
        return IntStream.range(0, count).mapToObj(xml).collect(Collectors.joining());
    }

    private static String group(int number) {
        return "<group id='g" + number + "'>" + each(3, i -> CoordinatedCluster.service("r" + number + "-" + i))
                + "</group>";
    }

    private static String groupsXml(int count) {
        return OPTIONS + "<resources>" + CoordinatedCluster.DEVICE + each(count, ForecastCost::group)
                + "</resources><rsc_defaults><meta_attributes id='d'>"
                + "<nvpair id='s' name='resource-stickiness' value='1'/></meta_attributes></rsc_defaults>";
    }

    private static CoordinatedCluster groups(int count) {
        return running(new CoordinatedCluster(groupsXml(count)).settle(), 3 * count);
    }

    private static CoordinatedCluster pairs(int count) {
        String location = "<rsc_location id='l%1$d-%2$d' rsc='g%1$d' node='w%2$d' score='%3$d'"
                + " resource-discovery='exclusive'/>";
        CoordinatedCluster cluster = new CoordinatedCluster(OPTIONS + "<resources>" + CoordinatedCluster.DEVICE
                        + each(
                                2 * count,
                                i -> "<primitive id='w" + i + "' class='ocf' provider='pacemaker' type='remote'/>")
                        + each(2 * count, ForecastCost::group) + "</resources><constraints>"
                        + each(2 * count, i -> location.formatted(i, i, 100) + location.formatted(i, i ^ 1, 0))
                        + "</constraints>")
                .settle();
        IntStream.range(0, 2 * count).forEach(i -> cluster.joins(new NodeId("w" + i)));
        return running(cluster.runFor(10), 6 * count);
    }

    private static CoordinatedCluster running(CoordinatedCluster cluster, int resources) {
        assertThat(cluster.running()).as("%s", cluster.problems()).hasSize(resources);
        return cluster;
    }

    /** A dry run compares what happens with and without the change. */
    private static void dryRun(CoordinatedCluster cluster, Scenario change) {
        Forecaster forecaster = new Forecaster(cluster.state(), cluster.members.known.view, cluster.members.known.at());
        List.of(Scenario.NOTHING, change).forEach(forecaster::of);
    }

    private static void print(String what, CoordinatedCluster cluster, Runnable work) {
        Knowledge known = cluster.members.known;
        PlanRequest request = new PlanRequest(0, PlanRequest.Manner.TOGETHER, known.state, known.present(), known.at());
        double plan = millis(() -> new PlanMaker(new PolicyBrain()).make(request));
        double millis = millis(work);
        System.out.printf("  %s: %.0f ms, or %.1f plans of %.0f ms%n", what, millis, millis / plan, plan);
    }

    /** The median of the CPU times. */
    private static double millis(Runnable work) {
        long[] nanos = new long[RUNS];
        for (int run = 0; run < RUNS; run++) {
            long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            work.run();
            nanos[run] = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
        }
        Arrays.sort(nanos);
        return nanos[RUNS / 2] / 1e6;
    }
}
