package org.systole.api.agent;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * An agent whose resources use something that only one node may use at a time, and that can have several names in a
 * configuration, such as a disk. The cluster does not start a resource while another resource with the same identity
 * may be active on another node.
 */
@ConsumerType
public interface ExclusiveAccess {
    /**
     * Identifies what the resource uses, without changing anything. It is called before each start, and once after a
     * monitor has found the resource active. Its duration counts against the timeout of that operation.
     *
     * @return a phrase that is equal on all nodes, such as "the volume 4711", or the empty string if there is nothing
     *     to protect. It appears in messages, so it must not contain a secret. A refusal becomes the result of the
     *     start
     * @throws InterruptedException when the operation times out
     */
    Checked<String> identify(ResourceAgent.Request request) throws InterruptedException;
}
