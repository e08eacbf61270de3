package org.systole.core.worker;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.core.worker.WorkerLeases.Holder;

/**
 * The process that uses each worker's name on this voter. All workers share their key and can read each other's
 * incarnation, so only the random token in its heartbeats identifies a process. Thread-safe.
 */
final class NameOwners {
    private final Map<NodeId, Owner> owners = new ConcurrentHashMap<>();

    private record Owner(String token, Holder holder) {}

    /**
     * Gives the name to the process, unless another one has it and is protected.
     *
     * @param isProtected whether that process keeps the name
     */
    boolean claim(Holder holder, String token, Predicate<Holder> isProtected) {
        Owner owner = owners.merge(
                holder.node(),
                new Owner(token, holder),
                (current, next) ->
                        !current.token().equals(token) && isProtected.test(current.holder()) ? current : next);
        return owner.token().equals(token);
    }

    Optional<String> token(NodeId name) {
        return Optional.ofNullable(owners.get(name)).map(Owner::token);
    }
}
