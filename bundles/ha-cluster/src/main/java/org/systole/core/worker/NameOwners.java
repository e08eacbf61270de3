package org.systole.core.worker;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.core.membership.MachineToken;
import org.systole.core.worker.WorkerLeases.Holder;

/**
 * The machine that uses each worker's name on this voter. This protects a name until the Raft log has the digest of its
 * {@link MachineToken}. Thread-safe.
 */
final class NameOwners {
    private final Map<NodeId, Owner> owners = new ConcurrentHashMap<>();

    private record Owner(MachineToken token, Holder holder) {}

    /**
     * Gives the name to the machine, unless another one has it and is protected.
     *
     * @param isProtected whether that machine keeps the name
     */
    boolean claim(Holder holder, MachineToken token, Predicate<Holder> isProtected) {
        Owner owner = owners.merge(
                holder.node(),
                new Owner(token, holder),
                (current, next) ->
                        !current.token().equals(token) && isProtected.test(current.holder()) ? current : next);
        return owner.token().equals(token);
    }

    Optional<MachineToken> token(NodeId name) {
        return Optional.ofNullable(owners.get(name)).map(Owner::token);
    }
}
