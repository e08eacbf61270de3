package org.systole.agent.ipaddr;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Status;

/** Where an address belongs on this node: the device, and the prefix length it gets there. */
record Place(String device, int prefix) {
    /**
     * Decides: the device that is asked for, else the one with a subnet around the address. A route through a gateway
     * is not a place: neighbours would never look for the address here.
     */
    static Checked<Place> choose(Settings settings, List<Link> links, List<Route> routes) {
        String nic = settings.device(links);
        Optional<Route> subnet = subnet(nic, routes);
        if (settings.nic().isEmpty() && subnet.isEmpty()) {
            return Checked.refused(
                    Status.NOT_INSTALLED,
                    "address " + settings.address() + " is not in any subnet of this node, which has " + shown(links)
                            + "; set nic and cidr_netmask, or correct ip");
        }
        String device = subnet.map(Route::device).orElse(nic);
        if (device.equals(Holding.LOOPBACK) && !settings.isOnLoopback()) {
            return Checked.refused(
                    Status.NOT_INSTALLED,
                    "address " + settings.address()
                            + " is routed to the loopback device, where other hosts cannot reach it; set nic=lo if"
                            + " that is intended, or specify another device");
        }
        int prefix = settings.prefix()
                .orElse(subnet.map(Route::prefix).orElse(settings.address().bits()));
        if (settings.isBroadcast(prefix)) {
            return Checked.refused(
                    Status.INVALID_PARAMETER,
                    "ip=" + settings.address() + " of " + settings.request().resource() + " is the "
                            + "broadcast address of its subnet, which no host can have (/" + prefix + " on "
                            + device + "); correct ip or cidr_netmask");
        }
        if (Link.named(device, links).isEmpty()) {
            return Checked.refused(
                    Status.NOT_INSTALLED,
                    "nic=" + settings.nic() + " of " + settings.request().resource() + ": there is no device " + device
                            + " on this node, which has "
                            + links.stream().map(Link::name).collect(Collectors.joining(", "))
                            + "; correct nic, or create the device");
        }
        return Checked.of(new Place(device, prefix));
    }

    /** Whether the device that {@code nic} names is missing, or without that parameter, the subnet. */
    static boolean isMissing(Settings settings, List<Link> links, List<Route> routes) {
        return settings.nic().isEmpty()
                ? subnet("", routes).isEmpty()
                : Link.named(settings.device(links), links).isEmpty();
    }

    private static Optional<Route> subnet(String nic, List<Route> routes) {
        return routes.stream()
                .filter(route -> route.gateway().isEmpty() && route.prefix() > 0)
                .filter(route -> nic.isEmpty() || route.device().equals(nic))
                .findFirst();
    }

    /** Why the address must leave this device for another node; empty if it may stay. */
    static Optional<String> deadLink(Settings settings, String device, List<Link> links) {
        return Link.named(device, links)
                .filter(link -> !link.hasCarrier())
                .flatMap(link -> settings.nodeWithCarrier()
                        .map(node -> "device " + device + (link.isUp() ? " has no carrier" : " is down")
                                + ", while " + node
                                + " has a link; check its cable and switch port, or set check_link_status=false"));
    }

    private static String shown(List<Link> links) {
        return links.stream()
                .flatMap(link -> link.addresses().stream()
                        .map(address -> address.local() + "/" + address.prefix() + " on " + link.name()))
                .collect(Collectors.joining(", "));
    }
}
