package org.systole.core.command.forecast;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Steps;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.controller.forecast.Forecast;
import org.systole.core.controller.forecast.Incident;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.policy.Plan;
import org.systole.policy.simulate.Modification;
import org.systole.policy.simulate.OperationSpec;
import org.systole.policy.simulate.SimulateReport.Part;
import org.systole.policy.state.ClusterReports;

/** {@code systole simulate}: a forecast for the running cluster, or the scheduler's plan for a file. */
public final class SimulateCommand {
    private SimulateCommand() {}

    public static ExitCode run(Session session) throws Refusal, UsageError {
        Optional<String> file = session.words().nonEmpty("file");
        Element cib = SimulateInput.read(session, file);
        Instant time = session.clock().instant();
        ClusterReport report = file.isPresent()
                ? ClusterReports.of(cib, ClusterReport.Surroundings.NONE)
                : session.snapshot().report();
        Parsed words = new SimulatedEvents(cib, report).resolve(session.words(), time);
        if (file.isPresent() || session.cluster().isFile()) {
            session.print(
                    SimulateInput.report(cib, words, session.clock()).text(Set.of(Part.TRANSITION, Part.REVISED)));
            return ExitCode.OK;
        }
        Scenario scenario = Scenario.NOTHING;
        for (Modification event : SimulateInput.modifications(cib, words, time)) {
            scenario = with(scenario, event, session.origin());
        }
        Snapshot now = session.snapshot();
        Forecast forecast = session.forecast().after(now, scenario);
        if (forecast.refusal().isPresent()) {
            Answer.Refused refusal = forecast.refusal().get();
            throw new Refusal(ExitCode.of(refusal.code()).orElse(ExitCode.ERROR), refusal.sentence());
        }
        Forecast before = session.forecast().after(now, Scenario.NOTHING);
        ForecastText text = new ForecastText(before, forecast);
        session.print(text.of(true));
        session.data("plan", Steps.inOrder(forecast.plan()));
        session.data("notes", text.notes());
        session.data("quorum", forecast.quorate());
        if (session.wantsData()) {
            session.data(
                    "services",
                    Configuration.of(cib).resources(),
                    "id before after stopped",
                    service -> List.of(
                            service.id().value(),
                            nodes(service, before.plan()),
                            nodes(service, forecast.plan()),
                            stopped(service, before.plan(), forecast.plan())));
        }
        return ExitCode.OK;
    }

    private static Scenario with(Scenario scenario, Modification event, String origin) {
        return switch (event.kind()) {
            case NODE_UP -> scenario.with(new Incident.Boot(new NodeId(event.value())));
            case NODE_FAIL -> scenario.losing(new NodeId(event.value()));
            case NODE_DOWN -> scenario.with(new Verb.Drain(new NodeId(event.value()), origin));
            case NODE_STANDBY -> scenario.with(Incident.standby(new NodeId(event.value())));
            case INJECT ->
                scenario.with(
                        new Incident.Result(OperationSpec.parse(event.value()).orElseThrow()));
            case QUORUM, WATCHDOG, TICKET_GRANT, TICKET_REVOKE, TICKET_STANDBY, TICKET_ACTIVATE ->
                throw new IllegalArgumentException("there is no option for " + event.kind());
        };
    }

    private static List<String> nodes(Resource service, Plan plan) {
        return service.primitives()
                .flatMap(primitive -> nodesOf(primitive.id(), plan))
                .distinct()
                .sorted()
                .toList();
    }

    /** The primitives that run now, and nowhere afterwards. */
    private static List<String> stopped(Resource service, Plan before, Plan after) {
        return service.primitives()
                .map(Primitive::id)
                .filter(id -> nodesOf(id, before).findAny().isPresent()
                        && nodesOf(id, after).findAny().isEmpty())
                .map(ResourceId::value)
                .toList();
    }

    private static Stream<String> nodesOf(ResourceId primitive, Plan plan) {
        Stream<SortedSet<NodeId>> ofInstances =
                plan.placement().tailMap(new ResourceId(primitive + ":0")).entrySet().stream()
                        .takeWhile(instance -> instance.getKey().value().startsWith(primitive + ":"))
                        .map(Map.Entry::getValue);
        return Stream.concat(Stream.ofNullable(plan.placement().get(primitive)), ofInstances)
                .flatMap(Set::stream)
                .map(NodeId::value);
    }
}
