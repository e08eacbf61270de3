package org.systole.core.command.configuration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.SetAsideLogs;
import org.systole.core.command.SetAsideLogs.Log;
import org.systole.core.command.operation.ConfigurationEdit;
import org.systole.core.command.session.ChangeReview;
import org.systole.core.command.session.CommandEffect;
import org.systole.core.command.session.Confirmation;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.secret.SecretReferences;

/** {@code systole set-aside}: chooses between the cluster's state and that of a Raft log that this node set aside. */
public final class SetAsideCommand {
    private static final String NONE = "This node has no set-aside Raft log with changes that the cluster lacks.";

    private SetAsideCommand() {}

    public static ExitCode show(Session session) throws Refusal {
        Optional<Log> log = find(session);
        session.data("changes", log.map(Log::changes).orElse(List.of()));
        session.println(log.map(found -> "Changes that only " + found.directory() + " has:")
                .orElse(NONE));
        log.ifPresent(found -> found.changes().forEach(change -> session.println("  " + change)));
        return ExitCode.OK;
    }

    public static ExitCode dismiss(Session session) throws Refusal {
        Log log = next(session);
        session.data("changes", log.changes());
        session.println("Keeping the current state, without these changes:");
        log.changes().forEach(change -> session.println("  " + change));
        return resolve(session, log);
    }

    /** Can be repeated after a failure, because it submits only what still differs. */
    public static ExitCode restore(Session session) throws Refusal {
        Log log = next(session);
        ClusterState wanted = log.state()
                .orElseThrow(() -> new Refusal(
                        ExitCode.DATA,
                        "The Raft log in " + log.directory() + " cannot be read. To keep the current state, run:"
                                + " systole set-aside dismiss"));
        List<String> overwritten = new ArrayList<>();
        List<Verb> secrets = secrets(session, wanted, overwritten);
        List<Verb> users = users(session, wanted.users(), overwritten);
        if (!overwritten.isEmpty() && Confirmation.OTHER.isLacking(session)) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed, because these would be replaced or removed permanently: "
                            + String.join(", ", overwritten) + ". To proceed anyway, add --yes.");
        }
        Element now = session.cib();
        Element restored = ConfigurationHistory.restorable(session, wanted.configuration());
        Optional<ConfigurationEdit.Approved> patch = ConfigurationEdit.prepare(
                session, ChangeReview.Policy.EARLIER_VERSION, now.childOrEmpty("configuration"), restored);
        session.effect().announce(CommandEffect.of(now, now.replacing(restored))); // the patch is not the first request
        // The secrets come first, because agents are called as soon as the configuration changes.
        for (Verb request : secrets) {
            session.submit(request);
        }
        if (patch.isPresent()) {
            patch.get().submitAsRollback("the set-aside log");
        }
        for (Verb request : users) {
            session.submit(request);
        }
        session.println("Cluster-wide plug-ins and tickets stay as they are.");
        return resolve(session, log);
    }

    /** Returns the requests for the secrets without a reference. The others go with the change. */
    private static List<Verb> secrets(Session session, ClusterState wanted, List<String> overwritten) {
        List<Verb> requests = new ArrayList<>();
        KeptSecrets secrets = wanted.secrets();
        Map<ResourceId, Element> owners = SecretReferences.owners(wanted.configuration());
        for (KeptSecrets.Key key : secrets.keys()) {
            Optional<String> value = secrets.value(key.owner(), key.name());
            Optional<String> current = session.cluster().secret(key.owner(), key.name());
            if (current.equals(value) || secrets.isExpiring(key)) {
                continue;
            }
            current.ifPresent(replaced -> overwritten.add("secret " + key.name() + " of " + key.owner()));
            boolean withChange = owners.containsKey(key.owner())
                    && SecretReferences.in(owners.get(key.owner()), key.name())
                            .findAny()
                            .isPresent()
                    && session.secrets()
                            .add(session.cluster(), key.owner().value(), key.name(), value.orElseThrow(), false);
            if (!withChange) {
                requests.add(new Verb.KeepSecret(key.owner(), key.name(), value, session.origin()));
            }
        }
        return requests;
    }

    /** A request that has both a role and a password creates a user, and one that has neither removes it. */
    private static List<Verb> users(Session session, ClusterUsers wanted, List<String> overwritten) {
        List<Verb> requests = new ArrayList<>();
        ClusterUsers current = session.cluster().users();
        String origin = session.origin();
        wanted.all().forEach((name, user) -> {
            Optional<ClusterUsers.User> now = current.user(name);
            if (now.isEmpty()) {
                requests.add(new Verb.KeepUser(name, Optional.of(user.role()), Optional.of(user.digest()), origin));
            } else if (now.get().role() != user.role() || !now.get().digest().equals(user.digest())) {
                overwritten.add("user " + name);
                requests.add(new Verb.KeepUser(name, Optional.of(user.role()), Optional.empty(), origin));
                requests.add(new Verb.KeepUser(name, Optional.empty(), Optional.of(user.digest()), origin));
            }
        });
        for (String name : current.all().keySet()) {
            if (wanted.user(name).isEmpty()) {
                overwritten.add("user " + name);
                requests.add(new Verb.KeepUser(name, Optional.empty(), Optional.empty(), origin));
            }
        }
        return requests;
    }

    private static Optional<Log> find(Session session) throws Refusal {
        SetAsideLogs logs = session.cluster().setAsideLogs();
        Optional<String> obstacle = logs.obstacle();
        if (obstacle.isPresent()) {
            throw new Refusal(ExitCode.NO_QUORUM, obstacle.get() + ".");
        }
        return logs.next();
    }

    private static Log next(Session session) throws Refusal {
        return find(session)
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT, NONE + " Run the command on the node that 'systole status' names."));
    }

    private static ExitCode resolve(Session session, Log log) throws Refusal {
        session.effect().announce(List.of("resolve " + log.directory()));
        session.data("changed", true);
        if (!session.isDryRun()) {
            try {
                log.resolve();
            } catch (IOException e) {
                throw new Refusal(
                        ExitCode.ERROR,
                        "Cannot record the decision in " + log.directory() + ": " + e + ". Fix that and run the"
                                + " command again.");
            }
            session.record("done: resolved " + log.directory());
        }
        session.println("The files in " + log.directory() + " are kept.");
        return ExitCode.OK;
    }
}
