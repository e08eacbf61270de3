package org.systole.core.transport;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jgroups.PhysicalAddress;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TCPPING;

/** Finds members without multicast, and tells where it looks for them. */
public final class KnownHosts extends TCPPING {
    public KnownHosts() {
        setId(ClassConfigurator.getProtocolId(TCPPING.class)); // the same messages
    }

    /** Those of the settings, and those that were heard of since. */
    public Collection<PhysicalAddress> all() {
        Set<PhysicalAddress> all = new LinkedHashSet<>(initial_hosts);
        all.addAll(dynamic_hosts);
        return all;
    }

    void add(PhysicalAddress host) {
        if (!initial_hosts.contains(host)) {
            dynamic_hosts.addIfAbsent(host);
        }
    }
}
