package org.systole.itests.policy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The differences that {@code docs/reference/policy-differences.md} lists as deliberate. One of them explains a
 * difference only
 * if the schedulers agree once its trigger is removed from the CIB.
 */
enum DeliberateDifference {
    PENDING_STOP(c -> c.cib()
            .without(t ->
                    t.get("op-status").equals("-1") && Set.of("stop", "demote").contains(t.get("operation")))),
    FAILED_STOP(DeliberateDifference::withRecentStopFailures),
    UNMANAGED_FAILURE(DeliberateDifference::managed),
    INTERLEAVED_ANTI_COLOCATION(DeliberateDifference::withoutInterleaving),
    DUPLICATE_ORDER(DeliberateDifference::withoutOptionalDuplicates),
    ANY_OF_STOPPED_GROUP(DeliberateDifference::withoutAnyOfGroups),
    GROUP_MIGRATION(DeliberateDifference::withoutGroupMigration),
    MIGRATION_WITH_GROUP(DeliberateDifference::withoutMigrationWithGroup),
    ORDERED_STOP(DeliberateDifference::withOptionalStopOrders),
    ACTIVE_IN_MAINTENANCE(DeliberateDifference::withoutNodeMaintenance),
    ABANDONED_MIGRATION(c -> ours(c, "Stop .*")
            ? c.cib()
                    .without(t -> t.get("operation").equals("migrate_to")
                            && !t.get("rc-code").equals("0"))
            : c.cib()),
    PROMOTION_BY_NODE_ATTRIBUTE(c -> c.cib()
            .without(t -> !t.get("node-attribute").isEmpty()
                    && t.get("rsc-role").equals("Promoted")
                    && ours(c, ".*Promoted .*"))),
    PROMOTION_WITHOUT_PREREQUISITE(c -> c.cib()
            .without(t -> t.get("then-action").equals("promote")
                    && (ours(c, "Demote .* due to \\S+ " + Pattern.quote(t.get("first")) + " .*")
                            || ours(c, "Restart .* Promoted -> Unpromoted .*")))),
    DEMOTED_PREREQUISITE(c -> c.cib()
            .without(t -> t.get("first-action").equals("promote")
                    && ours(c, "Restart .* due to required " + Pattern.quote(t.get("first")) + " .*")
                    && c.theirs().summary().stream().anyMatch(line -> line.contains("Promoted -> Unpromoted")))),
    FROZEN_PREREQUISITE(c -> c.cib()
            .without(t -> t.get("loss-policy").equals("freeze")
                    && theirs(
                            c,
                            "Stop .* due to (unrunnable|colocation with) " + Pattern.quote(t.get("rsc")) + "\\b.*"))),
    BUNDLE_ANTI_COLOCATION(c -> c.cib()
            .without(t -> t.get("score").equals("-INFINITY")
                    && c.cib().all("bundle").anyMatch(b -> b.get("id").equals(t.get("with-rsc")))
                    && t.get("with-rsc-role").isEmpty())),
    NESTED_BUNDLE(DeliberateDifference::withoutNesting),
    COLOCATION_WITHOUT_QUORUM(
            c -> theirs(c, "Stop .* due to colocation with .*") ? c.cib().copy().with("have-quorum", "1") : c.cib()),
    ORPHAN_AT_SHUTDOWN(c -> has(c.cib(), "shutdown") ? without(c.cib(), "stop-orphan-resources") : c.cib()),
    /** Has no trigger to remove: Pacemaker must give Systole's plan for the same CIB with other node IDs. */
    NODE_ID_ORDER(PlanComparison::cib);

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Function<PlanComparison, Tag> withoutTrigger;

    DeliberateDifference(Function<PlanComparison, Tag> withoutTrigger) {
        this.withoutTrigger = withoutTrigger;
    }

    /** The rule that explains why the actions differ. */
    static Optional<DeliberateDifference> of(PlanComparison comparison, Schedulers schedulers) {
        return Stream.of(values())
                .filter(rule -> rule.explains(comparison, schedulers))
                .findFirst();
    }

    private boolean explains(PlanComparison comparison, Schedulers schedulers) {
        if (this == NODE_ID_ORDER) {
            return dependsOnNodeIds(comparison, schedulers.reference());
        }
        Tag changed = withoutTrigger.apply(comparison);
        return !changed.xml().equals(comparison.cib().xml())
                && schedulers
                        .compare(changed)
                        .filter(c -> !c.differs(PlanComparison.Level.ACTIONS))
                        .isPresent();
    }

    private static boolean dependsOnNodeIds(PlanComparison comparison, ReferenceScheduler reference) {
        Tag cib = comparison.cib();
        return cib.all("nvpair").anyMatch(pair -> pair.get("value").equals("balanced"))
                && IntStream.range(20, 32)
                        .boxed()
                        .flatMap(suffix -> reference.simulate(withNodeIdSuffix(cib, suffix)).stream())
                        .anyMatch(theirs -> !new PlanComparison(cib, comparison.ours(), theirs)
                                .differs(PlanComparison.Level.ACTIONS));
    }

    private static Tag withNodeIdSuffix(Tag original, int suffix) {
        Tag cib = original.copy().with("dc-uuid", original.get("dc-uuid") + suffix);
        Stream.concat(cib.all("node"), cib.all("node_state"))
                .filter(node -> !node.get("type").equals("remote")
                        && !node.get("remote_node").equals("true"))
                .forEach(node -> node.with("id", node.get("id") + suffix));
        return cib;
    }

    private static Tag withRecentStopFailures(PlanComparison comparison) {
        Tag cib = comparison.cib();
        boolean failed = cib.all("lrm_rsc_op")
                .anyMatch(o ->
                        o.get("operation").equals("stop") && !o.get("rc-code").equals("0"));
        return failed
                ? without(cib, "failure-timeout")
                        .without(t -> t.get("name").equals("on-fail")
                                && t.get("value").equals("restart"))
                : cib;
    }

    private static Tag managed(PlanComparison comparison) {
        return theirs(comparison, "Fence .*")
                ? without(comparison.cib(), "is-managed", "maintenance", "maintenance-mode")
                : comparison.cib();
    }

    private static Tag withoutNodeMaintenance(PlanComparison comparison) {
        Tag cib = comparison.cib();
        boolean second = cib.all("primitive")
                .map(p -> Pattern.quote(p.get("id")))
                .anyMatch(id -> theirs(comparison, "(Start|Promote) " + id + "[: ].*")
                        && comparison.ours().finalState().stream()
                                .anyMatch(line -> line.matches(id + " .*(Started|Promoted) .*maintenance.*")));
        return second ? without(cib, "maintenance") : cib;
    }

    private static Tag withoutInterleaving(PlanComparison comparison) {
        Tag cib = comparison.cib();
        return cib.all("rsc_colocation").anyMatch(c -> c.get("score").equals("-INFINITY"))
                ? without(cib, "interleave")
                : cib;
    }

    private static Tag withoutNesting(PlanComparison comparison) {
        Tag cib = comparison.cib();
        boolean nested = cib.all("bundle")
                .anyMatch(b -> theirs(
                        comparison, "(Start|Move|Recover|Promote) .* " + Pattern.quote(b.get("id")) + "-\\d+ \\).*"));
        return cib.without(
                t -> nested && t.name().equals("rsc_location") && !t.children().isEmpty());
    }

    private static Tag withoutOptionalDuplicates(PlanComparison comparison) {
        Tag cib = comparison.cib();
        List<Tag> mandatory = cib.all("rsc_order").filter(o -> !weak(o)).toList();
        return cib.without(t -> weak(t)
                && mandatory.stream()
                        .anyMatch(m ->
                                ordered(m).filter(ordered(t).toList()::contains).count() > 1));
    }

    private static boolean weak(Tag order) {
        return order.get("kind").equals("Optional") || order.get("symmetrical").equals("false");
    }

    private static Stream<String> ordered(Tag order) {
        return order.children().isEmpty()
                ? Stream.of(order.get("first"), order.get("then"))
                : order.all("resource_ref").map(r -> r.get("id"));
    }

    private static Tag withoutAnyOfGroups(PlanComparison comparison) {
        Tag cib = comparison.cib();
        List<String> groups = cib.all("group").map(g -> g.get("id")).toList();
        return cib.without(t -> t.name().equals("rsc_order")
                && t.all("resource_set")
                        .anyMatch(set -> ordered(set).anyMatch(groups::contains)
                                && ours(comparison, ".* one-or-more:" + Pattern.quote(set.get("id")) + ".*")));
    }

    private static Tag withoutGroupMigration(PlanComparison comparison) {
        boolean refused = comparison
                .cib()
                .all("group")
                .flatMap(g -> g.all("primitive").limit(1))
                .anyMatch(p -> ours(comparison, "Move " + Pattern.quote(p.get("id")) + " .* unmigrateable .*"));
        return refused ? without(comparison.cib(), "allow-migrate") : comparison.cib();
    }

    private static Tag withoutMigrationWithGroup(PlanComparison comparison) {
        boolean refused = comparison
                .cib()
                .all("group")
                .map(group -> Pattern.quote(group.get("id")))
                .anyMatch(id -> theirs(comparison, "Move .* due to un(migrateable|runnable) " + id + " stop"));
        return refused && ours(comparison, "Migrate .*")
                ? without(comparison.cib(), "allow-migrate")
                : comparison.cib();
    }

    private static Tag withOptionalStopOrders(PlanComparison comparison) {
        Tag cib = comparison.cib().copy();
        if (comparison.differences(PlanComparison.Level.ACTIONS).stream()
                .allMatch(line -> line.matches("\\w+: (Restart|Move|Migrate) .*"))) {
            cib.all("rsc_order")
                    .filter(order -> order.get("first-action").equals("stop") && !weak(order))
                    .forEach(order -> order.with("kind", "Optional"));
        }
        return cib;
    }

    private static boolean ours(PlanComparison comparison, String pattern) {
        return comparison.differences(PlanComparison.Level.REASONS).stream()
                .anyMatch(line -> line.matches("Systole: " + pattern));
    }

    /** Whether only Pacemaker's summary has such a line. */
    private static boolean theirs(PlanComparison comparison, String pattern) {
        return comparison.differences(PlanComparison.Level.REASONS).stream()
                .anyMatch(line -> line.matches("Pacemaker: " + pattern));
    }

    private static boolean has(Tag cib, String setting) {
        return cib.all("nvpair").anyMatch(pair -> pair.get("name").equals(setting));
    }

    private static Tag without(Tag cib, String... settings) {
        return cib.without(t -> t.name().equals("nvpair") && List.of(settings).contains(t.get("name")));
    }
}
