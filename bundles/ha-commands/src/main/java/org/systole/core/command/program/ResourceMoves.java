package org.systole.core.command.program;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.view.Validity;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.state.DrillConstraint;

/** Moves by location constraints whose ids say where they come from, so that they can be found and removed. */
final class ResourceMoves {
    static final String PREFER = "cli-prefer-";
    static final String BAN = "cli-ban-";
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'").withZone(ZoneOffset.UTC);

    private ResourceMoves() {}

    static ExitCode move(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        String id = words.need("resource");
        ResourceTree tree = new ResourceTree(session.cib());
        tree.need(id);
        Optional<String> to = CrmResource.node(session);
        if (to.isEmpty()) {
            return ban(session);
        }
        String node = tree.node(to.get()).attribute("uname", to.get());
        List<String> now = nodesInRole(session, id);
        if (now.equals(List.of(node)) && !words.has("force")) {
            throw new Refusal(ExitCode.EXISTS, "'" + id + "' is already on " + node + "; use --force to pin it there.");
        }
        allow(session, id, node);
        Element constraint = location(PREFER + id, id, node, "INFINITY", session);
        ExitCode code = put(session, constraint);
        notice(session, "It prefers " + node + " with score INFINITY" + until(words, id));
        if (session.program().equals("crm_resource") && words.has("force") && now.size() == 1 && !now.contains(node)) {
            return ban(session, id, now.get(0));
        }
        return code;
    }

    /** Ends what an earlier call keeps the resource off the node with: it would not move there otherwise. */
    static void allow(Session session, String id, String node) throws Refusal {
        String ban = BAN + id + "-on-" + node;
        if (!session.words().has("dry-run")
                && leftBy(session.cib(), id, Optional.of(node)).contains(ban)) {
            session.change(Operation.DELETE, Element.of("rsc_location", "id", ban));
        }
    }

    static ExitCode ban(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        String id = words.need("resource");
        ResourceTree tree = new ResourceTree(session.cib());
        tree.need(id);
        Optional<String> given = CrmResource.node(session);
        String node;
        if (given.isPresent()) {
            node = tree.node(given.get()).attribute("uname", given.get());
        } else {
            List<String> now = nodesInRole(session, id);
            if (now.size() != 1) {
                throw new Refusal(
                        ExitCode.USAGE,
                        "'" + id + "' runs on " + (now.isEmpty() ? "no node" : String.join(" and ", now))
                                + "; specify the node to leave with -N.");
            }
            node = now.get(0);
        }
        return ban(session, id, node);
    }

    private static ExitCode ban(Session session, String id, String node) throws Refusal, UsageError {
        Element constraint = location(BAN + id + "-on-" + node, id, node, "-INFINITY", session);
        ExitCode code = put(session, constraint);
        notice(session, "It cannot run on " + node + ", even if that is the last node," + until(session.words(), id));
        return code;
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

    private static String until(Parsed words, String id) {
        return words.value("lifetime")
                .map(l -> " for " + l + ", or until: systole resource clear " + id)
                .orElse(" until the constraint is removed: systole resource clear " + id);
    }

    private static void notice(Session session, String text) {
        if (!session.words().has("dry-run") && !session.words().has("quiet")) {
            session.remark(text);
        }
    }

    /** With {@code --promoted}, only the nodes of the promoted instances. */
    private static List<String> nodesInRole(Session session, String id) throws Refusal {
        return session.words().has("promoted") || session.words().has("master")
                ? ResourceQueries.instances(session, id).stream()
                        .flatMap(i -> i.places().stream())
                        .filter(p -> p.role().equals("Promoted"))
                        .map(p -> p.node())
                        .distinct()
                        .toList()
                : runningOn(session, id);
    }

    /** The nodes the resource is active on. */
    static List<String> runningOn(Session session, String id) throws Refusal {
        return ResourceQueries.instances(session, id).stream()
                .flatMap(i -> i.places().stream())
                .map(p -> p.node())
                .distinct()
                .sorted()
                .toList();
    }

    private static Element location(String constraint, String id, String node, String score, Session session)
            throws UsageError {
        Parsed words = session.words();
        Element location = Element.of("rsc_location", "id", constraint, "rsc", id);
        if (words.has("promoted") || words.has("master")) {
            location = location.with("role", "Promoted");
        }
        Optional<String> lifetime = words.value("lifetime");
        if (lifetime.isEmpty()) {
            location = location.with("role", location.attribute("role", "Started"));
            return location.with("node", node).with("score", score);
        }
        Instant end = end(session.clock().instant(), lifetime.get());
        return location.and(Element.of("rule", "id", constraint + "-rule", "score", score, "boolean-op", "and")
                .and(Element.of("expression", "id", constraint + "-node", "attribute", "#uname")
                        .with("operation", "eq")
                        .with("value", node)
                        .with("type", "string"))
                .and(Element.of("date_expression", "id", constraint + "-end", "operation", "lt")
                        .with("end", STAMP.format(end))));
    }

    /** ISO 8601, such as {@code PT30M} or {@code P1D}; a bare {@code 30M} means minutes. */
    private static Instant end(Instant now, String lifetime) throws UsageError {
        String text = lifetime.startsWith("P") ? lifetime : "PT" + lifetime;
        try {
            int time = text.indexOf('T');
            boolean calendar = time < 0;
            return calendar
                    ? now.atZone(ZoneOffset.UTC).plus(Period.parse(text)).toInstant()
                    : now.plus(Duration.parse(text));
        } catch (DateTimeException e) {
            throw new UsageError(
                    "--lifetime '" + lifetime + "' is not an ISO 8601 duration such as PT30M, PT2H or P1D");
        }
    }

    static ExitCode clear(Session session) throws Refusal, UsageError {
        boolean expired = session.words().has("expired");
        Optional<String> id = session.words().value("resource");
        if (id.isEmpty() && !expired) {
            session.words().need("resource");
        }
        if (id.isPresent()) {
            new ResourceTree(session.cib()).need(id.get());
        }
        Optional<String> node = CrmResource.node(session);
        Instant now = session.clock().instant();
        Stream<Element> forced = left(session.cib(), id, Optional.empty())
                .filter(c -> session.words().has("force") && c.id().startsWith(PREFER));
        List<String> ids = Stream.concat(left(session.cib(), id, node), forced)
                .distinct()
                .filter(c -> !expired || Validity.hasEnded(c, now))
                .map(Element::id)
                .toList();
        if (node.isPresent() && left(session.cib(), id, node).findAny().isEmpty()) {
            new ResourceTree(session.cib()).node(node.get());
        }
        if (ids.isEmpty()) {
            return session.unchanged("No " + (expired ? "expired " : "") + "constraint from --move or --ban refers to "
                    + id.orElse("a resource") + node.map(n -> " and " + n).orElse("") + "; nothing to do.");
        }
        String xpath = "/cib/configuration/constraints/rsc_location["
                + String.join(" or ", ids.stream().map(i -> "@id='" + i + "'").toList()) + "]";
        return session.change(Operation.DELETE_ALL, xpath, Optional.empty());
    }

    /** Ids of the constraints that a move or ban of the resource left behind. */
    static List<String> leftBy(Element cib, String id, Optional<String> node) {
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
