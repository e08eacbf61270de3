package org.systole.core.worker;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.core.membership.MachineToken;
import org.systole.core.state.NodeRecord;
import org.systole.core.worker.WorkerLeases.Holder;

/**
 * Decides on one voter which holders of the workers' key may use a worker's name. The digests of the
 * {@link MachineToken} in the Raft log decide; until the log has them, the first to connect keeps the name.
 * Thread-safe.
 */
final class NameOwners {
    private final Map<NodeId, Owner> owners = new ConcurrentHashMap<>();
    private final Map<Boot, String> bootSecrets = new HashMap<>();

    private record Owner(String secret, Holder holder) {}

    private record Boot(NodeId node, String id) {
        Boot(Holder holder) {
            this(holder.node(), holder.incarnation().boot());
        }
    }

    /**
     * Accepts a heartbeat. A worker with the cluster key is always accepted.
     *
     * @param isEstablished whether an earlier holder keeps the name against another machine
     * @throws IOException with the reason for a refusal
     */
    synchronized void claim(
            Holder holder, MachineToken token, boolean restricted, NodeRecord node, Predicate<Holder> isEstablished)
            throws IOException {
        if (restricted) {
            Owner owner = owners.get(holder.node());
            if (token.isRejectedBy(node, holder.incarnation())) {
                throw joinedByAnother(holder.node());
            }
            if (token.secret().isEmpty()
                    || (owner != null && !owner.secret().equals(token.secret()) && isEstablished.test(owner.holder()))
                    || !token.bootSecret().equals(bootSecrets.getOrDefault(new Boot(holder), token.bootSecret()))) {
                throw new IOException(
                        "another machine is connected as " + holder.node() + "; give each machine its own host name");
            }
        }
        owners.put(holder.node(), new Owner(token.secret(), holder));
        bootSecrets.put(new Boot(holder), token.bootSecret());
    }

    /** Refuses a request of a process whose heartbeat was accepted, if another one has taken the name since. */
    void requireOwner(Holder holder, MachineToken token, NodeRecord node) throws IOException {
        Owner owner = owners.get(holder.node());
        if (owner == null || !owner.secret().equals(token.secret()) || token.isRejectedBy(node, holder.incarnation())) {
            throw joinedByAnother(holder.node());
        }
    }

    /** Forgets the boots that have no lease. */
    synchronized void retain(Set<Holder> leased) {
        bootSecrets.keySet().retainAll(leased.stream().map(Boot::new).collect(Collectors.toSet()));
    }

    private static IOException joinedByAnother(NodeId worker) {
        return new IOException("another machine has joined as " + worker + " and may be running resources; give each"
                + " machine its own host name, or fence the other one: systole fence " + worker);
    }
}
