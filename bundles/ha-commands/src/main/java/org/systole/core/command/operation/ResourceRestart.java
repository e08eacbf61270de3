package org.systole.core.command.operation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.Problem;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.OutageRecord;

/**
 * Has the cluster stop the resource, with all that depends on it, and start it again.
 * Whatever happens between, the resource is asked for again as it was before.
 */
public final class ResourceRestart {

    private static final Duration PATIENCE = Duration.ofSeconds(120);

    private final Session session;
    private final String id;
    private final long end;

    private ResourceRestart(Session session, String id, Duration patience) {
        this.session = session;
        this.id = id;
        this.end = session.nanoTime() + patience.toNanos();
    }

    /** With a node, it restarts only the instances of a clone that run there. */
    public static ExitCode restart(Session session, String id, Optional<String> nodeName) throws Refusal, UsageError {
        ResourceTree tree = new ResourceTree(session.cib());
        Element resource = tree.resource(id);
        Optional<String> node = session.node(nodeName).map(NodeId::value);
        List<String> places = ResourceMoves.runningOn(session, id);
        if (node.map(name -> !places.contains(name)).orElse(places.isEmpty())) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "'" + id + "' is not running"
                            + node.map(name -> " on " + name).orElse("")
                            + ", so there is nothing to restart; systole why " + id + " shows the cause.");
        }
        Optional<Problem> missing = session.snapshot()
                .missingSecrets(session.cib(), KeptSecrets.NONE)
                .flatMap(secrets ->
                        secrets.ofAny(resource.descendants().map(Element::id).toList()));
        if (missing.isPresent()) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was stopped, because " + missing.get().cause());
        }
        ResourceRestart restart = new ResourceRestart(session, resource.id(), session.patience(PATIENCE));
        Element top = tree.need(id).get(0);
        return node.isPresent() && !top.name().matches("primitive|group")
                ? restart.runOn(top, node.get())
                : restart.run(resource);
    }

    /** Restarts the instances of a clone or bundle on one node, with a ban that is removed once they have stopped. */
    private ExitCode runOn(Element top, String node) throws Refusal {
        Element ban =
                ResourceMoves.constraint(ResourceMoves.banId(top.id(), node) + "-restart", top.id(), node, "-INFINITY");
        long up = up();
        ResourceMoves.put(session, ban);
        if (session.isDryRun()) {
            return ExitCode.OK;
        }
        try {
            await("stopped", () -> !ResourceMoves.runningOn(session, top.id()).contains(node));
        } finally {
            change(Operation.DELETE, Element.of("rsc_location", "id", ban.id()), false);
        }
        await("running again", () -> up() >= up);
        session.println(top.id() + " was restarted on " + node + " and is on "
                + String.join(" and ", ResourceMoves.runningOn(session, id)) + ".");
        return ExitCode.OK;
    }

    private ExitCode run(Element resource) throws Refusal {
        // A member's own role would override that of its group or clone.
        List<Element> members = new ArrayList<>();
        for (Element member : resource.descendants().skip(1).toList()) {
            if (member.name().matches("primitive|group")
                    && !role(member).value().orElse("Stopped").equalsIgnoreCase("Stopped")) {
                members.add(member);
            }
        }
        List<String> places = ResourceMoves.runningOn(session, id);
        long up = up();
        ask(resource, "Stopped", true);
        if (session.isDryRun()) {
            return ExitCode.OK;
        }
        try {
            for (Element member : members) {
                ask(member, "Stopped", true);
            }
            await("stopped", () -> ResourceMoves.runningOn(session, id).isEmpty());
        } finally {
            for (Element member : members) {
                putBack(member, true);
            }
            putBack(resource, false);
        }
        await("running again", () -> up() >= up);
        session.println(id + " was restarted; it ran on " + String.join(" and ", places) + " and is on "
                + String.join(" and ", ResourceMoves.runningOn(session, id)) + ".");
        return ExitCode.OK;
    }

    private PairSelection role(Element resource) {
        return PairSelection.ofResource(session, resource, "meta_attributes", "target-role", PairFilter.NONE)
                .withinGeneralSets();
    }

    private void ask(Element resource, String role, boolean inProgress) throws Refusal {
        change(Operation.MODIFY_OR_CREATE, role(resource).payload(role), inProgress);
    }

    /** All changes but the last are marked, so that the service counts as being restarted, not as disabled. */
    private void change(Operation operation, Element payload, boolean inProgress) throws Refusal {
        Optional<String> reason = session.reason();
        session.change(
                operation,
                "",
                Optional.of(payload),
                inProgress
                        ? OutageRecord.RESTART_REASON
                                + reason.map(text -> ": " + text).orElse("")
                        : reason.orElse(""));
    }

    private void putBack(Element original, boolean inProgress) throws Refusal {
        Optional<String> before = role(original).value();
        Element resource = new ResourceTree(session.cib()).resource(original.id());
        if (before.isPresent()) {
            ask(resource, before.get(), inProgress);
            return;
        }
        Optional<Element> pair = role(resource).pair();
        if (pair.isPresent()) {
            change(Operation.DELETE, Element.of("nvpair", "id", pair.get().id()), inProgress);
        }
    }

    /** How many instances in it run, and are neither just starting nor failed. */
    private long up() throws Refusal {
        return ResourceMoves.instances(session, id).stream()
                .flatMap(i -> i.places().stream())
                .filter(p -> !p.failed() && !p.role().endsWith("ing"))
                .count();
    }

    private void await(String what, Session.Condition condition) throws Refusal {
        if (!session.await(end, condition)) {
            throw new Refusal(
                    ExitCode.TIMEOUT,
                    id + " was not " + what
                            + " within the timeout. Its original configuration was restored; systole why "
                            + id + " shows the cause.");
        }
    }
}
