package org.systole.cli.comparison;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cli.comparison.PlanComparison.Level;

/**
 * The differences that {@code docs/reference/policy-differences.md} lists as intentional. One of them explains a
 * difference only if the schedulers agree once its trigger is removed from the CIB.
 */
public enum DeliberateDifference {
    PENDING_STOP(
            "A stop or demotion has no result yet. Systole waits for it; Pacemaker treats it as abandoned.",
            c -> remove(
                    c.cib(),
                    t -> is(t, "op-status", "-1") && get(t, "operation").matches("stop|demote"))),
    FAILED_STOP(
            "A stop failed, so the resource may still run. Systole neither expires that failure nor restarts it.",
            DeliberateDifference::withRecentStopFailures),
    UNMANAGED_FAILURE(
            "Systole fences no node for a resource that is unmanaged or in maintenance mode.",
            DeliberateDifference::managed),
    INTERLEAVED_ANTI_COLOCATION(
            "In Systole, an anti-colocation of interleaved clones applies to all instances.",
            DeliberateDifference::withoutInterleaving),
    DUPLICATE_ORDER(
            "Systole keeps a mandatory order that follows an optional or asymmetrical one; Pacemaker ignores it.",
            DeliberateDifference::withoutOptionalDuplicates),
    ANY_OF_STOPPED_GROUP(
            "In Systole, a group that cannot start does not satisfy a set with require-all=false.",
            DeliberateDifference::withoutAnyOfGroups),
    GROUP_MIGRATION(
            "Systole does not migrate the first member of a group that is ordered after a resource that moves.",
            DeliberateDifference::withoutGroupMigration),
    MIGRATION_WITH_GROUP(
            "Systole migrates a resource that is ordered after a group whose members all migrate.",
            DeliberateDifference::withoutMigrationWithGroup),
    ORDERED_STOP(
            "In Systole, the symmetrical order 'stop A, then stop B' makes A depend on B.",
            DeliberateDifference::withOptionalStopOrders),
    ACTIVE_IN_MAINTENANCE(
            "Systole does not start or promote a resource elsewhere while it is active on a node in maintenance mode.",
            DeliberateDifference::withoutNodeMaintenance),
    ABANDONED_MIGRATION(
            "After a failed migration, Systole also stops the resource on the target, where it may have arrived.",
            c -> remove(
                    c.cib(), t -> is(t, "operation", "migrate_to") && !is(t, "rc-code", "0") && ours(c, "Stop .*"))),
    PROMOTION_BY_NODE_ATTRIBUTE(
            "If promoted roles are colocated by node-attribute, Systole can promote every node with that value.",
            c -> remove(
                    c.cib(),
                    t -> !is(t, "node-attribute", "") && is(t, "rsc-role", "Promoted") && ours(c, ".*Promoted .*"))),
    PROMOTION_WITHOUT_PREREQUISITE(
            "Systole demotes an instance whose promotion is ordered after a resource that stops.",
            c -> remove(
                    c.cib(),
                    t -> is(t, "then-action", "promote")
                            && (ours(c, "Demote .* due to \\S+ " + quoted(t, "first") + " .*")
                                    || ours(c, "Restart .* Promoted -> Unpromoted .*")))),
    DEMOTED_PREREQUISITE(
            "Systole stops a resource that is ordered after a promotion before it demotes the instance on its node.",
            c -> remove(
                    c.cib(),
                    t -> is(t, "first-action", "promote")
                            && ours(c, "Restart .* due to required " + quoted(t, "first") + " .*")
                            && c.theirs().summary().stream()
                                    .anyMatch(line -> line.contains("Promoted -> Unpromoted")))),
    FROZEN_PREREQUISITE(
            "Systole keeps a resource running although it depends on one that a lost ticket has frozen.",
            c -> remove(
                    c.cib(),
                    t -> is(t, "loss-policy", "freeze")
                            && theirs(c, "Stop .* due to (unrunnable|colocation with) " + quoted(t, "rsc") + "\\b.*"))),
    BUNDLE_ANTI_COLOCATION(
            "In Systole, an anti-colocation with a bundle applies to all its instances.",
            c -> remove(
                    c.cib(),
                    t -> is(t, "score", "-INFINITY")
                            && all(c.cib(), "bundle").anyMatch(b -> is(t, "with-rsc", b.id()))
                            && is(t, "with-rsc-role", ""))),
    NESTED_BUNDLE(
            "Systole plans only a bundle's own resource on its guest node, whatever a location rule matches.",
            DeliberateDifference::withoutNesting),
    COLOCATION_WITHOUT_QUORUM(
            "Systole keeps a resource running although it is colocated with one that waits for quorum.",
            c -> theirs(c, "Stop .* due to colocation with .*") ? c.cib().with("have-quorum", "1") : c.cib()),
    ORPHAN_AT_SHUTDOWN(
            "Systole stops a deleted resource when its node shuts down, because nothing would monitor it.",
            c -> has(c.cib(), "shutdown") ? without(c.cib(), "stop-orphan-resources") : c.cib()),
    LOCATION_INSIDE_CLONE(
            "Systole applies a location constraint for a resource inside a clone to the clone; Pacemaker ignores it.",
            DeliberateDifference::withoutLocationsInsideClones),
    /** Has no trigger to remove: Pacemaker must give Systole's plan for the same CIB with other node IDs. */
    NODE_ID_ORDER(
            "With the balanced strategy, Pacemaker's choice depends on the nodes' IDs, and Systole's does not.",
            PlanComparison::cib);

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Function<PlanComparison, Element> withoutTrigger;

    DeliberateDifference(String description, Function<PlanComparison, Element> withoutTrigger) {
        this.description = description;
        this.withoutTrigger = withoutTrigger;
    }

    public String description() {
        return description;
    }

    /** The rule that explains why the actions differ. */
    public static Optional<DeliberateDifference> of(PlanComparison comparison, Schedulers schedulers) {
        return Stream.of(values())
                .filter(rule -> !comparison.ours().isCrash() && rule.explains(comparison, schedulers))
                .findFirst();
    }

    private boolean explains(PlanComparison comparison, Schedulers schedulers) {
        if (this == NODE_ID_ORDER) {
            return dependsOnNodeIds(comparison, schedulers);
        }
        Element changed = withoutTrigger.apply(comparison);
        return !changed.equals(comparison.cib())
                && schedulers
                        .compare(changed)
                        .filter(c -> !c.differs(Level.ACTIONS))
                        .isPresent();
    }

    private static boolean dependsOnNodeIds(PlanComparison comparison, Schedulers schedulers) {
        Element cib = comparison.cib();
        return all(cib, "nvpair").anyMatch(pair -> is(pair, "value", "balanced"))
                && IntStream.range(20, 32)
                        .boxed()
                        .flatMap(suffix -> schedulers.pacemaker().apply(withNodeIdSuffix(cib, suffix)).stream())
                        .anyMatch(theirs -> !new PlanComparison(cib, comparison.ours(), theirs).differs(Level.ACTIONS));
    }

    private static Element withNodeIdSuffix(Element cib, int suffix) {
        return change(
                cib.with("dc-uuid", get(cib, "dc-uuid") + suffix),
                t -> t.name().matches("node|node_state") && !is(t, "type", "remote") && !is(t, "remote_node", "true"),
                node -> node.with("id", node.id() + suffix));
    }

    private static Element withRecentStopFailures(PlanComparison comparison) {
        Element cib = comparison.cib();
        boolean failed = all(cib, "lrm_rsc_op").anyMatch(o -> is(o, "operation", "stop") && !is(o, "rc-code", "0"));
        return failed
                ? remove(without(cib, "failure-timeout"), t -> is(t, "name", "on-fail") && is(t, "value", "restart"))
                : cib;
    }

    private static Element managed(PlanComparison comparison) {
        return theirs(comparison, "Fence .*")
                ? without(comparison.cib(), "is-managed", "maintenance", "maintenance-mode")
                : comparison.cib();
    }

    private static Element withoutNodeMaintenance(PlanComparison comparison) {
        Element cib = comparison.cib();
        boolean second = all(cib, "primitive")
                .map(p -> quoted(p, "id"))
                .anyMatch(id -> theirs(comparison, "(Start|Promote) " + id + "[: ].*")
                        && comparison.ours().finalState().stream()
                                .anyMatch(line -> line.matches(id + " .*(Started|Promoted) .*maintenance.*")));
        return second ? without(cib, "maintenance") : cib;
    }

    private static Element withoutInterleaving(PlanComparison comparison) {
        Element cib = comparison.cib();
        return all(cib, "rsc_colocation").anyMatch(c -> is(c, "score", "-INFINITY")) ? without(cib, "interleave") : cib;
    }

    private static Element withoutNesting(PlanComparison comparison) {
        Element cib = comparison.cib();
        boolean nested = all(cib, "bundle")
                .anyMatch(
                        b -> theirs(comparison, "(Start|Move|Recover|Promote) .* " + quoted(b, "id") + "-\\d+ \\).*"));
        return remove(
                cib,
                t -> nested && t.name().equals("rsc_location") && !t.children().isEmpty());
    }

    private static Element withoutLocationsInsideClones(PlanComparison comparison) {
        List<String> inside = all(comparison.cib(), "clone")
                .flatMap(clone -> Stream.concat(all(clone, "primitive"), all(clone, "group")))
                .map(Element::id)
                .toList();
        return remove(comparison.cib(), t -> t.name().equals("rsc_location") && inside.contains(get(t, "rsc")));
    }

    private static Element withoutOptionalDuplicates(PlanComparison comparison) {
        Element cib = comparison.cib();
        List<Element> mandatory = all(cib, "rsc_order").filter(o -> !weak(o)).toList();
        return remove(
                cib,
                t -> weak(t)
                        && mandatory.stream()
                                .anyMatch(m -> ordered(m)
                                                .filter(ordered(t).toList()::contains)
                                                .count()
                                        > 1));
    }

    private static boolean weak(Element order) {
        return is(order, "kind", "Optional") || is(order, "symmetrical", "false");
    }

    private static Stream<String> ordered(Element order) {
        return order.children().isEmpty()
                ? Stream.of(get(order, "first"), get(order, "then"))
                : all(order, "resource_ref").map(Element::id);
    }

    private static Element withoutAnyOfGroups(PlanComparison comparison) {
        Element cib = comparison.cib();
        List<String> groups = all(cib, "group").map(Element::id).toList();
        return remove(
                cib,
                t -> t.name().equals("rsc_order")
                        && all(t, "resource_set")
                                .anyMatch(set -> ordered(set).anyMatch(groups::contains)
                                        && ours(comparison, ".* one-or-more:" + quoted(set, "id") + ".*")));
    }

    private static Element withoutGroupMigration(PlanComparison comparison) {
        boolean refused = all(comparison.cib(), "group")
                .flatMap(g -> all(g, "primitive").limit(1))
                .anyMatch(p -> ours(comparison, "Move " + quoted(p, "id") + " .* unmigrateable .*"));
        return refused ? without(comparison.cib(), "allow-migrate") : comparison.cib();
    }

    private static Element withoutMigrationWithGroup(PlanComparison comparison) {
        boolean refused = all(comparison.cib(), "group")
                .map(group -> quoted(group, "id"))
                .anyMatch(id -> theirs(comparison, "Move .* due to un(migrateable|runnable) " + id + " stop"));
        return refused && ours(comparison, "Migrate .*")
                ? without(comparison.cib(), "allow-migrate")
                : comparison.cib();
    }

    private static Element withOptionalStopOrders(PlanComparison comparison) {
        boolean restarts = comparison.differences(Level.ACTIONS).stream()
                .allMatch(line -> line.matches("\\w+: (Restart|Move|Migrate) .*"));
        return change(
                comparison.cib(),
                t -> restarts && t.name().equals("rsc_order") && is(t, "first-action", "stop") && !weak(t),
                order -> order.with("kind", "Optional"));
    }

    /** Whether only Systole's summary has such a line. */
    private static boolean ours(PlanComparison comparison, String pattern) {
        return comparison.onlySystole(Level.REASONS).stream().anyMatch(line -> line.matches(pattern));
    }

    /** Whether only Pacemaker's summary has such a line. */
    private static boolean theirs(PlanComparison comparison, String pattern) {
        return comparison.onlyPacemaker(Level.REASONS).stream().anyMatch(line -> line.matches(pattern));
    }

    private static boolean has(Element cib, String setting) {
        return all(cib, "nvpair").anyMatch(pair -> is(pair, "name", setting));
    }

    private static Element without(Element cib, String... settings) {
        return remove(cib, t -> t.name().equals("nvpair") && Set.of(settings).contains(get(t, "name")));
    }

    private static Element remove(Element parent, Predicate<Element> unwanted) {
        return parent.mapChildren(child -> unwanted.test(child) ? null : remove(child, unwanted));
    }

    private static Element change(Element parent, Predicate<Element> selected, UnaryOperator<Element> edit) {
        return parent.mapChildren(child -> selected.test(child) ? edit.apply(child) : change(child, selected, edit));
    }

    private static Stream<Element> all(Element parent, String name) {
        return parent.descendants().filter(element -> element.name().equals(name));
    }

    private static String get(Element element, String attribute) {
        return element.attribute(attribute, "");
    }

    private static boolean is(Element element, String attribute, String value) {
        return get(element, attribute).equals(value);
    }

    private static String quoted(Element element, String attribute) {
        return Pattern.quote(get(element, attribute));
    }
}
