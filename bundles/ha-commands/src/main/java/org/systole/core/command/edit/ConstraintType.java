package org.systole.core.command.edit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.UsageError;

/** {@code systole constraint}. The verifier checks the resources, and the names and values of options. */
final class ConstraintType implements ObjectType {
    static final List<String> KINDS = List.of("location", "colocation", "order");

    private static final String SETS = "\n| (set RESOURCE... [OPTION=VALUE...])... [setoptions OPTION=VALUE...]";
    private static final String SCORE = "[+-]?(INFINITY|\\d+)";

    @Override
    public String noun() {
        return "constraint";
    }

    @Override
    public List<Element> objects(Draft draft) {
        return draft.section("constraints").children();
    }

    @Override
    public List<Subcommand> subcommands() {
        return List.of(
                new Subcommand(
                        "location RESOURCE prefers|avoids NODE[=SCORE]... [resource-discovery=MODE]\n| RESOURCE rule [score=SCORE] [role=ROLE] EXPRESSION",
                        "choose its nodes",
                        ConstraintType::location),
                new Subcommand(
                        "colocation [ROLE] RESOURCE with [ROLE] RESOURCE [SCORE] [OPTION=VALUE...]" + SETS,
                        "keep two resources together or apart",
                        ConstraintType::colocation),
                new Subcommand(
                        "order [ACTION] RESOURCE then [ACTION] RESOURCE [OPTION=VALUE...]" + SETS,
                        "order two actions",
                        ConstraintType::order),
                new Subcommand(
                        "ticket TICKET RESOURCE [loss-policy=POLICY] [OPTION=VALUE...]",
                        "run it only at the site that holds a ticket",
                        ConstraintType::ticket),
                new Subcommand(
                        "create location|colocation|order ...", "the same as the first three", ConstraintType::create),
                new Subcommand("update NAME OPTION=VALUE...", "change one", this::update),
                new Subcommand(
                        "delete NAME", "delete one", (draft, arguments) -> draft.delete(next(draft, arguments))));
    }

    private static void create(Draft draft, Arguments arguments) throws Refusal, UsageError {
        String kind = arguments.next("the kind of constraint");
        switch (kind) {
            case "location" -> location(draft, arguments);
            case "colocation" -> colocation(draft, arguments);
            case "order" -> order(draft, arguments);
            default ->
                throw new UsageError("unknown kind of constraint '" + kind + "'." + DidYouMean.hint(kind, KINDS));
        }
    }

    private void update(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element constraint = next(draft, arguments);
        draft.replace(
                constraint, List.of(NameValueSets.writeAttributes(constraint, options(constraint.name(), arguments))));
    }

    private static Map<String, String> options(String elementName, Arguments arguments) throws Refusal, UsageError {
        Map<String, String> options = arguments.assignments();
        if (elementName.equals("rsc_colocation") && "".equals(options.get("score"))) {
            throw Refusal.of(
                    ExitCode.USAGE,
                    "",
                    "score",
                    "a colocation needs a score to have an effect; specify a number or INFINITY");
        }
        return options;
    }

    private static void location(Draft draft, Arguments arguments) throws Refusal, UsageError {
        String resource = arguments.next("the resource");
        if (arguments.accept("rule")) {
            rule(draft, resource, arguments);
            return;
        }
        boolean avoids = arguments.accept("avoids");
        if (!avoids && !arguments.accept("prefers")) {
            throw new UsageError("the keyword 'prefers' or 'avoids' is missing");
        }
        List<String> entries = new ArrayList<>();
        do {
            entries.add(arguments.nextText("the node"));
        } while (arguments.peek().isPresent());
        Element location = Element.of("rsc_location", "rsc", resource);
        if (entries.size() > 1 && entries.get(entries.size() - 1).startsWith("resource-discovery=")) {
            location = location.with(
                    "resource-discovery", entries.remove(entries.size() - 1).split("=", 2)[1]);
        }
        for (String entry : entries) {
            String[] parts = entry.split("=", 2);
            String node = parts[0];
            String score = parts.length == 1 ? "INFINITY" : parts[1];
            if (!score.matches(SCORE)) {
                throw Refusal.of(
                        ExitCode.USAGE, "", "score", "the score for " + node + " must be a whole number or INFINITY");
            }
            String signed = (avoids == score.startsWith("-") ? "" : "-") + score.replaceFirst("^[+-]", "");
            add(draft, location.with("node", node).with("score", signed), "location-" + resource + "-" + node);
        }
    }

    private static void rule(Draft draft, String resource, Arguments arguments) throws Refusal, UsageError {
        Element location = Element.of("rsc_location", "rsc", resource);
        Map<String, String> options = new LinkedHashMap<>();
        while (arguments.peek().orElse("").matches("[a-z][a-z-]*=.*")) {
            String[] pair = arguments.nextText("an option").split("=", 2);
            switch (pair[0]) {
                case "constraint-id" -> location = location.with("id", pair[1]);
                case "resource-discovery" -> location = location.with(pair[0], pair[1]);
                case "role" -> options.put(pair[0], OperationEditor.role(pair[1]));
                default -> options.put(pair[0], pair[1]);
            }
        }
        options.putIfAbsent("score", options.containsKey("score-attribute") ? "" : "INFINITY");
        add(
                draft,
                location.and(NameValueSets.writeAttributes(RuleParser.parse(arguments), options)),
                "location-" + resource);
    }

    /** Returns whether the arguments are resource sets. A resource may be called "set" too. */
    private static boolean sets(Draft draft, Element empty, Arguments arguments) throws Refusal, UsageError {
        Element constraint = empty;
        while (arguments.hasSecondName("with", "then") && arguments.accept("set")) {
            Element set = Element.of("resource_set");
            while (arguments.hasName("set", "setoptions")) {
                set = set.and(Element.of("resource_ref", "id", arguments.next("a resource")));
            }
            constraint = constraint.and(NameValueSets.writeAttributes(set, arguments.assignments()));
        }
        if (constraint.children().isEmpty()) {
            return false;
        }
        arguments.accept("setoptions");
        add(
                draft,
                NameValueSets.writeAttributes(constraint, options(empty.name(), arguments)),
                empty.name().replace("rsc_", "") + "-set");
        return true;
    }

    private static void colocation(Draft draft, Arguments arguments) throws Refusal, UsageError {
        if (sets(draft, Element.of("rsc_colocation", "score", "INFINITY"), arguments)) {
            return;
        }
        if (arguments.hasSecondName("with")) {
            arguments.accept("add");
        } // as pcs writes it
        Map<String, String> values = new LinkedHashMap<>();
        readRole(arguments, "rsc-role", values);
        values.put("rsc", arguments.next("the dependent resource"));
        arguments.expect("with");
        readRole(arguments, "with-rsc-role", values);
        values.put("with-rsc", arguments.next("the resource after 'with'"));
        String score = arguments.hasName() ? arguments.next("the score") : "INFINITY";
        if (!score.matches(SCORE)) {
            throw Refusal.of(
                    ExitCode.USAGE, "", "score", "the score '" + score + "' is not a whole number or INFINITY");
        }
        values.put("score", score);
        values.putAll(options("rsc_colocation", arguments));
        add(
                draft,
                NameValueSets.writeAttributes(Element.of("rsc_colocation"), values),
                "colocation-" + values.get("rsc") + "-" + values.get("with-rsc"));
    }

    private static void readRole(Arguments arguments, String attribute, Map<String, String> values) throws UsageError {
        if (arguments.hasSecondName("with")
                && arguments.peek().orElse("").matches("(?i)started|stopped|(un)?promoted|master|slave")) {
            values.put(attribute, OperationEditor.role(arguments.next("the role")));
        }
    }

    private static void order(Draft draft, Arguments arguments) throws Refusal, UsageError {
        if (sets(draft, Element.of("rsc_order"), arguments)) {
            return;
        }
        Map<String, String> values = new LinkedHashMap<>();
        readStep(arguments, "first", values);
        arguments.expect("then");
        readStep(arguments, "then", values);
        values.putAll(arguments.assignments());
        add(
                draft,
                NameValueSets.writeAttributes(Element.of("rsc_order"), values),
                "order-" + values.get("first") + "-" + values.get("then"));
    }

    private static void ticket(Draft draft, Arguments arguments) throws Refusal, UsageError {
        String ticket = arguments.next("the ticket");
        String resource = arguments.next("the resource");
        add(
                draft,
                NameValueSets.writeAttributes(
                        Element.of("rsc_ticket", "rsc", resource, "ticket", ticket), arguments.assignments()),
                "ticket-" + ticket + "-" + resource);
    }

    /** The action is always written, because an absent {@code then-action} would mean the first action. */
    private static void readStep(Arguments arguments, String attribute, Map<String, String> values) throws UsageError {
        boolean hasAction =
                arguments.hasSecondName("then") && arguments.peek().orElse("").matches("start|stop|promote|demote");
        values.put(attribute + "-action", hasAction ? arguments.next("the action") : "start");
        values.put(attribute, arguments.next("a resource"));
    }

    /** The scores of duplicate constraints would add up, so a repeated command is refused. */
    private static void add(Draft draft, Element constraint, String defaultId) throws Refusal {
        for (Element existing : draft.section("constraints").children()) {
            if (existing.attribute("rsc", "").equals(constraint.attribute("rsc", ""))
                    && !existing.id().startsWith("cli-")
                    && meaning(existing).equals(meaning(constraint))) {
                throw new Refusal(
                        ExitCode.EXISTS,
                        "This constraint already exists; change it with systole constraint update " + existing.id()
                                + ".");
            }
        }
        draft.append(
                "constraints",
                withIds(
                        draft,
                        constraint.id().isEmpty() ? constraint : constraint.with("id", draft.claimId(constraint.id())),
                        defaultId));
    }

    private static Element meaning(Element part) {
        return part.name().equals("resource_ref")
                ? part
                : part.without("id").without("score").mapChildren(ConstraintType::meaning);
    }

    private static Element withIds(Draft draft, Element part, String defaultId) {
        String id = part.id().isEmpty() ? draft.generateId(defaultId) : part.id();
        return part.with("id", id).mapChildren(child -> withIds(draft, child, id + "-" + child.name()));
    }
}
