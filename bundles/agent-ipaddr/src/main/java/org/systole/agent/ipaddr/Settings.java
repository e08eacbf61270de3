package org.systole.agent.ipaddr;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.support.Booleans;

/** The parameters of one resource. */
record Settings(Request request) {
    private static final List<String> SWITCHES = List.of(
            "arp_bg",
            "nodad",
            "noprefixroute",
            "lvs_support",
            "lvs_ipv6_addrlabel",
            "unique_clone_address",
            "flush_routes",
            "check_link_status");
    private static final List<String> NUMBERS =
            List.of("arp_count", "arp_interval", "arp_count_refresh", "lvs_ipv6_addrlabel_value");
    private static final int LABEL_LIMIT = 15;

    static final List<Parameter> PARAMETERS = List.of(
            Parameter.required("ip", "the IPv4 or IPv6 address, in numeric form"),
            Parameter.optional(
                    "cidr_netmask",
                    "",
                    "prefix length or dotted netmask; by default that of the subnet that contains the address"),
            Parameter.optional("netmask", "", "older name of cidr_netmask"),
            Parameter.optional(
                    "nic",
                    "",
                    "the network device, by its name or an alternative name; by default the one whose subnet"
                            + " contains the address"),
            Parameter.optional(
                    "broadcast",
                    "",
                    "broadcast address; + is the last address of the subnet, and - the first; by default +"),
            Parameter.optional(
                    "iflabel",
                    "",
                    "label of an IPv4 address, shown as DEVICE:LABEL. A label in nic, such as eth0:web, takes"
                            + " precedence"),
            Parameter.optional(
                    "arp_count",
                    "5",
                    "number of announcements to the neighbours at start; sent with arping (iputils), or with"
                            + " python3 for IPv6 and if arping is missing"),
            Parameter.optional("arp_interval", "200", "milliseconds between announcements, at least 50"),
            Parameter.optional(
                    "arp_bg",
                    "true",
                    "whether the announcements continue in the background after the start has returned"),
            Parameter.optional(
                    "nodad",
                    "false",
                    "true: never check whether another host answers for the address, in the start or the" + " monitor"),
            Parameter.optional(
                    "noprefixroute", "false", "true: do not create a route to the subnet when the address is added"),
            Parameter.optional(
                    "preferred_source",
                    "",
                    "destinations for which this node uses the address as its source: default, or networks such as"
                            + " 10.2.0.0/16, separated by commas; by default the kernel chooses"),
            Parameter.optional("preferred_lft", "forever", "seconds for which the address is preferred as a source"),
            Parameter.optional("run_arping", "", "has no effect; announcements are always sent"),
            Parameter.optional("arp_sender", "", "has no effect; the sender is chosen automatically"),
            Parameter.optional("send_arp_opts", "", "has no effect; requests and replies are both sent"),
            Parameter.optional("mac", "", "has no effect; belongs to CLUSTERIP, which is not supported"),
            Parameter.optional("clusterip_hash", "", "has no effect; belongs to CLUSTERIP, which is not supported"),
            Parameter.optional("arp_count_refresh", "0", "number of announcements at each recurring monitor"),
            Parameter.optional(
                    "lvs_support",
                    "false",
                    "true: if the address is on the loopback device, start removes it there and stop puts it"
                            + " back"),
            Parameter.optional(
                    "lvs_ipv6_addrlabel", "false", "true: label an IPv6 address so that it is not used as a source"),
            Parameter.optional("lvs_ipv6_addrlabel_value", "99", "the number of that label"),
            Parameter.optional(
                    "unique_clone_address",
                    "false",
                    "true: each instance of a clone with globally-unique=true adds its number to the address"),
            Parameter.optional("flush_routes", "false", "true: flush the route cache after the stop"),
            Parameter.optional(
                    "check_link_status",
                    "true",
                    "false: keep the address on a node whose link is dead, even if another node has a carrier"),
            Parameter.optional("proto", "", "has no effect; the address gets no protocol mark"),
            Parameter.optional(
                    "network_namespace",
                    "",
                    "an existing network namespace, as listed by ip netns; by default that of the node"));

    /** One value that cannot be right, whatever the state of the machine. */
    private record Wrong(String parameter, Result refusal) {}

    /**
     * The settings of a request. To look for an address, or to remove it, nothing but the address is needed: every
     * other value that makes no sense is taken for not given, as what is here was started without it.
     */
    static Settings of(Request request) {
        Settings settings = new Settings(request);
        boolean looks = request.operation() == Operation.STOP || request.operation() == Operation.MONITOR;
        Optional<Wrong> wrong = looks && settings.hasAddress() ? settings.besideAddress() : Optional.empty();
        if (wrong.isEmpty()) {
            return settings;
        }
        Map<String, String> others = new TreeMap<>(request.parameters());
        others.remove(wrong.get().parameter());
        if (wrong.get().parameter().equals("nic") && settings.isOnLoopback()) {
            others.put("nic", Holding.LOOPBACK); // only its label is wrong
        }
        return of(request.with(others));
    }

    /** What is wrong with the parameters as such, whatever the state of the machine. */
    Optional<Result> problem() {
        if (!hasAddress()) {
            return wrong("ip", "is not a numeric IP address, such as 192.0.2.1 or 2001:db8::1")
                    .map(Wrong::refusal);
        }
        boolean begins = request.operation() == Operation.START || request.operation() == Operation.VALIDATE;
        return begins ? hostProblem().or(this::besideAddress).map(Wrong::refusal) : Optional.empty();
    }

    private Optional<Wrong> besideAddress() {
        return maskProblem().or(this::switchProblem).or(this::numberProblem).or(this::labelProblem);
    }

    private Optional<Wrong> hostProblem() {
        boolean everyone = address().toString().equals("255.255.255.255");
        if (everyone
                || address().number().isAnyLocalAddress()
                || address().number().isMulticastAddress()) {
            return wrong("ip", "is not a valid host address; correct it");
        }
        return address().isVersion6() && address().number().isLinkLocalAddress() && nic().isEmpty()
                ? wrong("ip", "is link-local, so its device is ambiguous; specify the device with nic")
                : Optional.empty();
    }

    private Optional<Wrong> maskProblem() {
        if (!value("cidr_netmask").isEmpty()
                && !value("netmask").isEmpty()
                && !value("cidr_netmask").equals(value("netmask"))) {
            return wrong(
                    "netmask", "is not the same as cidr_netmask=" + value("cidr_netmask") + "; set only one of them");
        }
        if (!mask().isEmpty() && prefix().isEmpty()) {
            return wrong(
                    value("cidr_netmask").isEmpty() ? "netmask" : "cidr_netmask",
                    "is not a valid prefix length or netmask for " + value("ip") + "; use 1 to "
                            + address().bits());
        }
        return Optional.empty();
    }

    private Optional<Wrong> switchProblem() {
        for (String name : SWITCHES) {
            if (Booleans.isInvalid(value(name))) {
                return wrong(name, "is neither true nor false");
            }
        }
        return value("network_namespace").matches("|[^/.-][^/]*")
                ? Optional.empty()
                : wrong("network_namespace", "is not a valid namespace name; use one that ip netns lists");
    }

    private Optional<Wrong> numberProblem() {
        for (String name : NUMBERS) {
            if (!value(name).isEmpty() && !value(name).matches("[0-9]{1,6}")) {
                return wrong(name, "is not a valid number; use 0 to 999999");
            }
        }
        Optional<String> nowhere = SourceRoutes.destinations(this).stream()
                .filter(word -> !SourceRoutes.isDestination(word, address()))
                .findFirst();
        if (nowhere.isPresent()) {
            return wrong(
                    "preferred_source",
                    "contains " + nowhere.get()
                            + ", which is neither default nor a network of the same address family as ip, such as "
                            + (address().isVersion6() ? "2001:db8::/32" : "10.2.0.0/16"));
        }
        return value("preferred_lft").isEmpty() || value("preferred_lft").matches("forever|[0-9]{1,9}")
                ? Optional.empty()
                : wrong("preferred_lft", "is neither forever nor a number of seconds");
    }

    private Optional<Wrong> labelProblem() {
        if (!List.of("", "+", "-").contains(value("broadcast"))
                && Address.of(value("broadcast"))
                        .filter(broadcast ->
                                !broadcast.isVersion6() && !address().isVersion6())
                        .isEmpty()) {
            return wrong("broadcast", "is not a valid broadcast address for " + value("ip"));
        }
        // A longer name is an alternative name, which does not become part of the label.
        boolean tooLong = ((nic().length() > LABEL_LIMIT ? "" : nic()) + ":" + label()).length() > LABEL_LIMIT;
        if (!label().isEmpty() && (tooLong || !label().matches("[A-Za-z0-9_.:-]*"))) {
            return wrong(
                    label().equals(value("iflabel")) ? "iflabel" : "nic",
                    "is not a valid label: use letters and digits, at most 15 characters including the device name");
        }
        return nic().matches("[^/\\s]{0,127}") ? Optional.empty() : wrong("nic", "is not a valid device name");
    }

    boolean hasAddress() {
        return ownAddress().isPresent();
    }

    Address address() {
        return ownAddress().orElseThrow();
    }

    private Optional<Address> ownAddress() {
        int offset = isOn("unique_clone_address") ? instance().orElse(0) : 0;
        return Address.of(value("ip")).flatMap(first -> first.plus(offset));
    }

    /** The number of this instance of a globally unique clone; empty for any other resource. */
    Optional<Integer> instance() {
        return Optional.ofNullable(request.meta().get("clone"))
                .filter(number -> number.matches("[0-9]{1,6}"))
                .filter(number -> "true".equals(request.meta().get("globally_unique")))
                .map(Integer::valueOf);
    }

    /** Whether the address depends on an instance number that the call does not give. */
    boolean lacksInstance() {
        return isOn("unique_clone_address") && instance().isEmpty();
    }

    boolean isOnLoopback() {
        return nic().equals(Holding.LOOPBACK);
    }

    NetworkNamespace namespace() {
        return new NetworkNamespace(value("network_namespace"));
    }

    /** From {@code nic=DEVICE:LABEL}, or else from {@code iflabel}; IPv6 addresses have none. */
    String label() {
        String inNic = value("nic").replaceFirst("^[^:]*:?", "");
        if (address().isVersion6()) {
            return "";
        }
        return inNic.isEmpty() ? value("iflabel") : inNic;
    }

    /** The device that is asked for, without the label that older configurations append; empty for none. */
    String nic() {
        return value("nic").replaceFirst(":.*", "");
    }

    /** The kernel's name for {@link #nic}, which may be one of the device's alternative names. */
    String device(List<Link> links) {
        return links.stream()
                .filter(link -> link.alternativeNames().contains(nic()))
                .map(Link::name)
                .findFirst()
                .orElse(nic());
    }

    /** The node to which the cluster would move the address from a dead link. It evaluates check_link_status. */
    Optional<String> nodeWithCarrier() {
        return Optional.ofNullable(request.meta().get(Request.CARRIER_ON));
    }

    /** Whether the address would also be the broadcast address of a subnet with this prefix. */
    boolean isBroadcast(int prefix) {
        return List.of("", "+").contains(value("broadcast")) && address().isLast(prefix);
    }

    /** The prefix length that is asked for; empty when it is not, or makes no sense. */
    Optional<Integer> prefix() {
        if (mask().matches("[0-9]{1,3}")) {
            return Optional.of(Integer.parseInt(mask()))
                    .filter(prefix -> prefix >= 1 && prefix <= address().bits());
        }
        return Address.of(mask())
                .filter(mask -> !mask.isVersion6() && !address().isVersion6())
                .flatMap(Settings::ones)
                .filter(prefix -> prefix >= 1);
    }

    /** The number of leading ones, if nothing but zeros follows them. */
    private static Optional<Integer> ones(Address mask) {
        int bits = java.nio.ByteBuffer.wrap(mask.number().getAddress()).getInt();
        int ones = Integer.bitCount(bits);
        int expected = ones == 0 ? 0 : -1 << (32 - ones);
        return bits == expected ? Optional.of(ones) : Optional.empty();
    }

    private String mask() {
        return value("cidr_netmask").isEmpty() ? value("netmask") : value("cidr_netmask");
    }

    int announcements() {
        return number("arp_count", 5);
    }

    int refreshAnnouncements() {
        return number("arp_count_refresh", 0);
    }

    Duration interval() {
        return Duration.ofMillis(Math.max(50, number("arp_interval", 200)));
    }

    /** A process that ends after the call would take the background with it. */
    boolean inBackground() {
        return Booleans.parse(value("arp_bg"), true) && !request.meta().containsKey(Request.ONCE);
    }

    boolean asksNetwork() {
        return !isOn("nodad") && !request.meta().containsKey(Request.MOVED_FROM);
    }

    boolean isOn(String name) {
        return Booleans.isTrue(value(name));
    }

    String value(String name) {
        return request.parameter(name).strip();
    }

    private int number(String name, int otherwise) {
        return value(name).isEmpty() ? otherwise : Integer.parseInt(value(name));
    }

    private Optional<Wrong> wrong(String name, String why) {
        return Optional.of(new Wrong(
                name,
                new Result(
                        Status.INVALID_PARAMETER, name + "=" + value(name) + " of " + request.resource() + " " + why)));
    }
}
