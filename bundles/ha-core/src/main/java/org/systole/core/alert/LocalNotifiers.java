package org.systole.core.alert;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.api.notify.Notifier.Request;
import org.systole.api.notify.ParameterException;
import org.systole.core.command.NotifierType;
import org.systole.core.registry.CallResult;
import org.systole.core.registry.MaskedFailure;
import org.systole.core.registry.Offers;
import org.systole.core.request.InvalidValue;
import org.systole.support.NetworkFailures;
import org.systole.support.Redaction;
import org.systole.support.SecretRule;

/** Calls the notifiers that are deployed on this node, and turns their failures into results. */
public final class LocalNotifiers {
    private static final Logger log = LoggerFactory.getLogger(LocalNotifiers.class);

    private static final Duration METADATA_LIMIT = Duration.ofSeconds(5);

    /** Lets a notifier report its own timeout, which says more than the interrupt. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private final Offers<Notifier> notifiers;

    public LocalNotifiers(Offers<Notifier> notifiers) {
        this.notifiers = notifiers;
    }

    public Set<String> types() {
        return notifiers.types();
    }

    /** The parameters of a notifier; none if it is not deployed. */
    public List<Parameter> parameters(String type) {
        return notifiers
                .call(type, "metadata", METADATA_LIMIT, notifier -> List.copyOf(notifier.parameters()))
                .flatMap(CallResult::value)
                .orElse(List.of());
    }

    /** What each notifier declares, by type; without those that do not answer. */
    public List<NotifierType> declarations() {
        return types().stream()
                .sorted()
                .flatMap(type -> notifiers
                        .call(type, "metadata", METADATA_LIMIT, notifier -> declaration(type, notifier))
                        .flatMap(CallResult::value)
                        .stream())
                .toList();
    }

    private static NotifierType declaration(String type, Notifier notifier) {
        List<Parameter> parameters = notifier.parameters();
        Map<String, List<String>> choices = new TreeMap<>();
        parameters.forEach(p -> choices.put(p.name(), List.copyOf(notifier.choices(p.name()))));
        return new NotifierType(type, parameters, choices);
    }

    /** What the notifier finds wrong with a recipient of this alert; empty also if it is missing or fails. */
    public Optional<InvalidValue> validate(
            String alert, String type, String recipient, Map<String, String> parameters, Duration limit) {
        ClusterEvent placeholder = new ClusterEvent(
                "validation", Instant.EPOCH, ClusterEvent.Kind.CONFIGURATION_CHANGED, "", "", "Test", "", Map.of());
        Request request = new Request(placeholder, recipient, parameters, limit);
        return notifiers
                .call(type, "validate", limit, notifier -> validate(alert, notifier, request))
                .flatMap(CallResult::value)
                .flatMap(Function.identity());
    }

    private static Optional<InvalidValue> validate(String alert, Notifier notifier, Request request) {
        try {
            notifier.validate(withDefaults(notifier, request));
            return Optional.empty();
        } catch (ParameterException e) {
            String message = Redaction.ofParameters(values(request)).text(e.getMessage());
            return Optional.of(new InvalidValue(alert, e.parameter(), message.replaceAll("\\p{Cntrl}", " ")));
        }
    }

    /**
     * Makes one attempt, with the notifier's defaults for missing parameters; empty if the type is not deployed.
     *
     * @param destination the id of the alert, optionally followed by a space and that of the recipient
     */
    public Optional<Delivery> deliver(String destination, String type, Request request) {
        String alert = destination.split(" ", 2)[0];
        return notifiers
                .call(type, "deliver", alert, request.timeout().plus(MARGIN), notifier -> deliver(notifier, request))
                .map(result -> switch (result.end()) {
                    case RETURNED -> redacted(result.value().orElseThrow(), request);
                    case THREW -> failed(type, request, result);
                    case SUSPENDED -> new Delivery.TryAgain(result.reason());
                    case TIMED_OUT, CANCELLED, NOT_STARTED ->
                        new Delivery.TryAgain("the notifier '" + type + "': " + result.reason());
                });
    }

    private static Delivery deliver(Notifier notifier, Request request) throws InterruptedException {
        try {
            return notifier.deliver(withDefaults(notifier, request));
        } catch (ParameterException e) {
            return new Delivery.Refused(e.getMessage());
        }
    }

    private static Request withDefaults(Notifier notifier, Request request) {
        Map<String, String> parameters = new TreeMap<>();
        for (Parameter p : notifier.parameters()) {
            if (!p.defaultValue().isEmpty()) {
                parameters.put(p.name(), p.defaultValue());
            }
        }
        parameters.putAll(request.parameters());
        return new Request(request.event(), request.recipient(), parameters, request.timeout());
    }

    /** A notifier's reason can quote its server, and reaches the status. */
    private static Delivery redacted(Delivery delivery, Request request) {
        if (delivery instanceof Delivery.TryAgain again) {
            return new Delivery.TryAgain(Redaction.ofParameters(values(request)).text(again.reason()), again.after());
        }
        return delivery instanceof Delivery.Refused refused
                ? new Delivery.Refused(Redaction.ofParameters(values(request)).text(refused.reason()))
                : delivery;
    }

    private static Map<String, String> values(Request request) {
        Map<String, String> values = new TreeMap<>(request.parameters());
        values.put(SecretRule.RECIPIENT, request.recipient());
        return values;
    }

    /** A bug loses only this event. Retrying it would hold up all later ones. */
    private static Delivery failed(String type, Request request, CallResult<Delivery> result) {
        Throwable failure = result.failure().orElseThrow();
        if (failure instanceof IncompatibleClassChangeError) {
            return new Delivery.Refused("the notifier is too old to support events of kind "
                    + request.event().kind().key());
        }
        String reason = "the notifier '" + type + "' " + result.reason();
        Throwable masked = MaskedFailure.of(failure, values(request));
        if (failure instanceof InterruptedException
                || failure instanceof OutOfMemoryError
                || NetworkFailures.isTemporary(failure)) {
            log.debug("Notifier {} failed; the event is retried.", type, masked);
            return new Delivery.TryAgain(reason);
        }
        log.error("SY-1604 Notifier {} failed; this is a bug in the notifier.", type, masked);
        return new Delivery.Refused(reason);
    }
}
