package org.systole.core.state.secret;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.verify.Renames;
import org.systole.cib.view.resource.Definition;
import org.systole.core.state.ClusterState;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.operation.ResourceRecord;

/** Finds the parameters of primitives and alerts in a {@code <configuration>} that refer to stored secrets. */
public final class SecretReferences {
    private SecretReferences() {}

    /** The primitives and alerts, by their ids. */
    public static SortedMap<ResourceId, Element> owners(Element configuration) {
        SortedMap<ResourceId, Element> owners = new TreeMap<>();
        Stream.of("resources", "alerts")
                .flatMap(section -> configuration.childOrEmpty(section).descendants())
                .filter(element ->
                        element.name().equals("primitive") || element.name().equals("alert"))
                .filter(element -> !element.id().isEmpty())
                .forEach(element -> owners.put(new ResourceId(element.id()), element));
        return owners;
    }

    /** The pairs within a primitive or an alert whose value is a reference. */
    public static Stream<Element> in(Element owner) {
        return owner.descendants().filter(SecretReferences::isReference);
    }

    /** The same for one parameter. */
    public static Stream<Element> in(Element owner, String name) {
        return in(owner).filter(pair -> pair.attribute("name", "").equals(name));
    }

    private static boolean isReference(Element pair) {
        return pair.name().equals("nvpair") && pair.attribute("value", "").equals(KeptSecrets.REFERENCE);
    }

    /** The secrets that come with a change to this configuration, and those of the objects that it renames. */
    public static KeptSecrets withRenamed(ClusterState state, Element configuration, KeptSecrets given) {
        KeptSecrets stored = state.secrets();
        if (stored.all().isEmpty()) {
            return given;
        }
        Map<String, String> renames = Renames.between(state.configuration(), configuration);
        KeptSecrets all = given;
        for (KeptSecrets.Key key : stored.keys()) {
            Optional<ResourceId> owner = Optional.ofNullable(
                            renames.get(key.owner().value()))
                    .map(ResourceId::new)
                    .filter(renamed -> given.value(renamed, key.name()).isEmpty());
            if (owner.isPresent()) {
                all = all.with(owner.get(), key.name(), stored.value(key.owner(), key.name()));
            }
        }
        return all;
    }

    /** The parameters for a call to an agent, with the secrets that belong to them. A missing one stays a reference. */
    public static SortedMap<String, String> forInstance(
            ClusterState state, NodeId node, ResourceId resource, SortedMap<String, String> parameters) {
        SortedMap<String, String> revealed = new TreeMap<>(parameters);
        revealed.replaceAll((name, value) -> value.equals(KeptSecrets.REFERENCE)
                ? state.secrets()
                        .stored(KeptSecrets.runningKey(
                                new KeptSecrets.Key(KeptSecrets.owner(resource), name), node, parameters))
                        .orElse(value)
                : value);
        return usableBy(state, node, resource).revealed(resource, revealed);
    }

    /** A started instance also gets the secrets that have ended. */
    private static KeptSecrets usableBy(ClusterState state, NodeId node, ResourceId resource) {
        ResourceRecord record = state.node(node).resources().get(resource);
        boolean started = record != null
                && (record.definition().isPresent()
                        || record.pending()
                                .filter(pending -> !pending.intent().isProbe())
                                .isPresent());
        KeptSecrets secrets = started || state.facts().of(resource).isEmpty()
                ? state.secrets().includingEnded()
                : state.secrets();
        return record == null
                ? secrets
                : record.definition()
                        .map(known -> withConfigured(state, resource, known, secrets))
                        .orElse(secrets);
    }

    /** An instance that was adopted without its secret is stopped with the value that has replaced the reference. */
    private static KeptSecrets withConfigured(
            ClusterState state, ResourceId resource, Definition known, KeptSecrets secrets) {
        ResourceId owner = KeptSecrets.owner(resource);
        KeptSecrets all = secrets;
        for (Map.Entry<String, String> parameter : known.parameters().entrySet()) {
            String name = parameter.getKey();
            if (parameter.getValue().equals(KeptSecrets.REFERENCE)
                    && secrets.value(owner, name).isEmpty()) {
                all = all.with(
                        owner,
                        name,
                        state.view()
                                .primitive(owner)
                                .map(primitive -> primitive.parameters().get(name)));
            }
        }
        return all;
    }

    /** The configuration with the secrets of its alerts filled in. Use it only to deliver alerts. */
    public static Element withAlertSecrets(ClusterState state) {
        Element configuration = state.configuration();
        Optional<Element> alerts = configuration.child("alerts");
        if (alerts.isEmpty() || in(alerts.get()).findAny().isEmpty()) {
            return configuration;
        }
        return configuration.replacing(
                alerts.get().mapChildren(alert -> revealed(alert, new ResourceId(alert.id()), state.secrets())));
    }

    private static Element revealed(Element element, ResourceId owner, KeptSecrets secrets) {
        return isReference(element)
                ? element.with(
                        "value",
                        secrets.value(owner, element.attribute("name", "")).orElse(KeptSecrets.REFERENCE))
                : element.mapChildren(child -> revealed(child, owner, secrets));
    }
}
