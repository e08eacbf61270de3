package org.systole.core.command.pvfs2;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.check.ProposedChange;
import org.systole.core.command.edit.Draft;
import org.systole.core.command.edit.NameValueSets;
import org.systole.core.command.operation.ConfigurationEdit;
import org.systole.core.command.operation.DraftSubmitter;
import org.systole.core.command.operation.FailedActions;
import org.systole.core.command.procedure.CompletionWait;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Verb;

/** Makes PVFS2 servers start, waits for them, and explains why one did not. Servers are given by their IDs. */
record Pvfs2Starts(Session session) {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int MAX_EXPLAINED = 8;

    /** Sets a parameter or a meta attribute of these servers, in one change. An empty value removes it. */
    void set(List<String> servers, NameValueSets kind, String name, String value) throws Refusal {
        if (!servers.isEmpty()) {
            Element before = session.cib();
            Draft draft = new Draft(before.childOrEmpty("configuration"));
            for (String server : servers) {
                kind.set(draft, server, name, value);
            }
            Element after = before.replacing(draft.configuration());
            new DraftSubmitter(session).review().refuseMistakes(new ProposedChange(before, after), Set.of());
            session.change(CibRequest.Operation.PATCH, ConfigurationEdit.patch(before, after));
        }
    }

    /** Clears the failures in the groups of these servers. Returns the servers that had any. */
    List<String> retry(Collection<String> servers) throws Refusal {
        Snapshot now = session.snapshot();
        Set<String> failed = new TreeSet<>(now.blockedResources());
        FailedActions.unrecovered(now).forEach(failure -> failed.add(failure.resource()));
        Configuration configuration = Configuration.of(now.cib());
        Set<String> retried = new TreeSet<>();
        for (String server : servers) {
            for (String member : members(configuration, server)) {
                if (failed.contains(member)) {
                    session.submit(new Verb.CleanUp(new ResourceId(member), Optional.empty(), session.origin()));
                    retried.add(server);
                }
            }
        }
        return List.copyOf(retried);
    }

    void await() throws Refusal, UsageError {
        new CompletionWait(session).await(session.patience(PATIENCE));
    }

    List<String> notRunning(Collection<String> servers) {
        Set<String> running = session.snapshot().report().instances().stream()
                .filter(instance -> instance.role().equals("Started") && !instance.failed())
                .map(ClusterReport.Instance::id)
                .collect(Collectors.toSet());
        return servers.stream().filter(id -> !running.contains(id)).toList();
    }

    /** One line for each server, up to a limit. */
    String causes(List<String> servers) {
        Snapshot now = session.snapshot();
        Configuration configuration = Configuration.of(now.cib());
        return servers.stream()
                        .limit(MAX_EXPLAINED)
                        .map(server -> server + " did not start: " + cause(now, members(configuration, server), server))
                        .collect(Collectors.joining("\n"))
                + (servers.size() > MAX_EXPLAINED
                        ? "\nFurther servers that did not start: " + (servers.size() - MAX_EXPLAINED)
                        : "");
    }

    /** The last member that failed came closest to a start. */
    private static String cause(Snapshot now, List<String> members, String server) {
        return members.stream()
                .flatMap(member -> Stream.concat(
                        now.failedFirstProbes().stream()
                                .filter(problem -> problem.subject().equals(member))
                                .map(problem -> problem.cause()),
                        FailedActions.unrecovered(now).stream()
                                .filter(failure -> failure.resource().equals(member))
                                .map(failure -> failure.operation().task() + " of " + member + " failed on "
                                        + failure.node() + ": "
                                        + failure.operation().reason())))
                .reduce((earlier, later) -> later)
                .orElse("nothing failed, but the cluster does not run it; see systole why " + server);
    }

    /** The members of the server's group, or else the server alone. */
    static List<Primitive> group(Configuration configuration, String server) {
        return configuration.primitive(new ResourceId(server)).stream()
                .flatMap(primitive -> primitive
                        .parent()
                        .flatMap(configuration::resource)
                        .orElse(primitive)
                        .primitives())
                .toList();
    }

    private static List<String> members(Configuration configuration, String server) {
        return group(configuration, server).stream()
                .map(member -> member.id().value())
                .toList();
    }
}
