package org.systole.core.node.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.verify.Renames;
import org.systole.core.model.Problem;
import org.systole.core.state.ClusterState;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.secret.MissingSecrets;
import org.systole.core.state.secret.SecretReferences;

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
        warnings.addAll(Problem.causes(MissingSecrets.after(state, draft, given)
                .since(MissingSecrets.of(state))
                .problems()));
        SortedMap<ResourceId, Element> before = SecretReferences.owners(state.configuration());
        SecretReferences.owners(draft).forEach((id, owner) -> {
            for (Element pair : SecretReferences.in(owner).toList()) {
                String name = pair.attribute("name", "");
                boolean known = before.containsKey(id)
                        && SecretReferences.in(before.get(id), name).findAny().isPresent()
                        && state.secrets().value(id, name).isPresent();
                boolean rotated = known
                        && given.value(id, name).isPresent()
                        && Renames.definition(before.get(id)).equals(Renames.definition(owner));
                if (rotated && isService(owner) && isActive(state, id)) {
                    warnings.add(id + " is not restarted for the new value of " + name
                            + "; if it reads the value only when it starts, run: systole resource restart " + id);
                }
            }
        });
        return warnings;
    }

    private static boolean isService(Element owner) {
        return owner.name().equals("primitive") && !owner.attribute("class", "").equals("stonith");
    }

    private static boolean isActive(ClusterState state, ResourceId id) {
        return state.nodes().values().stream()
                .flatMap(node -> node.resources().entrySet().stream())
                .anyMatch(entry -> KeptSecrets.owner(entry.getKey()).equals(id)
                        && entry.getValue().definition().isPresent());
    }
}
