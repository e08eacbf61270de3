package org.systole.core.worker;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.membership.MachineToken;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.worker.WorkerLeases.Holder;

/**
 * Decides on one voter which holders of the workers' key may use a worker's name. The digests of the
 * {@link MachineToken} in the Raft log decide; until it has them, the first to connect keeps the name. Thread-safe.
 */
final class NameOwners {
    private static final Logger LOG = LoggerFactory.getLogger(NameOwners.class);

    private final Map<NodeId, Owner> owners = new ConcurrentHashMap<>();
    private final Map<Boot, String> bootSecrets = new HashMap<>();
    private final Map<NodeId, RebootClaim> rebootClaims = new HashMap<>();

    private record Owner(String secret, Holder holder) {}

    private record Boot(NodeId node, String id) {
        Boot(Holder holder) {
            this(holder.node(), holder.incarnation().boot());
        }
    }

    /** A claim that this boot has ended. It is disproved if the boot sends another heartbeat. */
    private record RebootClaim(String endedBoot, boolean disproved) {}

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
            if (token.isRejectedBy(node, holder.incarnation()) || claimsDisprovedReboot(holder, node)) {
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
        trackRebootClaim(holder, node);
    }

    private boolean claimsDisprovedReboot(Holder holder, NodeRecord node) {
        return node.life() != Life.DOWN
                && node.incarnation()
                        .filter(recorded -> !recorded.sameBoot(holder.incarnation()))
                        .filter(recorded ->
                                new RebootClaim(recorded.boot(), true).equals(rebootClaims.get(node.node())))
                        .isPresent();
    }

    private void trackRebootClaim(Holder holder, NodeRecord node) {
        if (node.life() == Life.DOWN || node.incarnation().isEmpty()) {
            return;
        }
        String boot = node.incarnation().orElseThrow().boot();
        RebootClaim open = new RebootClaim(boot, false);
        if (!WorkerLeases.isRunningBoot(node, holder.incarnation())) {
            rebootClaims.merge(
                    node.node(), open, (known, next) -> known.endedBoot().equals(boot) ? known : next);
        } else if (rebootClaims.replace(node.node(), open, new RebootClaim(boot, true))) {
            LOG.warn(
                    "SY-2140 Another machine claims to be {} after a reboot, but {} is still running. Its next reboot"
                            + " counts only after a shutdown or a fencing",
                    node.node(),
                    node.node());
        }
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
