package org.systole.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.simulator.cluster.CommandRecords;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.story.Step;

/** No caller gains a right: whatever the cluster does for a restricted caller is within the role or the ACLs. */
public final class RightsCheck implements Check, CommandRecords.Listener {
    /** A set or a section comes and goes with the values in it. */
    private static final String CONTAINERS =
            ".*_attributes|cluster_property_set|utilization|alerts|rsc_defaults|op_defaults";

    private static final String OPERATORS =
            "CleanUp|Fail|Restart|Drain|Fence|ConfirmDown|ReleaseBrake|ProveDevices|CheckTargets";

    private final Facts facts;
    /** The rights with which each user has begun a command in this episode. */
    private final Map<String, List<CallerRights>> rights = new TreeMap<>();

    public RightsCheck(Facts facts) {
        this.facts = facts;
        facts.cluster.records.listen(this);
        facts.cluster.log.listen((before, entry, after) -> {
            if (!before.configuration().equals(after.configuration())) {
                changed(before, after);
                if (before.seeded()) {
                    requireProtection(new Configured(before.configuration()), new Configured(after.configuration()));
                }
            }
        });
    }

    static CallerRights of(String user, ClusterState state) {
        return new CallerRights(Shell.caller(user, state.users()), new Configured(state.configuration()));
    }

    @Override
    public void beforeStep(Step step) {
        step.command().filter(command -> !command.user().equals("root")).ifPresent(command -> {
            ClusterState committed = facts.cluster.log.committed();
            // A name is that of a local user until its node has applied the addition of a cluster user.
            ClusterState local = facts.cluster
                    .process(command.node())
                    .map(process -> process.controller().state())
                    .filter(state -> state.users().user(command.user()).isEmpty())
                    .orElse(committed);
            List<CallerRights> own = rights.computeIfAbsent(command.user(), any -> new ArrayList<>());
            own.add(new CallerRights(
                    Shell.caller(command.user(), local.users()), new Configured(committed.configuration())));
            // A change is acknowledged only when the coordinator has applied it. Until then, a request may precede it.
            committed
                    .coordinator()
                    .flatMap(facts.cluster::process)
                    .map(process -> process.controller().state())
                    .filter(ClusterState::seeded)
                    .ifPresent(applied -> own.add(of(command.user(), applied)));
            own.add(of(command.user(), committed));
        });
    }

    @Override
    public void settled() {
        rights.clear();
    }

    /** ACLs and fencing end only by a statement that names them, and a granted reference ends with its resource. */
    private void requireProtection(Configured before, Configured after) {
        Map.of("enable-acl", "false", "stonith-enabled", "true").forEach((option, unset) -> {
            if (Resource.isTrue(before.option(option, unset))
                    && !Resource.isTrue(after.option(option, unset))
                    && !isStated(option)) {
                facts.cluster.report("protection-ended", option + " has ended, although no command has named it");
            }
        });
        after.xml()
                .childOrEmpty("acls")
                .descendants()
                .filter(permission -> !permission.attribute("kind", "").equals("deny"))
                .flatMap(permission -> permission.attribute("reference").stream())
                .filter(id ->
                        before.resource(id).isPresent() && after.resource(id).isEmpty())
                .findFirst()
                .ifPresent(id ->
                        facts.cluster.report("right-gained/leftover", "a permission outlives its resource " + id));
    }

    private boolean isStated(String option) {
        Pattern disabled = Pattern.compile(option + "\\W+(value\\W+)?false");
        return facts.episode().steps.isEmpty()
                || facts.episode().steps.stream()
                        .anyMatch(step -> (step.text().contains(option)
                                        && !step.text().contains(option + "=true"))
                                || step.words().stream()
                                        .map(word -> facts.cluster.records.files.get(word))
                                        .anyMatch(file -> file != null
                                                && disabled.matcher(file).find()));
    }

    private void changed(ClusterState before, ClusterState after) {
        String user = after.lastChange().split("\t", 2)[0];
        if (!rights.containsKey(user)) {
            return;
        }
        CallerRights own = new CallerRights(
                rights.get(user).get(rights.get(user).size() - 1).caller(), new Configured(before.configuration()));
        SortedMap<String, List<Element>> old = CallerRights.paths(before.configuration());
        SortedMap<String, List<Element>> now = CallerRights.paths(after.configuration());
        Stream.concat(old.entrySet().stream(), now.entrySet().stream())
                .filter(path -> old.containsKey(path.getKey()) != now.containsKey(path.getKey()))
                .filter(path ->
                        !path.getValue().get(path.getValue().size() - 1).name().matches(CONTAINERS))
                .filter(path -> !own.mayWrite(path.getValue())
                        && rights.get(user).stream().noneMatch(earlier -> earlier.mayWrite(path.getValue())))
                .findFirst()
                .ifPresent(path -> facts.cluster.report(
                        "right-gained/" + path.getValue().get(0).name(), user + " has changed " + path.getKey()));
    }

    @Override
    public void accepted(String user, Verb request) {
        Verb asked = request instanceof Verb.OnBehalf other ? other.verb() : request;
        if (rights.containsKey(user)
                && Stream.concat(rights.get(user).stream(), Stream.of(of(user, facts.cluster.log.committed())))
                        .noneMatch(own -> isAllowed(own, asked))) {
            facts.cluster.report(
                    "right-gained/" + asked.getClass().getSimpleName(),
                    "the cluster has accepted from " + user + ": " + asked);
        }
    }

    private static boolean isAllowed(CallerRights own, Verb asked) {
        if (asked instanceof Verb.ChangeConfiguration) {
            return true; // judged by its differences
        }
        String type = asked.getClass().getSimpleName();
        if (!own.hasAcls()) {
            return own.isMember()
                    ? !type.matches("Fence|ConfirmDown|ForgetFencings|ReleaseBrake|KeepUser|ChangePlugin|StoreFile")
                    : own.isOperator()
                            && (type.matches(OPERATORS)
                                    || (asked instanceof Verb.SetTransientAttribute set
                                            && set.name().matches("standby|maintenance")));
        }
        if (asked instanceof Verb.CleanUp cleanUp) {
            return own.mayWriteResource(cleanUp.resource().value());
        }
        if (asked instanceof Verb.Fail fail) {
            return own.mayWriteResource(fail.resource().value());
        }
        if (asked instanceof Verb.Restart restart) {
            return own.mayWriteResource(restart.resource().value())
                    || own.mayWriteTargetRole(restart.resource().value());
        }
        if (asked instanceof Verb.KeepSecret secret) {
            return own.mayWriteResource(secret.resource().value());
        }
        if (asked instanceof Verb.SetTransientAttribute set) {
            return own.mayWriteNode(set.node());
        }
        if (asked instanceof Verb.TakeAttribute take) {
            return own.mayWriteNode(take.node());
        }
        if (asked instanceof Verb.Drain drain) {
            return own.mayWriteNode(drain.node());
        }
        // Of the generated permissions, only that for the whole CIB covers the other requests.
        return own.mayWrite(List.of(Element.of(asked instanceof Verb.CheckTargets ? "resources" : "status")));
    }
}
