package org.systole.core.command.operation;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Place;
import org.systole.cib.view.rule.Validity;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.state.report.DrillConstraint;
import org.systole.core.state.report.MoveConstraint;

/**
 * Moves and bans a resource with location constraints. Their ids show their origin, so that they can be cleared.
 *
 * @param promoted whether a constraint applies only to the promoted role
 * @param lifetime how long a constraint applies, as an ISO 8601 duration
 */
public record ResourceMoves(Session session, String id, boolean promoted, Optional<String> lifetime) {
    private static final String PREFER = MoveConstraint.PREFIX;
    private static final String BAN = "cli-ban-";
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'").withZone(ZoneOffset.UTC);

    public static String preferenceId(String resource) {
        return PREFER + resource;
    }

    static String banId(String resource, String node) {
        return BAN + resource + "-on-" + node;
    }

    static Element constraint(String constraint, String resource, String node, String score) {
        return Element.of("rsc_location", "id", constraint, "rsc", resource, "node", node, "score", score);
    }

    /**
     * Moves the resource to a node, or away from its current one.
     *
     * @param force whether to pin it if it is already there, and to ban the node that it leaves
     */
    public ExitCode move(Optional<String> target, boolean force) throws Refusal, UsageError {
        if (target.isEmpty()) {
            return ban(target);
        }
        List<String> now = nodesInRole();
        String node = session.node(target.get()).value();
        if (now.equals(List.of(node)) && !force) {
            throw new Refusal(
                    ExitCode.EXISTS,
                    "'" + id + "' is already on " + node
                            + session.wording(
                                    "; use --force to pin it there.",
                                    "; use systole constraint location to pin it there."));
        }
        Optional<String> left = now.stream()
                .filter(old -> force && now.size() == 1 && !old.equals(node))
                .findFirst();
        List<Element> constraints = new ArrayList<>(List.of(location(preferenceId(id), node, "INFINITY")));
        if (left.isPresent()) {
            constraints.add(location(banId(id, left.get()), left.get(), "-INFINITY"));
        }
        putForMove(session, banId(id, node), constraints);
        notice("It prefers " + node + " with score INFINITY");
        left.ifPresent(this::noticeBan);
        return ExitCode.OK;
    }

    /** Adds the constraints of a move and deletes an earlier ban from its target, in one change. */
    static void putForMove(Session session, String ban, List<Element> constraints) throws Refusal {
        Element cib = session.cib();
        Element configuration = cib.childOrEmpty("configuration");
        Element existing = configuration.childOrEmpty("constraints");
        if (constraints.size() == 1 && existing.children().stream().noneMatch(c -> c.id().equals(ban))) {
            put(session, constraints.getFirst()); // unlike a patch, this cannot conflict with another move
            return;
        }
        SequencedMap<String, Element> next = new LinkedHashMap<>();
        Stream.concat(existing.children().stream(), constraints.stream()).forEach(c -> next.put(c.id(), c));
        next.remove(ban);
        Element edited = cib.replacing(configuration.replacing(existing.withChildren(List.copyOf(next.values()))));
        session.change(Operation.PATCH, ConfigurationEdit.patch(cib, edited));
    }

    /** Keeps the resource off a node; by default, off its current one. */
    public ExitCode ban(Optional<String> given) throws Refusal, UsageError {
        new ResourceTree(session.cib()).need(id);
        List<String> nodes =
                given.isPresent() ? List.of(session.node(given.get()).value()) : nodesInRole();
        if (nodes.size() != 1) {
            throw new Refusal(
                    ExitCode.USAGE,
                    "'" + id + "' runs on " + (nodes.isEmpty() ? "no node" : String.join(" and ", nodes))
                            + "; specify the node to leave"
                            + session.wording(" with -N.", ": systole resource ban " + id + " NODE"));
        }
        String node = nodes.get(0);
        put(session, location(banId(id, node), node, "-INFINITY"));
        noticeBan(node);
        return ExitCode.OK;
    }

    private void noticeBan(String node) {
        notice("It cannot run on " + node + ", even if that is the last node,");
    }

    /** Adds the constraint, or puts it in place of the one an earlier call left under the same id. */
    static ExitCode put(Session session, Element constraint) throws Refusal {
        boolean there = session.cib()
                .childOrEmpty("configuration")
                .childOrEmpty("constraints")
                .children("rsc_location")
                .anyMatch(c -> c.id().equals(constraint.id()));
        return there
                ? session.change(Operation.REPLACE, constraint)
                : session.change(Operation.CREATE, "/cib/configuration/constraints", Optional.of(constraint));
    }

    private void notice(String effect) {
        if (!session.isDryRun() && !session.isQuiet()) {
            session.remark(effect
                    + lifetime.map(time -> " for " + time + ", or until").orElse(" until the constraint is removed")
                    + ": systole resource clear " + id);
        }
    }

    private List<String> nodesInRole() throws Refusal {
        return nodes(session, id, place -> !promoted || place.role().equals("Promoted"));
    }

    /** The nodes on which the resource is active. */
    public static List<String> runningOn(Session session, String id) throws Refusal {
        return nodes(session, id, place -> true);
    }

    private static List<String> nodes(Session session, String id, Predicate<Place> which) throws Refusal {
        return instances(session, id).stream()
                .flatMap(instance -> instance.places().stream())
                .filter(which)
                .map(Place::node)
                .distinct()
                .sorted()
                .toList();
    }

    /** Instances of the resource an operator named: its members if it is a group or clone. */
    public static List<Instance> instances(Session session, String id) throws Refusal {
        Element resource = new ResourceTree(session.cib()).resource(id);
        List<String> members = ResourceTree.primitivesIn(resource);
        return session.snapshot().report().instances().stream()
                .filter(i -> i.id().equals(id) || members.contains(ResourceTree.primitiveId(i.id())))
                .toList();
    }

    private Element location(String constraint, String node, String score) throws UsageError {
        Element location = Element.of("rsc_location", "id", constraint, "rsc", id);
        if (promoted) {
            location = location.with("role", "Promoted");
        }
        if (lifetime.isEmpty()) {
            location = location.with("role", location.attribute("role", "Started"));
            return location.with("node", node).with("score", score);
        }
        Instant end = end(session.clock().instant(), lifetime.get());
        session.effect().substitute(STAMP.format(end), lifetime.get());
        return location.and(Element.of("rule", "id", constraint + "-rule", "score", score, "boolean-op", "and")
                .and(Element.of("expression", "id", constraint + "-node", "attribute", "#uname")
                        .with("operation", "eq")
                        .with("value", node)
                        .with("type", "string"))
                .and(Element.of("date_expression", "id", constraint + "-end", "operation", "lt")
                        .with("end", STAMP.format(end))));
    }

    /** ISO 8601, such as {@code PT30M} or {@code P1D}; a bare {@code 30M} means minutes. */
    private Instant end(Instant now, String lifetime) throws UsageError {
        String text = lifetime.startsWith("P") ? lifetime : "PT" + lifetime;
        try {
            int time = text.indexOf('T');
            boolean calendar = time < 0;
            return calendar
                    ? now.atZone(ZoneOffset.UTC).plus(Period.parse(text)).toInstant()
                    : now.plus(Duration.parse(text));
        } catch (DateTimeException e) {
            throw new UsageError(session.wording("--lifetime", "lifetime") + " '" + lifetime
                    + "' is not an ISO 8601 duration such as PT30M, PT2H or P1D");
        }
    }

    /**
     * Removes the constraints of moves and bans, of one resource or of all.
     *
     * @param expired whether to remove only those whose lifetime has ended
     * @param force whether to remove a preference for another node than the given one too
     */
    public static ExitCode clear(
            Session session, Optional<String> id, Optional<String> node, boolean expired, boolean force)
            throws Refusal {
        if (id.isPresent()) {
            new ResourceTree(session.cib()).need(id.get());
        }

        Instant now = session.clock().instant();
        Stream<Element> forced =
                left(session.cib(), id, Optional.empty()).filter(c -> force && c.id().startsWith(PREFER));
        List<String> ids = Stream.concat(left(session.cib(), id, node), forced)
                .distinct()
                .filter(c -> !expired || Validity.hasEnded(c, now))
                .map(Element::id)
                .toList();
        if (node.isPresent() && left(session.cib(), id, node).findAny().isEmpty()) {
            new ResourceTree(session.cib()).node(node.get());
        }
        if (ids.isEmpty()) {
            return session.unchanged("No " + (expired ? "expired " : "") + "constraint from "
                    + session.wording("--move or --ban", "a move or ban") + " refers to " + id.orElse("a resource")
                    + node.map(n -> " and " + n).orElse("") + "; nothing to do.");
        }
        String xpath = "/cib/configuration/constraints/rsc_location["
                + String.join(" or ", ids.stream().map(i -> "@id='" + i + "'").toList()) + "]";
        return session.change(Operation.DELETE_ALL, xpath, Optional.empty());
    }

    /** Ids of the constraints that a move or ban of the resource left behind. */
    public static List<String> leftBy(Element cib, String id, Optional<String> node) {
        return left(cib, Optional.of(id), node).map(Element::id).toList();
    }

    private static Stream<Element> left(Element cib, Optional<String> id, Optional<String> node) {
        return cib.childOrEmpty("configuration")
                .childOrEmpty("constraints")
                .children("rsc_location")
                .filter(c -> id.isEmpty() || c.attribute("rsc", "").equals(id.get()))
                .filter(c -> c.id().startsWith(PREFER) || c.id().startsWith(BAN) || c.id().equals(DrillConstraint.ID))
                .filter(c -> node.isEmpty()
                        || c.descendants().anyMatch(e -> e.attributes().values().contains(node.get())));
    }
}
