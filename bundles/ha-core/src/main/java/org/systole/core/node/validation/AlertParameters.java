package org.systole.core.node.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.cib.view.Alert;
import org.systole.support.Nearest;

/** Checks the parameters of alerts against those that their notifiers declare. Both results may be modified. */
final class AlertParameters {
    private AlertParameters() {}

    static List<String> missing(List<Alert> alerts, Function<String, List<Parameter>> notifiers) {
        List<String> missing = new ArrayList<>();
        for (Alert alert : alerts) {
            notifiers.apply(alert.notifierType()).stream()
                    .filter(parameter -> parameter.required()
                            && alert.recipients().stream()
                                    .anyMatch(recipient -> recipient
                                            .parameters()
                                            .getOrDefault(parameter.name(), parameter.defaultValue())
                                            .isBlank()))
                    .forEach(parameter -> missing.add("Alert " + alert.id() + " lacks the required parameter "
                            + parameter.name() + " (" + parameter.description() + ")"));
        }
        return missing;
    }

    /** Other undeclared names are accepted, because a notifier may pass them on to a program. */
    static List<String> misspelled(List<Alert> alerts, Function<String, List<Parameter>> notifiers) {
        List<String> misspelled = new ArrayList<>();
        for (Alert alert : alerts) {
            List<String> declared = notifiers.apply(alert.notifierType()).stream()
                    .map(Parameter::name)
                    .toList();
            alert.recipients().stream()
                    .flatMap(recipient -> recipient.parameters().keySet().stream())
                    .distinct()
                    .filter(name -> !declared.contains(name))
                    .forEach(name -> Nearest.to(name, declared)
                            .ifPresent(similar -> misspelled.add("Alert " + alert.id() + " has the unknown parameter "
                                    + name + "; did you mean '" + similar + "'?")));
        }
        return misspelled;
    }
}
