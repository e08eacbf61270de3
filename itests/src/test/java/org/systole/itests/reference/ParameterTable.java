package org.systole.itests.reference;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Parameter;

/**
 * The parameters of an agent, a fencing driver or a notifier. The API has no fields for aliases, computed defaults and
 * ignored parameters, so they are taken from the wording of the descriptions.
 */
final class ParameterTable {
    private static final Pattern ALIAS = Pattern.compile("(?:older name|alias) of (\\w+)");
    private static final Pattern DEFAULT = Pattern.compile("(.*); (?:by default (.*)|(required))");
    private static final String NO_EFFECT = "has no effect";

    private ParameterTable() {}

    static String of(List<Parameter> parameters) {
        StringBuilder table = new StringBuilder(Markdown.header("Parameter", "Default", "Meaning"));
        List<Parameter> ignored = parameters.stream()
                .filter(parameter -> parameter.description().contains(NO_EFFECT))
                .toList();
        parameters.stream()
                .filter(parameter -> !ignored.contains(parameter))
                .filter(parameter -> parameters.stream().noneMatch(other -> isAlias(parameter, other)))
                .forEach(parameter -> table.append(row(parameter, parameters)));
        if (!ignored.isEmpty()) {
            String names = Markdown.codes(ignored.stream().map(Parameter::name));
            table.append(Markdown.row("Others", "", "Accepted without effect: " + names + "."));
        }
        return table.toString();
    }

    private static String row(Parameter parameter, List<Parameter> all) {
        Stream<Parameter> aliases = all.stream().filter(other -> isAlias(other, parameter));
        String names =
                Markdown.codes(Stream.concat(Stream.of(parameter), aliases).map(Parameter::name));
        String meaning = parameter.description().replaceFirst(" \\(alias(es)?: .*?\\)", "");
        String byDefault = parameter.required() ? "required" : "";
        Matcher described = DEFAULT.matcher(meaning);
        if (!parameter.defaultValue().isEmpty()) {
            byDefault = Markdown.code(parameter.defaultValue());
        } else if (described.matches()) {
            meaning = described.group(1);
            byDefault = described.group(2) == null ? described.group(3) : valueOrPhrase(described.group(2));
        }
        return Markdown.row(names, byDefault, Markdown.sentence(meaning));
    }

    private static String valueOrPhrase(String text) {
        return text.contains(" ") ? Markdown.text(text) : Markdown.code(text);
    }

    private static boolean isAlias(Parameter candidate, Parameter of) {
        Matcher alias = ALIAS.matcher(candidate.description());
        return alias.matches() && alias.group(1).equals(of.name());
    }
}
