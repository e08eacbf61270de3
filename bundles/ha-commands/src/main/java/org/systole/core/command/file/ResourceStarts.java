package org.systole.core.command.file;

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
import org.systole.cib.view.resource.TargetRole;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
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

/** Makes resources start, waits for them, and explains why one did not. Resources are given by their IDs. */
public record ResourceStarts(Session session) {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int MAX_EXPLAINED = 8;

    /** Sets a parameter or a meta attribute of these resources, in one change. An empty value removes it. */
    public void set(List<String> resources, NameValueSets kind, String name, String value) throws Refusal {
        if (!resources.isEmpty()) {
            Element before = session.cib();
            Draft draft = new Draft(before.childOrEmpty("configuration"));
            for (String resource : resources) {
                kind.set(draft, resource, name, value);
            }
            Element after = before.replacing(draft.configuration());
            new DraftSubmitter(session).review().refuseMistakes(new ProposedChange(before, after), Set.of());
            session.change(CibRequest.Operation.PATCH, ConfigurationEdit.patch(before, after));
        }
    }

    /** Clears the failures in the groups of these resources. Returns the resources that had any. */
    public List<String> retry(Collection<String> resources) throws Refusal {
        Snapshot now = session.snapshot();
        Set<String> failed = new TreeSet<>(now.blockedResources());
        FailedActions.unrecovered(now).forEach(failure -> failed.add(failure.resource()));
        Configuration configuration = Configuration.of(now.cib());
        Set<String> retried = new TreeSet<>();
        for (String resource : resources) {
            for (String member : members(configuration, resource)) {
                if (failed.contains(member)) {
                    session.submit(new Verb.CleanUp(new ResourceId(member), Optional.empty(), session.origin()));
                    retried.add(resource);
                }
            }
        }
        return List.copyOf(retried);
    }

    /** Retries those that may have failed because of an earlier version of the file. Returns whether there are any. */
    public boolean retryWith(String file, List<String> resources) throws Refusal, UsageError {
        Configuration configuration = Configuration.of(session.cib());
        List<String> retried = retry(notRunning(resources.stream()
                .filter(id -> configuration
                        .primitive(new ResourceId(id))
                        .filter(primitive -> primitive.targetRole() != TargetRole.STOPPED)
                        .isPresent())
                .toList()));
        if (!retried.isEmpty() && !session.isDryRun()) {
            await();
            List<String> down = notRunning(retried);
            if (!down.isEmpty()) {
                throw new Refusal(ExitCode.ERROR, "The cluster has this version of " + file + ", but " + causes(down));
            }
        }
        return !retried.isEmpty();
    }

    public void await() throws Refusal, UsageError {
        new CompletionWait(session).await(session.patience(PATIENCE));
    }

    public List<String> notRunning(Collection<String> resources) {
        Set<String> running = session.snapshot().report().instances().stream()
                .filter(instance -> instance.role().matches("Started|Promoted|Unpromoted") && !instance.failed())
                .map(ClusterReport.Instance::primitive)
                .collect(Collectors.toSet());
        return resources.stream().filter(id -> !running.contains(id)).toList();
    }

    /** One line for each resource, up to a limit. */
    public String causes(List<String> resources) {
        Snapshot now = session.snapshot();
        Configuration configuration = Configuration.of(now.cib());
        return resources.stream()
                        .limit(MAX_EXPLAINED)
                        .map(resource ->
                                resource + " did not start: " + cause(now, members(configuration, resource), resource))
                        .collect(Collectors.joining("\n"))
                + (resources.size() > MAX_EXPLAINED
                        ? "\nFurther resources that did not start: " + (resources.size() - MAX_EXPLAINED)
                        : "");
    }

    /** The last member that failed came closest to a start. */
    private static String cause(Snapshot now, List<String> members, String resource) {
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
                .orElse("nothing failed, but the cluster does not run it; see systole why " + resource);
    }

    /** The members of the resource's group, or else the resource alone. */
    public static List<Primitive> group(Configuration configuration, String resource) {
        return configuration.primitive(new ResourceId(resource)).stream()
                .flatMap(primitive -> primitive
                        .parent()
                        .flatMap(configuration::resource)
                        .orElse(primitive)
                        .primitives())
                .toList();
    }

    private static List<String> members(Configuration configuration, String resource) {
        return group(configuration, resource).stream()
                .map(member -> member.id().value())
                .toList();
    }
}
