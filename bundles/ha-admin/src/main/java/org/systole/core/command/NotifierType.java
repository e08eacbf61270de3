package org.systole.core.command;

import java.util.List;
import java.util.Map;
import org.systole.api.agent.ResourceAgent.Parameter;

/**
 * What a notifier declares.
 *
 * @param choices for each parameter, its values; none if they cannot be listed
 */
public record NotifierType(String name, List<Parameter> parameters, Map<String, List<String>> choices) {
    public NotifierType {
        parameters = List.copyOf(parameters);
        choices = Map.copyOf(choices);
    }
}
