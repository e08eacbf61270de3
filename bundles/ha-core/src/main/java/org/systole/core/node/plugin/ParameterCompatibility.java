package org.systole.core.node.plugin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent;

/** Compares what two versions of an agent or a notifier declare with the parameters that are in use. */
final class ParameterCompatibility {
    private ParameterCompatibility() {}

    /** What was already wrong for the old version does not count. */
    static Optional<String> refusal(
            List<ResourceAgent.Parameter> before, List<ResourceAgent.Parameter> after, Map<String, String> given) {
        return missing(after, given)
                .filter(name -> missing(before, given).noneMatch(name::equals))
                .findFirst()
                .map(name -> "it requires the parameter " + name + ", which is not set")
                .or(() -> before.stream()
                        .map(ResourceAgent.Parameter::name)
                        .filter(given::containsKey)
                        .filter(name -> after.stream()
                                .noneMatch(parameter -> parameter.name().equals(name)))
                        .findFirst()
                        .map(name -> "it does not know the parameter " + name));
    }

    private static Stream<String> missing(List<ResourceAgent.Parameter> declared, Map<String, String> given) {
        return declared.stream()
                .filter(parameter -> parameter.required()
                        && given.getOrDefault(parameter.name(), parameter.defaultValue())
                                .isBlank())
                .map(ResourceAgent.Parameter::name);
    }
}
