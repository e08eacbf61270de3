package org.systole.core.state;

import org.systole.api.model.ResourceId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;

/** What few records are and rules ask for with every entry: {@link NodeRecord#resources(Unusual, ResourceFacts)}. */
public enum Unusual {
    /** It is being sent to another node, was sent, or is expected. */
    MIGRATING,

    /** The configuration does not have it. */
    UNCONFIGURED,

    /** It may run, or is being started, with something else than is configured. */
    OUTDATED,
    /** It must be probed again, although it has a history. */
    UNCONFIRMED,
    /** Its start is pending. */
    STARTING,
    /** It may be active, and has an exclusive claim. */
    CLAIMING,
    /** An operation is pending, or its history has a failure. */
    PENDING_OR_FAILED,
    /** It may be active with a reference to a secret, and is no fence device. */
    USES_SECRET,
    /** It may run, and nobody has written down what it was started with. */
    UNDEFINED;

    boolean dependsOnConfiguration() {
        return this == UNCONFIGURED || this == OUTDATED;
    }

    public boolean holds(ResourceFacts facts, ResourceId id, ResourceRecord record) {
        return switch (this) {
            case MIGRATING -> record.known() == Known.SENT || record.known() == Known.ARRIVING || record.sends();
            case PENDING_OR_FAILED ->
                record.pending().isPresent() || record.history().containsKey(LastFailures.lineId(id));
            case UNDEFINED -> record.mayRun() && record.definition().isEmpty();
            case USES_SECRET ->
                !record.certainlyInactive()
                        && record.definition()
                                .filter(known ->
                                        !known.fencing() && known.parameters().containsValue(KeptSecrets.REFERENCE))
                                .isPresent();
            case UNCONFIRMED ->
                record.known() == Known.UNKNOWN && !record.history().isEmpty();
            case STARTING -> record.isStarting();
            case CLAIMING -> record.claim().isPresent() && !record.certainlyInactive();
            case UNCONFIGURED -> facts.of(id).isEmpty();
            case OUTDATED ->
                !record.certainlyInactive()
                        && Claims.outdated(facts, id, record).findAny().isPresent();
        };
    }
}
