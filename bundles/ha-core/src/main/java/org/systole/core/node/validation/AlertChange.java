package org.systole.core.node.validation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.notify.ParameterException;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.view.Alert;
import org.systole.cib.view.rule.RuleContext;
import org.systole.core.node.validation.ChangeCheck.Verdict;
import org.systole.core.request.InvalidValue;
import org.systole.core.state.KeptSecrets;
import org.systole.support.Nearest;

/**
 * Judges the alerts that a change creates or alters, by what their notifiers declare and find. It never refuses what
 * an alert has had before.
 *
 * @param before the earlier versions of those alerts
 * @param refusesFaults false for Pacemaker's commands and for a rollback, which only warn of an invalid value
 */
record AlertChange(List<Alert> before, List<Alert> after, boolean refusesFaults) {
    static AlertChange between(List<Alert> before, List<Alert> after, CibRequest request) {
        List<Alert> changed =
                after.stream().filter(alert -> !before.contains(alert)).toList();
        List<String> ids = changed.stream().map(Alert::id).toList();
        return new AlertChange(
                before.stream().filter(alert -> ids.contains(alert.id())).toList(),
                changed,
                request.client().equals("systole") && !request.reason().startsWith(CibRequest.ROLLBACK_REASON));
    }

    /** The alerts of a configuration, each parameter with the first of these secrets that has it. */
    static List<Alert> revealed(Element configuration, long time, KeptSecrets given, KeptSecrets stored) {
        return Alert.allOf(configuration, RuleContext.at(Instant.ofEpochSecond(time))).stream()
                .map(alert -> {
                    ResourceId owner = new ResourceId(alert.id());
                    List<Alert.Recipient> recipients = alert.recipients().stream()
                            .map(r -> new Alert.Recipient(
                                    r.id(),
                                    r.value(),
                                    stored.revealed(owner, given.revealed(owner, r.parameters())),
                                    r.filter(),
                                    r.timeout(),
                                    r.timestampFormat(),
                                    r.digest()))
                            .toList();
                    return new Alert(alert.id(), alert.path(), alert.filter(), recipients);
                })
                .toList();
    }

    /** Never fails. */
    CompletableFuture<Verdict> verdict(NotifierCheck notifiers, Collection<NodeId> others) {
        return after.stream()
                .map(Alert::notifierType)
                .distinct()
                .map(type -> new AlertChange(ofType(before, type), ofType(after, type), refusesFaults)
                        .verdict(type, notifiers, others))
                .reduce(CompletableFuture.completedFuture(Verdict.NOTHING), (a, b) -> a.thenCombine(b, Verdict::and));
    }

    private static List<Alert> ofType(List<Alert> alerts, String type) {
        return alerts.stream().filter(a -> a.notifierType().equals(type)).toList();
    }

    private CompletableFuture<Verdict> verdict(String type, NotifierCheck notifiers, Collection<NodeId> others) {
        var declared = notifiers.parameters(type, others);
        var old = notifiers.faults(type, before, others);
        var found = notifiers.faults(type, after, others);
        return CompletableFuture.allOf(declared, old, found)
                .thenApply(_ -> verdict(declared.join(), old.join(), found.join()));
    }

    Verdict verdict(List<Parameter> declared, List<InvalidValue> oldFaults, List<InvalidValue> faults) {
        List<InvalidValue> missing = missing(after, declared);
        List<InvalidValue> refused = new ArrayList<>(missing);
        refused.removeAll(missing(before, declared));
        List<String> warnings = new ArrayList<>(misspelled(after, declared));
        warnings.removeAll(misspelled(before, declared));
        for (InvalidValue fault : faults.stream().distinct().toList()) {
            if (missing.stream().anyMatch(other -> isAboutSame(other, fault)) || awaitsSecret(fault)) {
                continue;
            }
            String sentence = "Alert " + fault.object() + ": " + fault.message();
            if (lacksRecipient(fault)) {
                warnings.add("Alert " + fault.object() + " sends nothing until it has a recipient.");
            } else if (refusesFaults && !oldFaults.contains(fault)) {
                refused.add(new InvalidValue(fault.object(), fault.parameter(), sentence));
            } else {
                warnings.add(sentence);
            }
        }
        return new Verdict(refused, warnings, true, false);
    }

    private static boolean isAboutSame(InvalidValue one, InvalidValue other) {
        return one.object().equals(other.object()) && one.parameter().equals(other.parameter());
    }

    /** Such a value is validated when it is stored. */
    private boolean awaitsSecret(InvalidValue fault) {
        return recipients(fault)
                .anyMatch(r -> KeptSecrets.REFERENCE.equals(r.parameters().get(fault.parameter())));
    }

    /** Recipients can be added and removed by commands of their own. */
    private boolean lacksRecipient(InvalidValue fault) {
        return fault.parameter().equals(ParameterException.RECIPIENT)
                && recipients(fault).allMatch(recipient -> recipient.id().isEmpty());
    }

    private Stream<Alert.Recipient> recipients(InvalidValue fault) {
        return after.stream().filter(alert -> alert.id().equals(fault.object())).flatMap(a -> a.recipients().stream());
    }

    private static List<InvalidValue> missing(List<Alert> alerts, List<Parameter> declared) {
        return alerts.stream()
                .flatMap(alert -> declared.stream()
                        .filter(p -> p.required()
                                && alert.recipients().stream()
                                        .anyMatch(recipient -> recipient
                                                .parameters()
                                                .getOrDefault(p.name(), p.defaultValue())
                                                .isBlank()))
                        .map(p -> new InvalidValue(
                                alert.id(),
                                p.name(),
                                "Alert " + alert.id() + " lacks the required parameter " + p.name() + " ("
                                        + p.description() + ")")))
                .toList();
    }

    /** Other undeclared names are accepted, because a notifier may pass them on to a program. */
    private static List<String> misspelled(List<Alert> alerts, List<Parameter> declared) {
        List<String> names = declared.stream().map(Parameter::name).toList();
        return alerts.stream()
                .flatMap(alert -> alert.recipients().stream()
                        .flatMap(recipient -> recipient.parameters().keySet().stream())
                        .distinct()
                        .filter(name -> !names.contains(name))
                        .map(name -> Nearest.to(name, names)
                                .map(similar -> "Alert " + alert.id() + " has the unknown parameter " + name
                                        + "; did you mean '" + similar + "'?"))
                        .flatMap(Optional::stream))
                .toList();
    }
}
