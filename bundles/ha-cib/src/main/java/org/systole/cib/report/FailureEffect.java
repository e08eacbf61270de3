package org.systole.cib.report;

import java.util.Optional;

/**
 * What the failed operations of a resource on a node mean to the scheduler, which knows {@code on-fail}.
 *
 * @param role Stopped, Started or Promoted
 * @param failed whether the resource is active with a failure that nothing has resolved
 * @param blocked whether it waits for an operator
 * @param standby whether the failure keeps the node in standby
 */
public record FailureEffect(String role, boolean failed, boolean blocked, boolean standby) {
    /** Is asked only about histories that contain a failure. */
    public interface Lookup {
        Optional<FailureEffect> of(String node, String resource);
    }
}
