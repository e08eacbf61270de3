package org.systole.core.command.program;

import java.util.List;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;

/** Command lines on a cluster that plans with the product's scheduler. */
public final class Typed {
    private Typed() {}

    public static ExitCode on(ClusterAccess cluster, FakeTerminal terminal, String... line) {
        Session.Surroundings surroundings = new Session.Surroundings(
                cluster, entry -> {}, PlanForecast.withScheduler(FakeCluster.CLOCK), FakeCluster.CLOCK);
        return new Commands(surroundings, (program, bug) -> {
                    throw bug;
                })
                .run(List.of(line), terminal);
    }
}
