package org.systole.core.worker;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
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
 * {@link MachineToken} in the Raft log decide; until the log has them, the first to connect keeps the name.
 * Thread-safe.
 */
final class NameOwners {
    private static final Logger LOG = LoggerFactory.getLogger(NameOwners.class);

    /** After this many false claims that one boot has ended, a voter believes no further one. */
    static final int MAX_FALSE_CLAIMS = 8;

    private final Map<NodeId, Owner> owners = new ConcurrentHashMap<>();
    private final Map<Boot, String> bootSecrets = new HashMap<>();
    private final Map<NodeId, RebootClaims> rebootClaims = new HashMap<>();

    private record Owner(String secret, Holder holder) {}

    private record Boot(NodeId node, String id) {
        Boot(Holder holder) {
            this(holder.node(), holder.incarnation().boot());
        }
    }

    /** The boots that claim to follow the recorded one. Its next heartbeat disproves those that are open. */
    private record RebootClaims(String recordedBoot, Set<String> open, Set<String> disproved) {
        boolean refuses(String boot) {
            return disproved.contains(boot) || disproved.size() >= MAX_FALSE_CLAIMS;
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
            if (claimsDisprovedReboot(holder, node)) {
                throw new IOException("another machine has joined as " + holder.node() + " with the same identifiers."
                        + " If this is a copy, switch it off, or give it its own host name. If this is the real "
                        + holder.node() + ", run on a voter: systole fence " + holder.node());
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
        claimsAgainst(node).ifPresent(claims -> trackRebootClaim(holder, node, claims));
    }

    private boolean claimsDisprovedReboot(Holder holder, NodeRecord node) {
        return !WorkerLeases.isRunningBoot(node, holder.incarnation())
                && claimsAgainst(node)
                        .filter(claims -> claims.refuses(holder.incarnation().boot()))
                        .isPresent();
    }

    /** Empty if the node has no boot that may be running. */
    private Optional<RebootClaims> claimsAgainst(NodeRecord node) {
        return node.incarnation()
                .filter(recorded -> node.life() != Life.DOWN)
                .map(recorded -> rebootClaims.compute(
                        node.node(),
                        (name, known) -> known != null && known.recordedBoot().equals(recorded.boot())
                                ? known
                                : new RebootClaims(recorded.boot(), new HashSet<>(), new HashSet<>())));
    }

    private void trackRebootClaim(Holder holder, NodeRecord node, RebootClaims claims) {
        if (WorkerLeases.isRunningBoot(node, holder.incarnation())) {
            if (claims.disproved().size() < MAX_FALSE_CLAIMS
                    && claims.disproved().addAll(claims.open())) {
                LOG.warn(
                        "SY-2140 Another machine claims to be {} after a reboot, but {} is still running. {}",
                        node.node(),
                        node.node(),
                        claims.disproved().size() < MAX_FALSE_CLAIMS
                                ? "That machine is refused"
                                : "Its next reboot counts only after a shutdown or a fencing");
            }
            claims.open().clear();
        } else if (claims.open().size() < MAX_FALSE_CLAIMS) {
            claims.open().add(holder.incarnation().boot());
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
