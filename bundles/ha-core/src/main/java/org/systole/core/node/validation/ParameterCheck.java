package org.systole.core.node.validation;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.support.SkippedValidation;

/** What nodes are asked about parameters that are to be changed, what they answer, and how both travel. */
public final class ParameterCheck {
    private static final Pattern NAMED_PARAMETER =
            Pattern.compile("(?<=^|[Pp]arameter )[\\w-]++|(?<![\\w-])[\\w-]++(?==)");

    private ParameterCheck() {}

    /**
     * Whether an agent takes a resource's parameters.
     *
     * @param agent {@code class:provider:type}
     * @param is the parameters as they are to be
     * @param was the parameters as they are, of the same agent; empty for a new resource
     * @param active whether the cluster runs the resource and would restart it with the new parameters, or the
     *     change replaces a secret, whose previous value no rollback restores
     * @param released the directories that the change frees on the node, one on each line
     * @param meta the meta attributes that the cluster will pass to the agent, such as those of its clone
     */
    record Question(
            ResourceId resource,
            String agent,
            SortedMap<String, String> is,
            SortedMap<String, String> was,
            boolean active,
            String released,
            SortedMap<String, String> meta) {
        Question with(SortedMap<String, String> next, SortedMap<String, String> previous) {
            return new Question(resource, agent, next, previous, active, released, meta);
        }

        Question {
            is = Collections.unmodifiableSortedMap(new TreeMap<>(is));
            was = Collections.unmodifiableSortedMap(new TreeMap<>(was));
            meta = Collections.unmodifiableSortedMap(new TreeMap<>(meta));
        }
    }

    /**
     * What an agent had to say.
     *
     * @param byProgram whether a program on disk said it, and not a plug-in that does the work itself
     * @param old whether it says the very same of the parameters as they were
     */
    public record Finding(ResourceId resource, boolean byProgram, boolean old, int rc, String text) {
        /** In place of an exit code: a refusal that {@code --force} does not override. */
        static final int FORBIDDEN = -1;

        /** Whether the value can never be right, and is new: only a native agent is believed that. */
        boolean refuses() {
            return rc == FORBIDDEN || (rc == Status.INVALID_PARAMETER.code() && !byProgram && !old);
        }

        /** The first of these that the text names as agents do: first, after "parameter", or before "=". Or "". */
        String parameterAmong(Set<String> names) {
            return NAMED_PARAMETER
                    .matcher(text)
                    .results()
                    .map(MatchResult::group)
                    .filter(names::contains)
                    .findFirst()
                    .orElse("");
        }

        /** Whether there is nothing to say: all is well, or the agent has no validation. */
        boolean silent() {
            return accepts(rc) && !SkippedValidation.is(rc, text);
        }
    }

    /** Whether an exit code of {@code validate-all} reports no fault. */
    static boolean accepts(int rc) {
        return List.of(Status.OK.code(), Status.UNIMPLEMENTED.code(), Status.NOT_RUNNING.code())
                .contains(rc);
    }

    /** Several questions, and how long the answers are waited for. */
    public record Sheet(List<Question> questions, Duration limit) {
        public Sheet {
            questions = List.copyOf(questions);
        }
    }

    static byte[] encode(Sheet sheet) {
        Element all = Element.of("check", "limit", String.valueOf(sheet.limit().toMillis()));
        for (Question q : sheet.questions()) {
            Element one = Element.of("resource", "id", q.resource().value(), "agent", q.agent())
                    .with("active", String.valueOf(q.active()))
                    .with("released", q.released());
            for (Map.Entry<String, String> p : q.is().entrySet()) {
                one = one.and(Element.of("is", "name", p.getKey(), "value", p.getValue()));
            }
            for (Map.Entry<String, String> p : q.was().entrySet()) {
                one = one.and(Element.of("was", "name", p.getKey(), "value", p.getValue()));
            }
            for (Map.Entry<String, String> p : q.meta().entrySet()) {
                one = one.and(Element.of("meta", "name", p.getKey(), "value", p.getValue()));
            }
            all = all.and(one);
        }
        return bytes(all);
    }

    public static Sheet sheet(byte[] bytes) {
        Element all = parse(bytes);
        return new Sheet(
                all.children("resource")
                        .map(one -> new Question(
                                new ResourceId(one.id()),
                                one.attribute("agent", ""),
                                parameters(one, "is"),
                                parameters(one, "was"),
                                Boolean.parseBoolean(one.attribute("active", "")),
                                one.attribute("released", ""),
                                parameters(one, "meta")))
                        .toList(),
                Duration.ofMillis(Long.parseLong(all.attribute("limit", "1"))));
    }

    private static SortedMap<String, String> parameters(Element resource, String which) {
        TreeMap<String, String> parameters = new TreeMap<>();
        resource.children(which).forEach(p -> parameters.put(p.attribute("name", ""), p.attribute("value", "")));
        return parameters;
    }

    public static byte[] encode(List<Finding> findings) {
        Element all = Element.of("found");
        for (Finding f : findings) {
            all = all.and(Element.of("finding", "resource", f.resource().value(), "rc", String.valueOf(f.rc()))
                    .with("by-program", String.valueOf(f.byProgram()))
                    .with("old", String.valueOf(f.old()))
                    .with("text", f.text().replaceAll("\\p{Cntrl}", " ")));
        }
        return bytes(all);
    }

    static List<Finding> findings(byte[] bytes) {
        return parse(bytes)
                .children("finding")
                .map(f -> new Finding(
                        new ResourceId(f.attribute("resource", "")),
                        Boolean.parseBoolean(f.attribute("by-program", "true")),
                        Boolean.parseBoolean(f.attribute("old", "false")),
                        Integer.parseInt(f.attribute("rc", "0")),
                        f.attribute("text", "")))
                .toList();
    }

    static byte[] bytes(Element element) {
        return Xml.compact(element).getBytes(StandardCharsets.UTF_8);
    }

    static Element parse(byte[] bytes) {
        try {
            return Xml.parse("message", new String(bytes, StandardCharsets.UTF_8));
        } catch (Xml.Malformed e) {
            throw new IllegalArgumentException("unreadable message: " + e.getMessage(), e);
        }
    }
}
