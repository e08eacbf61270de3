package org.systole.core.replay;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.change.NodesChange;
import org.systole.core.model.Position;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.plugin.PluginChange;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.NewResources;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Admission;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.BackupState;
import org.systole.core.state.machine.Belonging;
import org.systole.core.state.machine.FencingRules;
import org.systole.core.state.machine.History;
import org.systole.core.state.machine.Membership;
import org.systole.core.state.machine.NodesChanges;
import org.systole.core.state.machine.Orphans;
import org.systole.core.state.machine.Reprobe;
import org.systole.core.state.machine.SecretLifetimes;
import org.systole.core.state.machine.ShutdownLocks;
import org.systole.core.state.machine.StrayDelivery;
import org.systole.core.state.machine.SwitchedOn;
import org.systole.core.state.operation.ResourceRecord;

/** The state machine below level 6, and for the entry that takes a cluster there. */
final class LegacyApplier extends Applier {
    static final String UNSUPPORTED = "the cluster's feature level is too low for this";

    private LegacyApplier(ClusterState state, Position position) {
        super(state, position);
    }

    static Applied replay(ClusterState state, Position position, Entry entry) {
        return new LegacyApplier(LegacyFacts.in(state), position).apply(entry);
    }

    private boolean has(RuleChange change) {
        return change.isIn(state);
    }

    // ---------------------------------------------------------------- the classes of rules

    @Override
    protected Admission admission() {
        return new LegacyAdmission();
    }

    @Override
    protected History history(NodeRecord node, long at) {
        return new LegacyHistory(state, node, at);
    }

    @Override
    protected FencingRules fencingRules() {
        return new LegacyFencingRules(state);
    }

    @Override
    protected Membership membership() {
        return new LegacyMembership(state.level());
    }

    @Override
    protected Belonging belonging() {
        return new Belonging() {
            @Override
            protected Element listed(Element nodes, Entry.AddNode entry) {
                return has(RuleChange.EXISTING_NODE_ENTRIES)
                        ? super.listed(nodes, entry)
                        : nodes.and(element(nodes, entry));
            }

            @Override
            protected Element withDefaults(Element cib, ClusterState next) {
                return RuleChange.TWO_NODE_DEFAULTS.isIn(next) ? super.withDefaults(cib, next) : cib;
            }
        };
    }

    @Override
    protected StrayDelivery strayDelivery() {
        return new StrayDelivery() {
            @Override
            protected ClusterState markedIfIncomplete(
                    ClusterState next, NodeId sender, ResourceRecord.Pending transfer) {
                return RuleChange.INCOMPLETE_MIGRATIONS.isIn(next)
                        ? super.markedIfIncomplete(next, sender, transfer)
                        : next;
            }
        };
    }

    // ---------------------------------------------------------------- after each entry

    @Override
    protected Applied changed(ClusterState after, long at) {
        ClusterState next = LegacyFacts.in(after);
        if (!RuleChange.OFF_WHILE_DOWN.isIn(next)) {
            next = next.withFencing(next.fencing().withoutDemands(d -> d.cuts() && after.beingSwitchedOff(d.target())));
        }
        return super.changed(next, at);
    }

    @Override
    protected ClusterState settleSecrets(ClusterState next) {
        return RuleChange.SECRETS_WITH_CHANGES.isIn(next)
                ? super.settleSecrets(next)
                : SecretLifetimes.expire(state, next, lifetime -> !lifetime.equals(KeptSecrets.Lifetime.REFERENCED));
    }

    /** A snapshot lacked what its level did not define, so all nodes dropped or rebuilt that at the same entry. */
    @Override
    protected ClusterState settleLevel(ClusterState after) {
        ClusterState next = LegacyFacts.in(super.settleLevel(after));
        if (has(RuleChange.EXCLUSIVE_CLAIMS) && !RuleChange.EXCLUSIVE_CLAIMS.isIn(next)) {
            next = next.mapNodes(LegacyApplier::withoutClaims);
        }
        if (has(RuleChange.NEW_RESOURCES) && !RuleChange.NEW_RESOURCES.isIn(next)) {
            next = next.withNewResources(NewResources.NONE);
        }
        if (!has(RuleChange.DEFINITIONS) && RuleChange.DEFINITIONS.isIn(next)) {
            next = Orphans.agreed(next);
        }
        return has(RuleChange.SHUTDOWN_LOCKS_AND_TICKETS) == RuleChange.SHUTDOWN_LOCKS_AND_TICKETS.isIn(next)
                ? next
                : ShutdownLocks.none(next).withTickets(Element.of("tickets"));
    }

    private static NodeRecord withoutClaims(NodeRecord node) {
        TreeMap<ResourceId, ResourceRecord> records = new TreeMap<>(node.resources());
        records.replaceAll((id, record) -> record.withClaim(Optional.empty()));
        return node.withResources(records);
    }

    @Override
    protected ClusterState settlePlugins(ClusterState after) {
        ClusterState next = super.settlePlugins(after);
        if (RuleChange.PLUGINS.isIn(next) || after.plugins().inventories().isEmpty()) {
            return next;
        }
        ClusterPlugins plugins = next.plugins();
        return next.withPlugins(
                plugins.inUse() ? plugins.withInventories(after.plugins().inventories()) : ClusterPlugins.NONE);
    }

    @Override
    protected SortedSet<NodeId> rolloutTurns(ClusterState of) {
        SortedSet<NodeId> nodes = new TreeSet<>(super.rolloutTurns(of));
        nodes.removeIf(
                node -> !RuleChange.UNCLEAN_ROLLOUTS.isIn(of) && !of.node(node).online());
        return nodes;
    }

    // ---------------------------------------------------------------- nodes

    /** The workers of a restored cluster counted with the level of the backup. */
    @Override
    public Applied seed(Entry.Seed entry) {
        Applied applied = super.seed(entry);
        if (state.seeded()) {
            return applied;
        }
        String saved = entry.cib().childOrEmpty(BackupState.ELEMENT).attribute("level", "");
        int level = Math.max(RuleChange.WORKERS.level(), saved.isEmpty() ? 0 : Integer.parseInt(saved));
        ClusterState next = applied.state();
        return new Applied(
                next.mapNodes(
                        node -> next.isWorker(node.node()) ? node.withLevel(Math.max(node.level(), level)) : node),
                applied.verdict());
    }

    @Override
    public Applied lost(Entry.Lost entry) {
        return has(RuleChange.BREAKER_FOR_RUNNING_NODES) || refusalToLose(entry).isPresent()
                ? super.lost(entry)
                : super.lost(new Entry.Lost(entry.term(), entry.node(), entry.incarnation(), entry.why(), entry.at()));
    }

    @Override
    protected Optional<String> refusalToLose(Entry.Lost entry) {
        if (has(RuleChange.BREAKER_COUNTS_VOTES)
                || (has(RuleChange.RUNNING_NODES) && entry.running() && !state.fencingEnabled())) {
            return super.refusalToLose(entry);
        }
        return has(RuleChange.BREAKER_FOR_RUNNING_NODES) && entry.running()
                ? state.fencing().brake().holdsByNumber(entry.node(), state, entry.at())
                : Optional.empty();
    }

    @Override
    protected boolean isAwaitedByLastVoter(NodeId node) {
        return LegacyMembership.allowsPair(state) && super.isAwaitedByLastVoter(node);
    }

    @Override
    protected boolean isIdleWitness(NodeRecord node) {
        return has(RuleChange.UNFENCED_WITNESSES) ? super.isIdleWitness(node) : node.harmless();
    }

    @Override
    public Applied drained(Entry.Drained entry) {
        return has(RuleChange.LEFT_RESOURCES) || state.node(entry.node()).idle()
                ? super.drained(entry)
                : refused(UNSUPPORTED);
    }

    @Override
    protected boolean isRebootingAnother(NodeId node) {
        return has(RuleChange.DRAIN_AFTER_REBOOT) && super.isRebootingAnother(node);
    }

    @Override
    protected SortedSet<String> published(Entry.Agents entry) {
        if (!has(RuleChange.WITNESSES) || !state.roll().witnesses().contains(entry.node())) {
            return entry.offered();
        }
        SortedSet<String> words = new TreeSet<>(super.published(entry));
        words.removeIf(word -> !has(RuleChange.UNFENCED_WITNESSES) && word.startsWith(Capabilities.RESTART_DUE));
        return words;
    }

    @Override
    protected Optional<String> refusalToChange(NodesChange change) {
        boolean workers = change instanceof NodesChange.AddWorkers;
        boolean duplicate = change instanceof NodesChange.AddDuplicate || change instanceof NodesChange.Identify;
        if ((workers && !has(RuleChange.WORKERS)) || (duplicate && !has(RuleChange.DUPLICATE_MACHINES))) {
            return Optional.of(UNSUPPORTED);
        }
        // Two nodes were no pair once a third had been added, as if it had a vote already.
        return workers && !has(RuleChange.GROWING_PAIRS)
                ? NodesChanges.refusal(
                        state.withRoll(state.roll().withVoters(new TreeSet<>(state.fullMembers()))), change)
                : super.refusalToChange(change);
    }

    @Override
    public Applied voters(Entry.Voters entry) {
        Applied applied = super.voters(entry);
        ClusterState next = applied.state();
        return has(RuleChange.UNRECORDED_ACTIVITY)
                ? applied
                : new Applied(
                        next.withRoll(next.roll().withUnreported(state.roll().unreported())), applied.verdict());
    }

    // ---------------------------------------------------------------- configuration and attributes

    @Override
    public Applied configure(Entry.Configure entry) {
        Applied applied = super.configure(entry);
        return has(RuleChange.RESOLVED_OPTIONS)
                ? applied
                : new Applied(applied.state().withTime(state.time()), applied.verdict());
    }

    @Override
    protected ClusterState markNewResources(ClusterState next) {
        return has(RuleChange.NEW_RESOURCES) ? super.markNewResources(next) : next;
    }

    @Override
    protected ClusterState forgetOrphans(ClusterState next) {
        return has(RuleChange.DEFINITIONS) ? super.forgetOrphans(next) : next;
    }

    /** An attribute that had no special meaning yet is only stored, as in {@link #setAttributes}. */
    @Override
    public Applied setAttribute(Entry.SetAttribute entry) {
        boolean ordinary = (Reprobe.isRequest(entry) && !has(RuleChange.REPROBE))
                || (entry.name().equals(SwitchedOn.DEVICES) && !has(RuleChange.SWITCHED_ON_BY));
        return ordinary && state.nodes().containsKey(entry.node())
                ? setAttributes(new Entry.SetAttributes(List.of(entry), entry.at()))
                : super.setAttribute(asRead(entry));
    }

    @Override
    public Applied setAttributes(Entry.SetAttributes entry) {
        return super.setAttributes(
                new Entry.SetAttributes(entry.all().stream().map(this::asRead).toList(), entry.at()));
    }

    private Entry.SetAttribute asRead(Entry.SetAttribute entry) {
        return has(RuleChange.INCREMENTS)
                ? entry
                : new Entry.SetAttribute(entry.node(), entry.name(), entry.value(), entry.at());
    }

    @Override
    public Applied claim(Entry.Claim entry) {
        return has(RuleChange.EXCLUSIVE_CLAIMS) ? super.claim(entry) : refused(UNSUPPORTED);
    }

    @Override
    public Applied plugins(Entry.Plugins entry) {
        boolean unclean = entry.change() instanceof PluginChange.Publish publish
                && !state.node(publish.node()).online();
        return (unclean ? RuleChange.UNCLEAN_ROLLOUTS : RuleChange.PLUGINS).isIn(state)
                ? super.plugins(entry)
                : refused(UNSUPPORTED);
    }
}
