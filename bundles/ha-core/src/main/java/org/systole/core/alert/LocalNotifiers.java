package org.systole.core.alert;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.notify.Notifier;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.api.notify.Notifier.Request;
import org.systole.core.registry.Offers;
import org.systole.core.registry.Offers.Lease;

/** Calls the notifiers that are deployed on this node, and turns their failures into results. */
public final class LocalNotifiers {
    private static final Logger log = LoggerFactory.getLogger(LocalNotifiers.class);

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
                .lease(type, Duration.ofSeconds(2))
                .map(lease -> {
                    try (lease) {
                        return lease.service().parameters();
                    }
                })
                .orElse(List.of());
    }

    /** Makes one attempt, with the notifier's defaults for missing parameters; empty if the type is not deployed. */
    public Optional<Delivery> deliver(String type, Request request) {
        return notifiers.lease(type, request.timeout()).map(lease -> call(lease, type, request));
    }

    private static Delivery call(Lease<Notifier> lease, String type, Request request) {
        try (lease) {
            Map<String, String> parameters = new TreeMap<>();
            for (Parameter p : lease.service().parameters()) {
                if (!p.defaultValue().isEmpty()) {
                    parameters.put(p.name(), p.defaultValue());
                }
            }
            parameters.putAll(request.parameters());
            Request complete = new Request(request.event(), request.recipient(), parameters, request.timeout());
            return Objects.requireNonNull(lease.service().deliver(complete), "deliver returned null");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Delivery.Refused("the node is stopping");
        } catch (IncompatibleClassChangeError e) {
            return new Delivery.Refused("the notifier is too old to support events of kind "
                    + request.event().kind().key());
        } catch (RuntimeException | LinkageError e) {
            log.error("SY-1604 Notifier {} failed; this is a bug in the notifier.", type, e);
            return new Delivery.Refused(
                    "the notifier failed with " + e.getClass().getName());
        }
    }
}
