package org.systole.management.bean;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.systole.core.console.Instruments;

/** A node with something of everything. */
public final class FakeInstruments implements Instruments {
    private final Map<String, String> subscribers = new ConcurrentHashMap<>();

    /** Tests may change it. */
    @Override
    public Map<String, String> jmxSubscribers() {
        return subscribers;
    }

    @Override
    public void publishJmxSubscribers(String connections) {
        subscribers.put("node1", connections);
    }

    @Override
    public Map<String, List<String>> lostNetworks() {
        return Map.of("eth1", List.of("node2"));
    }

    @Override
    public long clockAheadSeconds() {
        return 3;
    }

    @Override
    public List<Activity> underWay() {
        return List.of(new Activity("ip0", "node1", "start", 10));
    }

    @Override
    public List<Device> devices() {
        return List.of(
                new Device("strip", "apc", "node1", true, List.of("node2"), "outlet 2 is on", 10),
                new Device("spare", "apc", "", false, List.of(), "not checked yet", 0));
    }

    @Override
    public List<Version> versions(int most) {
        return List.of(new Version("0.12", 10, "ana", "cibadmin", "primitive ip0", "tests"));
    }
}
