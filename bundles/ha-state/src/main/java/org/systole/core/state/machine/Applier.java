package org.systole.core.state.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import org.systole.api.model.NodeId;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.change.NodesChange;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.patch.CibPatch.Application;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.Demand;
import org.systole.core.state.Entry;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NewResources;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.ResourceFacts;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.ResourceRecord;

/**
 * Applies one entry of the log to the state. The same on every node, whatever its clock or its view: only the state,
 * the entry and its position count.
 *
 * <p>The protected methods, here and in the classes of rules, are what releases before 0.3.0 did differently. Only the
 * package {@code replay} overrides them.
 */
public class Applier implements Entry.Visitor<Applier.Applied> {
    protected final ClusterState state;
    private final Position position;

    protected Applier(ClusterState state, Position position) {
        this.state = state;
        this.position = position;
    }

    /** The next state and what the proposer is told. */
    public record Applied(ClusterState state, Verdict verdict) {}

    public static Applied apply(ClusterState state, Position position, Entry entry) {
        return new Applier(state, position).apply(entry);
    }

    protected Applied apply(Entry entry) {
        boolean early = !(entry instanceof Entry.Seed) && !(entry instanceof Entry.Barrier);
        if (!state.seeded() && early) {
            return new Applied(state, Verdict.refused("the cluster has no configuration yet"));
        }
        Applied applied = entry.accept(this);
        ClusterState next = LiveMigration.settled(state, applied.state(), entry.at(), strayDelivery());
        next = EndedHolds.settled(state, next);
        next = settleSecrets(withGraceDeadline(state, RequestedRestarts.settled(next)));
        return new Applied(settlePlugins(settleLevel(next)), applied.verdict());
    }

    protected Admission admission() {
        return new Admission();
    }

    protected History history(NodeRecord node, long at) {
        return new History(state, node, at);
    }

    protected FencingRules fencingRules() {
        return new FencingRules(state);
    }

    protected Membership membership() {
        return new Membership();
    }

    protected Belonging belonging() {
        return new Belonging();
    }

    protected StrayDelivery strayDelivery() {
        return new StrayDelivery();
    }

    protected ClusterState settleSecrets(ClusterState next) {
        return SecretLifetimes.withoutOutdatedDeviceReports(
                state, SecretLifetimes.expire(state, next, lifetime -> lifetime.expiresAt() <= next.time()));
    }

    protected ClusterState settleLevel(ClusterState next) {
        return LogLevel.settled(state, next);
    }

    protected ClusterState settlePlugins(ClusterState next) {
        return PluginEntries.settled(next, () -> rolloutTurns(next));
    }

    protected SortedSet<NodeId> rolloutTurns(ClusterState of) {
        return PluginEntries.turns(of);
    }

    /** A node that has not received a change still follows the previous {@code no-quorum-grace}. */
    private static ClusterState withGraceDeadline(ClusterState before, ClusterState after) {
        if (after.resolvesLike(before)
                || !before.options().fencingEnabled()
                || before.options().quorumGrace().isZero()) {
            return after;
        }
        long untilNoticed = before.nodes().values().stream()
                .mapToLong(node -> node.deadtime().multipliedBy(2).toSeconds())
                .max()
                .orElse(0);
        // Three values are rounded down to seconds.
        long seconds = untilNoticed + before.options().quorumGrace().toSeconds() + 3;
        return after.withGraceEnds(Math.max(after.graceEnds(), after.time() + seconds));
    }

    protected Applied changed(ClusterState next, long at) {
        return new Applied(FencingRules.settled(state, next).counted(0, at), Verdict.DONE);
    }

    protected Applied refused(String why) {
        return new Applied(state, Verdict.refused(why));
    }

    /** A decision of a leader whose term is over, or that was never proved by a barrier. */
    private Optional<Applied> stale(long term) {
        if (term == position.term() && term == state.coordinatorTerm()) {
            return Optional.empty();
        }
        return Optional.of(refused("decided in term " + term + ", but committed in term " + position.term()
                + " under the coordinator of term " + state.coordinatorTerm()));
    }

    @Override
    public Applied seed(Entry.Seed entry) {
        if (state.seeded()) {
            return refused("the cluster is already initialized, with id " + state.clusterId());
        }
        CibVersion version = CibVersion.of(entry.cib());
        Element configuration = Seeding.configuration(entry.cib(), entry.voters());
        ClusterState next = state.withConfiguration(
                entry.clusterId(),
                configuration,
                new CibVersion(version.adminEpoch(), Math.max(1, version.epoch()), 0),
                "\tsystole node\t" + entry.at() + "\tseed");
        for (NodeId voter : entry.voters()) {
            next = next.withNode(NodeRecord.unseen(voter).withLevel(entry.level()));
        }
        return changed(BackupState.restore(next, entry.cib()), entry.at());
    }

    @Override
    public Applied barrier(Entry.Barrier entry) {
        if (entry.term() != position.term() || entry.term() < state.coordinatorTerm()) {
            return refused("barrier of term " + entry.term() + " committed in term " + position.term());
        }
        ClusterState next = LogLevel.raised(state, entry.level()).withCoordinator(entry.term(), entry.leader());
        return changed(entry.setsBack() ? TimeSetBack.to(next, entry.at()) : next, entry.at());
    }

    @Override
    public Applied joined(Entry.Joined entry) {
        return stale(entry.term())
                .orElseGet(() -> membership()
                        .joined(state, entry)
                        .map(next -> changed(next, entry.at()))
                        .orElseGet(() -> refused(membership().refusal(state, entry))));
    }

    @Override
    public Applied lost(Entry.Lost entry) {
        return stale(entry.term()).orElseGet(() -> {
            NodeRecord node = state.node(entry.node());
            boolean unseen = node.life() == Life.UNSEEN && entry.incarnation().equals(node.incarnation());
            if (!unseen && !entry.incarnation().map(node::isLiving).orElse(false)) {
                return refused(entry.node() + " is not a member in that incarnation");
            }
            Optional<String> refusal = refusalToLose(entry);
            if (refusal.isPresent()) {
                return refused(refusal.get());
            }
            boolean mayBeActive = !unseen || isAwaitedByLastVoter(node.node());
            // A worker keeps its resources when it is cut off, so it is never assumed to be down.
            boolean dangerous = (mayBeActive && state.isWorker(entry.node()))
                    || (state.fencingEnabled() && (mayBeActive || state.startupFencing()));
            NodeRecord after;
            if (isIdleWitness(node)) {
                after = node.down("", entry.why() + "; it is a witness and ran nothing, so it need not be fenced");
            } else if (dangerous && !entry.running() && UnpublishedJoins.hasRunNothing(state, node)) {
                after = node.down("", entry.why() + "; it had just joined and ran nothing, so it need not be fenced");
            } else if (dangerous) {
                after = node.withLife(Life.UNCLEAN, entry.why());
            } else {
                after = node.down(
                        "", entry.why() + "; assumed to be down without confirmation, because fencing is disabled");
            }
            ClusterState next = state.withNode(after);
            if (after.life() == Life.UNCLEAN) {
                next = FencingRules.demanded(next, demand(entry));
                if (entry.running()) {
                    next = next.withFencing(
                            next.fencing().with(state.fencing().brake().cut(entry.node(), entry.at())));
                }
            }
            return changed(Membership.withoutExecutor(next, entry.node(), entry.at()), entry.at());
        });
    }

    protected Optional<String> refusalToLose(Entry.Lost entry) {
        if (entry.running() && !state.fencingEnabled()) {
            return Optional.of(entry.node() + " is still running, and fencing is disabled");
        }
        if (WorkerRecords.wouldBeAssumedIdle(state, state.node(entry.node()))) {
            return Optional.of(entry.node() + " has not joined, and may be running resources");
        }
        return entry.running()
                ? state.fencing().brake().holdsRunning(entry.node(), state, entry.at())
                : Optional.empty();
    }

    protected boolean isAwaitedByLastVoter(NodeId node) {
        return state.layout().isAwaitedByLastVoter(node);
    }

    protected boolean isIdleWitness(NodeRecord node) {
        return NodesChanges.isIdleWitness(state, node)
                && (state.level() < LogLevel.WITNESS_OF_A_PAIR
                        || !state.layout().isTwoNodeModeFor(node.node()));
    }

    private Demand demand(Entry.Lost entry) {
        String who = Demand.cluster(state.coordinator().orElse(new NodeId("nobody")));
        return new Demand(entry.node(), "", who, entry.why(), entry.at(), 0, 0);
    }

    @Override
    public Applied drained(Entry.Drained entry) {
        if (isRebootingAnother(entry.node())) {
            return refused(entry.node() + " must first finish the reboot of another node");
        }
        return stale(entry.term()).orElseGet(() -> {
            NodeRecord node = state.node(entry.node());
            boolean finished = node.idle() || node.isCalm();
            if (!node.isLiving(entry.incarnation()) || !node.draining() || !finished) {
                return refused(entry.node() + " is not drained: it is " + node.life() + ", draining " + node.draining()
                        + ", idle " + node.idle());
            }
            ClusterState next = state.withNode(ShutdownLocks.left(node));
            return changed(Membership.withoutExecutor(next, entry.node(), entry.at()), entry.at());
        });
    }

    protected boolean isRebootingAnother(NodeId node) {
        return state.fencings().values().stream()
                .anyMatch(attempt -> attempt.executor().equals(node) && attempt.switchesOnAgain());
    }

    @Override
    public Applied agents(Entry.Agents entry) {
        NodeRecord node = state.node(entry.node());
        if (!node.incarnation().filter(entry.incarnation()::equals).isPresent()) {
            return refused(entry.node() + " has a different incarnation");
        }
        NodeRecord asked = UnpublishedJoins.published(history(node, entry.at()).askedAgain(entry.offered()));

        Applied applied = changed(
                state.withNode(asked.withAgents(published(entry)))
                        .withRoll(state.roll().withReport(entry.node())),
                entry.at());
        String doubt = node.online() ? "" : entry.node() + " is " + node.life();
        return new Applied(applied.state(), new Verdict(true, doubt));
    }

    protected SortedSet<String> published(Entry.Agents entry) {
        return NodesChanges.counting(state, entry.node(), entry.offered());
    }

    @Override
    public Applied intents(Entry.Intents entry) {
        return stale(entry.term()).orElseGet(() -> {
            ClusterState next = state;
            List<String> refusals = new ArrayList<>();
            for (int i = 0; i < entry.intents().size(); i++) {
                Intent intent = entry.intents().get(i);
                Optional<String> refusal = admission().refusalOfCommitted(next, intent, entry.seen());
                if (refusal.isPresent()) {
                    refusals.add(refusal.get());
                } else {
                    next = next.withNode(pending(next, new IntentId(position.index(), i), intent));
                    next = LiveMigration.begun(next, intent);
                }
            }
            next = NewResources.operated(next, entry.intents().stream().map(Intent::resource));
            boolean any = refusals.size() < entry.intents().size();
            return new Applied(
                    any ? next.counted(0, entry.at()) : state, new Verdict(any, String.join("\n", refusals)));
        });
    }

    private static NodeRecord pending(ClusterState state, IntentId id, Intent intent) {
        NodeRecord node = state.node(intent.node());
        ResourceFacts facts = state.facts();
        String agent =
                facts.of(intent.resource()).map(ResourceFacts.Fact::agent).orElse("");
        ResourceRecord record = node.resources().getOrDefault(intent.resource(), ResourceRecord.unheard(agent));
        return node.with(intent.resource(), record.withPending(id, intent, () -> facts.definition(intent.resource())));
    }

    @Override
    public Applied results(Entry.Results entry) {
        NodeRecord node = state.node(entry.node());
        if (!node.incarnation().filter(entry.incarnation()::equals).isPresent() || node.life() == Life.DOWN) {
            return refused(entry.node() + " has a different incarnation");
        }
        History history = history(node, entry.at());
        entry.results().forEach(history::settle);
        boolean all = entry.results().stream()
                .allMatch(r -> state.facts().of(r.resource()).isPresent());
        ClusterState after = NewResources.operated(
                state.withNode(history.node()).withNewResources(history.newResources()),
                entry.results().stream().map(Entry.Result::resource));
        ClusterState next = all ? after : forgetOrphans(after);
        return new Applied(
                next.counted(history.lines(), entry.at()), new Verdict(true, String.join("\n", history.refusals())));
    }

    @Override
    public Applied claim(Entry.Claim entry) {
        return ExclusiveClaims.apply(state, entry);
    }

    /** A rule about fencing. */
    @FunctionalInterface
    private interface Rule {
        ClusterState apply(FencingRules rules) throws FencingRules.Refused;
    }

    private Applied fencing(long at, Rule rule) {
        try {
            return changed(rule.apply(fencingRules()), at);
        } catch (FencingRules.Refused e) {
            return refused(e.getMessage());
        }
    }

    @Override
    public Applied fenceIntent(Entry.FenceIntent entry) {
        return stale(entry.term()).orElseGet(() -> fencing(entry.at(), r -> r.intent(position, entry.order())));
    }

    @Override
    public Applied fenceResult(Entry.FenceResult entry) {
        return fencing(entry.at(), r -> r.result(entry));
    }

    @Override
    public Applied fenceRequest(Entry.FenceRequest entry) {
        return fencing(entry.at(), r -> r.request(entry));
    }

    @Override
    public Applied confirmDown(Entry.ConfirmDown entry) {
        NodeRecord node = state.node(entry.node());
        if (node.fenced()) {
            // Earlier versions refuse this entry, so it must not change anything that they keep.
            return new Applied(state.withNode(node.withFencingEffect(FencingEffect.POWER_CUT)), Verdict.DONE);
        }
        return fencing(entry.at(), r -> r.confirmed(entry));
    }

    @Override
    public Applied releaseBrake(Entry.ReleaseBrake entry) {
        return fencing(entry.at(), r -> r.brakeReleased(entry));
    }

    @Override
    public Applied forgetFencings(Entry.ForgetFencings entry) {
        return fencing(entry.at(), r -> r.forgotten(entry));
    }

    @Override
    public Applied devicesProved(Entry.DevicesProved entry) {
        return fencing(entry.at(), r -> r.proved(entry));
    }

    @Override
    public Applied proveDevices(Entry.ProveDevices entry) {
        return fencing(entry.at(), r -> r.proofAsked(entry));
    }

    @Override
    public Applied configure(Entry.Configure entry) {
        Application patched = CibPatch.apply(state.configurationDocument(), entry.patch());
        if (patched instanceof Application.Refused refused) {
            return refused(refused.sentence());
        }
        Element document = ((Application.Applied) patched).document();
        // New date rules must not be evaluated at the time of the entry before, which may be long ago.
        ClusterState current = state.withTime(Math.max(state.time(), entry.at()));
        ClusterState next = Orphans.remembered(current)
                .withConfiguration(
                        state.clusterId(),
                        document.childOrEmpty("configuration"),
                        CibVersion.of(document),
                        entry.user() + "\t" + entry.client() + "\t" + entry.at() + "\t" + entry.reason());
        next = SecretLifetimes.store(state, SecretLifetimes.endWithOwners(state, next), entry.secrets());
        next = WorkerRecords.afterScopesChanged(state, next);
        ResourceFacts facts = next.facts();
        next = next.withFiles(
                next.files().readBy(reader -> facts.primitive(reader).isPresent()));
        return new Applied(forgetOrphans(markNewResources(ShutdownLocks.configured(next))), Verdict.DONE);
    }

    protected ClusterState markNewResources(ClusterState next) {
        return NewResources.configured(state, next);
    }

    protected ClusterState forgetOrphans(ClusterState next) {
        return Orphans.forgotten(next);
    }

    @Override
    public Applied setAttribute(Entry.SetAttribute entry) {
        if (!state.nodes().containsKey(entry.node())) {
            return refused("there is no node " + entry.node() + "; nodes are "
                    + state.nodes().keySet());
        }
        if (Reprobe.isRequest(entry)) {
            return changed(Reprobe.apply(state, entry, position.index()), entry.at());
        }
        NodeRecord node = state.node(entry.node()).withAttribute(entry.name(), entry.valueIn(state));
        ClusterState next =
                entry.name().equals(SwitchedOn.DEVICES) ? fencingRules().switchedOn(node) : state;
        return changed(next.withNode(node), entry.at());
    }

    @Override
    public Applied setAttributes(Entry.SetAttributes entry) {
        return changed(withAttributes(state, entry.all()), entry.at());
    }

    private static ClusterState withAttributes(ClusterState before, List<Entry.SetAttribute> attributes) {
        ClusterState next = before;
        for (Entry.SetAttribute one : attributes) {
            if (next.nodes().containsKey(one.node())) {
                next = next.withNode(next.node(one.node()).withAttribute(one.name(), one.valueIn(next)));
            }
        }
        return next;
    }

    @Override
    public Applied secret(Entry.Secret entry) {
        return changed(SecretLifetimes.set(state, entry), entry.at());
    }

    @Override
    public Applied user(Entry.User entry) {
        Optional<ClusterUsers.User> account = entry.user()
                .map(next -> state.users()
                        .user(entry.name())
                        .map(before -> new ClusterUsers.User(next.role(), next.digest(), before.logouts()))
                        .orElse(next));
        return changed(state.withUsers(state.users().with(entry.name(), account)), entry.at());
    }

    @Override
    public Applied storeFile(Entry.StoreFile entry) {
        FileUpdate update = entry.update();
        return state.files().refusal(update).map(this::refused).orElseGet(() -> {
            ClusterState stored = state.withFiles(state.files().after(update, entry.at(), entry.origin()));
            return changed(
                    withAttributes(
                            stored, RequestedRestarts.marks(state, update.restarted(), Optional.empty(), entry.at())),
                    entry.at());
        });
    }

    @Override
    public Applied login(Entry.Login entry) {
        return new Applied(state.withUsers(entry.update().applyTo(state.users(), entry.at())), Verdict.DONE);
    }

    @Override
    public Applied plugins(Entry.Plugins entry) {
        return PluginEntries.apply(state, entry.change(), rolloutTurns(state));
    }

    @Override
    public Applied addNode(Entry.AddNode entry) {
        return belonging()
                .added(state, entry)
                .map(next -> changed(next, entry.at()))
                .orElseGet(() -> refused(entry.node() + " is already a node of this cluster"));
    }

    @Override
    public Applied removeNode(Entry.RemoveNode entry) {
        Optional<String> refusal = Belonging.mustStay(state, entry.node());
        return refusal.map(this::refused).orElseGet(() -> changed(belonging().removed(state, entry), entry.at()));
    }

    @Override
    public Applied changeNodes(Entry.ChangeNodes entry) {
        return refusalToChange(entry.change())
                .map(this::refused)
                .orElseGet(() -> changed(NodesChanges.made(state, entry), entry.at()));
    }

    protected Optional<String> refusalToChange(NodesChange change) {
        return NodesChanges.refusal(state, change);
    }

    /** Never refused: the log counts by it already. */
    @Override
    public Applied voters(Entry.Voters entry) {
        ClusterState next = WorkerRecords.afterVotersChanged(state, entry.voters());
        return changed(next.withRoll(next.roll().withVoters(entry.voters())), entry.at());
    }

    @Override
    public Applied ticket(Entry.Ticket entry) {
        return changed(state.withTickets(entry.change().in(state.tickets())), entry.at());
    }

    @Override
    public Applied cleanUp(Entry.CleanUp entry) {
        ClusterState next = state.mapNodes(n -> {
            if (!entry.node().map(n.node()::equals).orElse(true)) {
                return n;
            }
            NodeRecord cleaned =
                    ShutdownLocks.cleanedUp(n, entry.resource(), entry.node().isPresent());
            if (state.level() >= LogLevel.CLEANUP_KEEPS_MIGRATION
                    && LiveMigration.awaitsPeer(state, n, entry.resource())) {
                cleaned = cleaned.with(entry.resource(), n.resources().get(entry.resource()));
            }
            Optional<ResourceRecord> held = MovesByHand.forgotten(
                    state, n, entry.resource(), entry.node().isPresent());
            if (held.isPresent()
                    && n.online()
                    && !Objects.equals(
                            cleaned.resources().get(entry.resource()),
                            n.resources().get(entry.resource()))) {
                cleaned = cleaned.with(entry.resource(), held.get());
            }
            return entry.retry() ? cleaned.withFailures(n.failures()) : cleaned;
        });
        return changed(
                next.withNewResources(next.newResources()
                        .cleanedUp(entry.resource(), entry.node().map(next::node))),
                entry.at());
    }
}
