package org.systole.core.settings;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.text.FileText;
import org.systole.core.settings.HaCf.Medium;
import org.systole.core.settings.NodeSettings.Transport;
import org.systole.support.CommandLines;
import org.systole.support.InputLimit;

/** Makes a node's settings of {@code ha.cf} and {@code authkeys} in its directory and of the machine it is on. */
public final class SettingsFiles {
    /** The file with this node's name, which is read if ha.cf does not list the host name. */
    public static final String NODE_NAME = "node-name";

    private final Path base;
    private final LocalNetwork network;

    public SettingsFiles(Path base, LocalNetwork network) {
        this.base = base;
        this.network = network;
    }

    /**
     * What was read.
     *
     * @param notes what was ignored or looks unwise; worth a warning each
     */
    public record Loaded(NodeSettings settings, List<String> notes) {
        public Loaded {
            notes = List.copyOf(notes);
        }
    }

    /** The machine's own name, as {@code uname -n} prints it. */
    public static String hostName() throws BadSettings {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException e) {
            throw new BadSettings(
                    "cannot determine this machine's host name; specify it with --node: " + e.getMessage());
        }
    }

    /**
     * Reads both files and compares them with this machine.
     *
     * @param self the name given at the start; empty for the machine's own
     */
    public Loaded load(Optional<String> self) throws BadSettings {
        return load(self, false);
    }

    /** The same for a node that may be a witness, which ignores the watchdog: nobody waits for its reset. */
    public Loaded load(Optional<String> self, boolean witness) throws BadSettings {
        Path path = base.resolve("ha.cf");
        HaCf haCf = HaCf.parse(path.toString(), lines(path));
        KeyRing keys = AuthKeys.read(base.resolve("authkeys"));
        NodeId name = new NodeId(self.isPresent() ? self.get() : ownName(haCf));
        boolean worker = haCf.nodes().isEmpty();
        if (!worker && keys.isForWorkers()) {
            throw new BadSettings(base.resolve("authkeys") + ": " + AuthKeys.VOTER_WITH_WORKER_KEY);
        }
        Optional<String> unsupported = keys.isForWorkers() ? WorkerKey.unsupportedReason() : Optional.empty();
        if (unsupported.isPresent()) {
            throw new BadSettings(base.resolve("authkeys") + ": " + unsupported.get());
        }
        if (!worker && !haCf.nodes().contains(name)) {
            throw new BadSettings(path + " does not list this node, " + name + " ("
                    + (self.isPresent() ? "as specified at startup" : "uname -n") + "); it lists "
                    + String.join(", ", haCf.nodes().stream().map(NodeId::value).toList())
                    + ". If this machine is one of them and its name has changed, for example through DHCP, restore"
                    + " it with hostnamectl set-hostname NAME, or start with --node NAME. To keep the new name, run"
                    + " systole replace OLD " + name + " on another node");
        }
        List<String> notes = new ArrayList<>(haCf.notes());
        List<Transport> all = worker ? List.of(further(haCf.medium())) : transports(path, haCf, name, notes);
        NodeSettings settings = new NodeSettings(
                name, haCf.nodes(), base, haCf.keepalive(), haCf.deadtime(), haCf.initdead(), all.get(0), keys);
        settings = settings.with(new NodeSettings.Networks(all.subList(1, all.size()), haCf.physical()));
        if (haCf.watchdog().isPresent() && !witness) {
            HaCf.Watchdog dog = haCf.watchdog().get();
            settings = settings.with(WatchdogSettings.of(path + ": ", Path.of(dog.device()), dog.timeout()));
        }
        return new Loaded(settings, notes);
    }

    private String ownName(HaCf haCf) throws BadSettings {
        Path file = base.resolve(NODE_NAME);
        return haCf.nodes().contains(new NodeId(hostName())) || Files.notExists(file)
                ? hostName()
                : lines(file).stream()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .findFirst()
                        .orElse(hostName());
    }

    static List<String> lines(Path path) throws BadSettings {
        try {
            return FileText.lines(InputLimit.SETTINGS.read(path));
        } catch (NoSuchFileException e) {
            throw new BadSettings(path + " does not exist; create it with: systole configure "
                    + CommandLines.quote(path.getParent()) + " MCAST-ADDRESS KEY NODE...");
        } catch (AccessDeniedException e) {
            throw new BadSettings("no permission to read " + path + "; run this as root");
        } catch (IOException e) {
            throw new BadSettings(path + " cannot be read: " + e.getMessage());
        }
    }

    /** Only the first network that is available gets its local address now. */
    private List<Transport> transports(Path path, HaCf haCf, NodeId self, List<String> notes) throws BadSettings {
        List<Transport> all = new ArrayList<>(
                haCf.media().stream().map(SettingsFiles::further).toList());
        List<BadSettings> failures = new ArrayList<>();
        for (int index = 0; index < all.size(); index++) {
            Medium medium = haCf.media().get(index);
            try {
                all.set(index, transport(path, haCf, medium, self, notes));
                failures.forEach(
                        failure -> notes.add(failure.getMessage() + ". The node starts with " + medium.device()));
                return all;
            } catch (BadSettings e) {
                failures.add(e);
                // Without its own ucast line, the node could not recognize its address when that appears.
                if (!e.isTemporary()
                        || (medium instanceof Medium.Unicast unicast
                                && unicast.addresses().size() < haCf.nodes().size())) {
                    break;
                }
            }
        }
        throw failures.get(0);
    }

    private Transport transport(Path path, HaCf haCf, Medium configured, NodeId self, List<String> notes)
            throws BadSettings {
        if (configured instanceof Medium.Multicast medium) {
            String address = addressOf(path, medium.device(), medium.group(), self);
            return new Transport.Multicast(medium.device(), address, medium.group(), medium.port(), medium.ttl());
        }
        Medium.Unicast medium = (Medium.Unicast) configured;
        List<String> peers = new ArrayList<>(medium.addresses());
        // Every loopback address is local, so nodes on one machine take theirs in the order of the node list.
        if (peers.size() == haCf.nodes().size() && peers.stream().allMatch(peer -> peer.startsWith("127."))) {
            return new Transport.Unicast(peers.get(haCf.nodes().indexOf(self)), peers, medium.port());
        }
        Optional<String> listed = peers.stream()
                .filter(peer -> network.deviceOf(peer).isPresent())
                .findFirst();
        String own = listed.isPresent() ? listed.get() : addressOf(path, medium.device(), peers.get(0), self);
        if (listed.isEmpty()) {
            requireRoutableAddress(path, medium, own);
            // The extra line may be that of a removed node, so this is no reason to wait.
            if (peers.size() >= haCf.nodes().size()) {
                notes.add("this machine has none of the ucast addresses in " + path + ", so the node uses " + own
                        + "; if one of them is assigned to it later, restart the node");
            }
        }
        peers.remove(own);
        // One more may be that of a node which was removed: its address is not known by name, and does no harm.
        if (peers.size() < haCf.nodes().size() - 1) {
            throw new BadSettings(
                    path + " has ucast lines for " + peers.size() + " nodes other than this one, but lists "
                            + (haCf.nodes().size() - 1) + "; write one ucast line per node, the same on every node");
        }
        peers.add(haCf.nodes().indexOf(self), own);
        return new Transport.Unicast(own, peers, medium.port());
    }

    private void requireRoutableAddress(Path path, Medium.Unicast medium, String own) throws BadSettings {
        List<String> assigned = network.addressesLike(own).getOrDefault(medium.device(), List.of());
        if (assigned.stream().allMatch(Addresses::isLinkLocal)
                && medium.addresses().stream().noneMatch(Addresses::isLinkLocal)) {
            throw BadSettings.temporary("network device " + medium.device() + ", specified in " + path
                    + ", has only the link-local address " + own + "; assign the address that the other nodes use");
        }
    }

    /** A network that is not there yet may come later, so nothing is looked up now. */
    private static Transport further(Medium medium) {
        if (medium instanceof Medium.Multicast m) {
            return new Transport.Multicast(m.device(), "", m.group(), m.port(), m.ttl());
        }
        Medium.Unicast u = (Medium.Unicast) medium;
        return new Transport.Unicast("", u.addresses(), u.port());
    }

    /**
     * The address of the device that the node's name stands for; the device's first if it stands for another.
     *
     * @param like an address of the kind that is wanted
     */
    private String addressOf(Path path, String device, String like, NodeId self) throws BadSettings {
        List<String> addresses = network.addressesLike(like).get(device);
        if (addresses == null) {
            throw BadSettings.temporary(path + " specifies network device " + device
                    + ", which does not exist or is down, or has no address; available devices: "
                    + String.join(", ", network.addresses().keySet()) + "; see: ip -br addr");
        }
        if (addresses.isEmpty()) {
            throw BadSettings.temporary("network device " + device + ", specified in " + path
                    + ", has no " + (Addresses.isIpv6(like) ? "IPv6" : "IPv4")
                    + " address; assign one, or specify another device");
        }
        return addresses.size() == 1 || Addresses.isIpv6(like) // then no name server has to be asked
                ? addresses.get(0)
                : network.resolve(self.value()).filter(addresses::contains).orElse(addresses.get(0));
    }
}
