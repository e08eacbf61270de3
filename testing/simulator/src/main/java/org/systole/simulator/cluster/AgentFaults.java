package org.systole.simulator.cluster;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** How the agents of one machine misbehave, until it is repaired. A key is a resource, a space and an action. */
public final class AgentFaults {
    /** The pseudo action of a stop that fails, and hides the process that it leaves. */
    public static final String HALF_STOP = "half-stop";

    /** The pseudo action of a service that ends soon after its start. */
    public static final String CRASH = "crash";

    private final SortedMap<String, Integer> failures = new TreeMap<>();
    private final SortedMap<String, Long> delays = new TreeMap<>();

    /** The resources whose agent exits with 5, because a program that it needs is missing. */
    public final SortedSet<String> withoutProgram = new TreeSet<>();

    /** Those of {@link #withoutProgram} whose script cannot be executed at all. */
    public final SortedSet<String> withoutInterpreter = new TreeSet<>();

    /** Whether the agents' plug-in is not deployed. */
    public boolean undeployed;

    /** Whether the checks of this failover target never end, as with hanging storage. */
    public boolean checksHang;

    public void fail(String resource, String action, int times) {
        failures.put(resource + " " + action, times);
    }

    public void delay(String resource, String action, long millis) {
        delays.put(resource + " " + action, millis);
    }

    /** Whether this call fails. It counts as one of the failures. */
    boolean takeFailure(String resource, String action) {
        String key = resource + " " + action;
        boolean fails = failures.containsKey(key);
        failures.computeIfPresent(key, (same, left) -> left > 1 ? left - 1 : null);
        return fails;
    }

    long delayMillis(String resource, String action) {
        return delays.getOrDefault(resource + " " + action, 0L);
    }

    /** Whether one of these calls can fail. A delay is always shorter than the timeout. */
    public boolean canFail(String resource, String... actions) {
        return undeployed
                || withoutProgram.contains(resource)
                || Stream.of(actions).anyMatch(action -> failures.containsKey(resource + " " + action));
    }

    public boolean canFail() {
        return undeployed || !withoutProgram.isEmpty() || !failures.isEmpty();
    }

    public void clear() {
        failures.clear();
        delays.clear();
        withoutProgram.clear();
        withoutInterpreter.clear();
        undeployed = false;
        checksHang = false;
    }
}
