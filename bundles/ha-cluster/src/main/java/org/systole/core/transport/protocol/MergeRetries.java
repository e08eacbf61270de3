package org.systole.core.transport.protocol;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jgroups.Address;

/**
 * Counts how many merges in a row each member has failed to respond to. The limit keeps a member that is heard, but
 * never responds, from blocking merges indefinitely. Thread-safe.
 */
final class MergeRetries {
    private final Map<Address, Integer> missed = new HashMap<>();

    /** Records an attempt that lacks these members, and returns those that are still worth a retry. */
    synchronized List<Address> record(Collection<Address> missing, long maxRetries) {
        missed.keySet().retainAll(missing);
        missing.forEach(member -> missed.merge(member, 1, Integer::sum));
        return missing.stream()
                .filter(member -> missed.get(member) <= maxRetries)
                .toList();
    }
}
