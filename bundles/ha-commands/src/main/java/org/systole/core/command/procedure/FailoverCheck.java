package org.systole.core.command.procedure;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Progress;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.report.TargetChecks;
import org.systole.core.state.report.TargetChecks.Finding;
import org.systole.core.status.StatusModel;

/** {@code systole failover check}: has the nodes validate the resources that they may take over, and waits for them. */
public final class FailoverCheck {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final long POLL_MILLIS = 200;

    /**
     * The checks of the requested services that did not pass.
     *
     * @param outstanding the nodes that have not finished in time
     */
    record Result(List<Finding> findings, SortedSet<NodeId> outstanding) {
        /** Without those that prove nothing. */
        List<Finding> failed() {
            return findings.stream().filter(Finding::failed).toList();
        }
    }

    /** What has become of a request for checks. */
    enum Request {
        ACCEPTED,
        /** It was needless or refused, as under the workers' key. The last results apply. */
        NOT_MADE,
        /** The response was lost, so the last results may be outdated. Nothing must move. */
        UNCONFIRMED
    }

    private FailoverCheck() {}

    public static ExitCode print(Session session) throws Refusal, UsageError {
        Duration patience = session.patience(PATIENCE);
        List<String> names = session.words().operands().stream().skip(2).toList();
        ResourceTree configured = new ResourceTree(session.cibToPlan());
        for (String name : names) {
            configured.need(name);
        }
        List<ResourceId> resources = names.stream().map(ResourceId::new).toList();
        ExitCode code = session.submit(new Verb.CheckTargets(resources, session.origin()));
        session.endWithCaller();
        return session.isDryRun() ? code : print(session, await(session, resources, patience));
    }

    /** A planned move requests its own checks, so it need not wait for those of all resources. */
    static boolean isSettledByRequest(Problem problem) {
        return problem.code() == ProblemCode.FAILOVER_UNCHECKED;
    }

    /** Requests the checks of these services before a planned move, because the last results may be outdated. */
    static Request request(Session session, List<ResourceId> services) {
        if (services.isEmpty()) {
            return Request.NOT_MADE;
        }
        Answer answer = session.cluster()
                .submit(new Verb.CheckTargets(services, session.origin()), REQUEST_TIMEOUT)
                .join();
        if (answer instanceof Answer.Unknown) {
            return Request.UNCONFIRMED;
        }
        return answer instanceof Answer.Done ? Request.ACCEPTED : Request.NOT_MADE;
    }

    /** Waits for the requested checks of the services of these resources, or of all if the list is empty. */
    static Result await(Session session, List<ResourceId> resources, Duration patience) throws Refusal {
        long deadline = session.nanoTime() + patience.toNanos();
        Result result = result(session.snapshot(), resources);
        Progress progress = new Progress(session);
        while (!result.outstanding().isEmpty() && session.nanoTime() - deadline < 0) {
            progress.waitingFor("the checks of the failover targets");
            session.pause(POLL_MILLIS);
            result = result(session.snapshot(), resources);
        }
        return result;
    }

    /** The destinations that have not finished their checks, so that they may be unfit. */
    static List<String> unfinishedTargets(Snapshot now, List<ResourceId> services, StatusModel.Forecast forecast) {
        Collection<List<String>> targets = forecast.destinations().values();
        return names(result(now, services).outstanding()).stream()
                .filter(name -> targets.stream().anyMatch(nodes -> nodes.contains(name)))
                .toList();
    }

    private static Result result(Snapshot now, List<ResourceId> resources) {
        TargetChecks checks = now.status().readiness().targetChecks();
        List<ResourceId> services =
                resources.stream().flatMap(id -> checks.service(id).stream()).toList();
        List<Finding> findings = checks.findings().stream()
                .filter(finding -> resources.isEmpty() || services.contains(finding.service()))
                .toList();
        SortedSet<NodeId> outstanding = checks.busy();
        findings.stream().filter(checks::isBeingConfirmed).forEach(finding -> outstanding.add(finding.node()));
        return new Result(findings, outstanding);
    }

    private static ExitCode print(Session session, Result result) {
        session.data(
                "findings",
                result.findings(),
                "service resource node failed reason",
                f -> List.of(f.service().value(), f.resource().value(), f.node().value(), f.failed(), f.reason()));
        session.data("outstanding", names(result.outstanding()));
        session.data("unsupported", List.of()); // scripts for version 0.3.0 may read this key
        result.findings().stream()
                .sorted(Comparator.comparing(finding -> !finding.failed()))
                .forEach(f -> session.println((f.failed() ? "FAILED        " : "inconclusive  ") + f.resource() + " on "
                        + f.node() + f.detail()));
        if (!result.outstanding().isEmpty()) {
            session.warn("The checks on " + list(result.outstanding()) + " have not finished, and continue. To wait"
                    + " longer, use --timeout.");
        }
        if (!result.failed().isEmpty()) {
            session.warn("Fix the cause on each node and repeat this command, or keep the resource off the node:"
                    + " systole resource ban RESOURCE NODE");
            return ExitCode.ERROR;
        }
        if (!result.outstanding().isEmpty()) {
            return ExitCode.TIMEOUT;
        }
        session.println("No check has failed.");
        return ExitCode.OK;
    }

    private static List<String> names(Collection<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).toList();
    }

    private static String list(Collection<NodeId> nodes) {
        return NodeRanges.list(names(nodes), ", ");
    }
}
