package org.systole.core.command.edit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.regex.Pattern;
import org.systole.cib.Element;
import org.systole.core.command.words.UsageError;

/** Reads the expression of a location rule, such as {@code not_defined pingd or pingd lt 1}. */
final class RuleParser {
    private static final int MAX_DEPTH = 10;

    private final Deque<String> tokens = new ArrayDeque<>();

    private RuleParser() {}

    /** Consumes all remaining arguments; a single one may hold the whole expression. The elements have no ids. */
    static Element parse(Arguments arguments) throws UsageError {
        RuleParser parser = new RuleParser();
        do {
            parser.tokens.add(arguments.nextText("the expression"));
        } while (arguments.peek().isPresent());
        if (parser.tokens.size() == 1) {
            Pattern.compile("\"([^\"]*)\"|[()]|[^\\s()]+")
                    .matcher(parser.tokens.remove())
                    .results()
                    .forEach(token -> parser.tokens.add(Objects.requireNonNullElse(token.group(1), token.group())));
        }
        Element rule = parser.rule(0);
        if (!parser.tokens.isEmpty()) {
            throw new UsageError(
                    "'" + parser.tokens.peek()
                            + "' is unexpected in the rule; join conditions with 'and' or 'or', and use parentheses to mix them");
        }
        return rule;
    }

    private Element rule(int depth) throws UsageError {
        if (depth > MAX_DEPTH) {
            throw new UsageError("a rule has at most " + MAX_DEPTH + " levels of parentheses");
        }
        Element rule = Element.of("rule").and(condition(depth));
        while (nextIs(rule.attribute("boolean-op", "and|or"))) {
            rule = rule.with("boolean-op", tokens.remove()).and(condition(depth));
        }
        return rule;
    }

    private Element condition(int depth) throws UsageError {
        String first = next("[^)]+", "a condition");
        return switch (first) {
            case "(" -> {
                Element inner = rule(depth + 1).with("score", "0");
                next("[)]", "a closing parenthesis");
                yield inner;
            }
            case "defined", "not_defined" ->
                Element.of("expression", "operation", first, "attribute", next(".+", "an attribute"));
            case "date" -> date();
            case "date-spec" -> dateSpec();
            default -> comparison(first);
        };
    }

    private Element comparison(String attribute) throws UsageError {
        Element expression = Element.of(
                "expression",
                "attribute",
                attribute,
                "operation",
                next("lt|gt|lte|gte|eq|ne", "lt, gt, lte, gte, eq or ne after " + attribute));
        if (nextIs("string|integer|number|version") && tokens.size() > 1) {
            expression = expression.with("type", tokens.remove());
        }
        return expression.with("value", next(".*", "a value for " + attribute));
    }

    private Element date() throws UsageError {
        String operation = next("gt|lt|in_range", "gt, lt or in_range after date");
        Element date = Element.of(
                "date_expression",
                "operation",
                operation,
                operation.equals("lt") ? "end" : "start",
                next("\\d.*", "a date"));
        if (!operation.equals("in_range")) {
            return date;
        }
        next("to", "'to'");
        return date.with("end", next("\\d.*", "a date"));
    }

    private Element dateSpec() throws UsageError {
        Element spec = Element.of("date_spec");
        do {
            String[] parts = next("[a-z]+=.+", "a range such as hours=9-16").split("=", 2);
            spec = spec.with(parts[0], parts[1]);
        } while (nextIs("[a-z]+=.+"));
        return Element.of("date_expression", "operation", "date_spec").and(spec);
    }

    private boolean nextIs(String pattern) {
        return !tokens.isEmpty() && tokens.peek().matches(pattern);
    }

    private String next(String pattern, String description) throws UsageError {
        if (!nextIs(pattern)) {
            throw new UsageError("the rule lacks " + description);
        }
        return tokens.remove();
    }
}
