package org.systole.core.command.session;

import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.core.command.ClusterAccess;
import org.systole.core.request.NotAllowed;
import org.systole.core.state.KeptSecrets;

/** The secrets that a command has read. They are stored in the same log entry as its configuration change. */
public final class PendingSecrets {
    private KeptSecrets values = KeptSecrets.NONE;

    PendingSecrets() {}

    /**
     * Adds the value of a parameter of a primitive or an alert.
     *
     * @param referenced whether the parameter refers to a secret already, so that the same value changes nothing
     * @return false if the cluster cannot store it, and the value must go into the configuration
     */
    public boolean add(ClusterAccess cluster, String owner, String name, String value, boolean referenced) {
        if (!cluster.storesSecretsWithChanges()) {
            return false;
        }
        ResourceId id = new ResourceId(owner);
        values = values.with(
                id, name, Optional.of(value).filter(given -> !referenced || !isStored(cluster, id, name, given)));
        return true;
    }

    /** Adds those that a rollback restores. */
    public void addAll(KeptSecrets restored) {
        restored.keys()
                .forEach(key -> values = values.with(key.owner(), key.name(), restored.value(key.owner(), key.name())));
    }

    public boolean has(KeptSecrets.Key key) {
        return values.has(key);
    }

    private static boolean isStored(ClusterAccess cluster, ResourceId owner, String name, String value) {
        try {
            return cluster.secret(owner, name).equals(Optional.of(value));
        } catch (NotAllowed e) {
            return false; // a caller who may not read the value must not learn whether it is the same
        }
    }

    public boolean isEmpty() {
        return values.all().isEmpty();
    }

    KeptSecrets values() {
        return values;
    }
}
