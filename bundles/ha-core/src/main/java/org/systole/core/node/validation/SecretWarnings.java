package org.systole.core.node.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.state.ClusterState;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.SecretReferences;

/** Warns of a new reference to a secret that is not stored, and of a new value that needs a restart. */
final class SecretWarnings {
    private SecretWarnings() {}

    /**
     * Returns the warnings for a change.
     *
     * @param draft the {@code <configuration>} after the change
     * @param given the secrets that come with it
     */
    static List<String> of(ClusterState state, Element draft, KeptSecrets given) {
        List<String> warnings = new ArrayList<>();
        if (SecretReferences.in(draft).findAny().isEmpty()) {
            return warnings;
        }
        SortedMap<ResourceId, Element> before = SecretReferences.owners(state.configuration());
        SecretReferences.owners(draft).forEach((id, owner) -> {
            for (Element pair : SecretReferences.in(owner).toList()) {
                String name = pair.attribute("name", "");
                boolean known = before.containsKey(id)
                        && SecretReferences.in(before.get(id), name).findAny().isPresent();
                boolean isGiven = given.value(id, name).isPresent();
                if (!known && !isGiven && state.secrets().value(id, name).isEmpty()) {
                    warnings.add(name + " of " + id + " refers to a secret that is not stored; set it with: systole "
                            + subcommand(owner) + " update " + id + " " + name + "=-");
                } else if (known && isGiven && subcommand(owner).equals("resource") && isActive(state, id)) {
                    warnings.add(id + " is not restarted for the new value of " + name
                            + "; if it reads the value only when it starts, run: systole resource restart " + id);
                }
            }
        });
        return warnings;
    }

    private static String subcommand(Element owner) {
        if (owner.name().equals("alert")) {
            return "alert";
        }
        return owner.attribute("class", "").equals("stonith") ? "stonith" : "resource";
    }

    private static boolean isActive(ClusterState state, ResourceId id) {
        return state.nodes().values().stream()
                .flatMap(node -> node.resources().entrySet().stream())
                .anyMatch(entry -> KeptSecrets.owner(entry.getKey()).equals(id)
                        && entry.getValue().definition().isPresent());
    }
}
