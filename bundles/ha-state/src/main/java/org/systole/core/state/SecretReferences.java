package org.systole.core.state;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;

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

    /** The configuration with the secrets of its alerts filled in. Use it only to deliver alerts. */
    public static Element withAlertSecrets(ClusterState state) {
        Element configuration = state.configuration();
        Optional<Element> alerts = configuration.child("alerts");
        if (alerts.isEmpty() || in(alerts.get()).findAny().isEmpty()) {
            return configuration;
        }
        return configuration.replacing(alerts.get().mapChildren(alert -> {
            Map<String, String> values = state.secrets().all().get(new ResourceId(alert.id()));
            return values == null ? alert : revealed(alert, values);
        }));
    }

    private static Element revealed(Element element, Map<String, String> values) {
        return isReference(element)
                ? element.with("value", values.getOrDefault(element.attribute("name", ""), KeptSecrets.REFERENCE))
                : element.mapChildren(child -> revealed(child, values));
    }
}
