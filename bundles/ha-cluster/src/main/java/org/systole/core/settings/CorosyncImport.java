package org.systole.core.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.systole.cib.Element;

/** Converts {@code corosync.conf} into the settings of {@code ha.cf}. Each link becomes a unicast network. */
final class CorosyncImport {
    private static final int MAX_LINKS = 8;
    private static final long MIN_DEADTIME_MILLIS = 3000;
    private static final String CONVERTED =
            "totem\\.(version|token|token_coefficient)|quorum\\.provider|nodelist\\.node\\.(name|nodeid|ring[0-7]_addr)";

    private final Element conf;
    private final LocalNetwork network;
    private final List<String> notes = new ArrayList<>();

    CorosyncImport(Element conf, LocalNetwork network) {
        this.conf = conf;
        this.network = network;
    }

    String media(int port) throws BadSettings {
        StringBuilder lines = new StringBuilder("udpport " + port + "\n");
        Set<String> devices = new TreeSet<>();
        for (int link = 0; link < MAX_LINKS; link++) {
            String key = "ring" + link + "_addr";
            if (CorosyncConf.nodes(conf).stream()
                    .noneMatch(node -> node.attribute(key).isPresent())) {
                continue;
            }
            List<String> addresses = addresses(key);
            String device = addresses.stream()
                    .flatMap(address -> network.deviceOf(address).stream())
                    .findFirst()
                    .orElseThrow(() -> CorosyncConf.error(
                            conf.childOrEmpty("nodelist"),
                            "no " + key + " belongs to this machine; run the command on a node, with its links up"));
            if (devices.add(device)) {
                addresses.forEach(address -> lines.append("ucast " + device + " " + address + "\n"));
            } else {
                notes.add("link " + link + " was not imported, because an earlier link also uses " + device);
            }
        }
        if (devices.isEmpty()) {
            throw CorosyncConf.error(conf.childOrEmpty("nodelist"), "the nodes have no addresses; add ring0_addr");
        }
        notes.add("the nodes use port " + port
                + " and others that the firewall must allow; see docs/reference/security.md#ports");
        return lines.toString();
    }

    private List<String> addresses(String key) throws BadSettings {
        List<String> addresses = new ArrayList<>();
        for (Element node : CorosyncConf.nodes(conf)) {
            Optional<String> address = node.attribute(key)
                    .filter(value -> !value.isEmpty())
                    .flatMap(value ->
                            Addresses.unicastProblem(value).isEmpty() ? Optional.of(value) : network.resolve(value))
                    .map(value -> Addresses.plain(value, ""));
            if (address.isEmpty()
                    || addresses.contains(address.get())
                    || address.get().startsWith("127.")) {
                throw CorosyncConf.error(
                        node,
                        key + " of this node is missing, repeated, unknown to the resolver, or a"
                                + " loopback address; write the address at which the other nodes reach it");
            }
            addresses.add(address.get());
        }
        return addresses;
    }

    /** keepalive, deadtime and initdead. A site that raised the token timeout needs the same tolerance here. */
    List<String> times() throws BadSettings {
        // As corosync.conf(5) defines it. Corosync's consensus timeout has no counterpart.
        long token = millis("token", "3000")
                + Math.max(0, CorosyncConf.nodes(conf).size() - 2) * millis("token_coefficient", "650");
        long deadtime = Math.max(MIN_DEADTIME_MILLIS, token);
        return List.of("500ms", deadtime + "ms", Math.max(30_000, 2 * deadtime) + "ms");
    }

    private long millis(String name, String otherwise) throws BadSettings {
        Element totem = conf.childOrEmpty("totem");
        String text = totem.attribute(name, otherwise);
        if (!text.matches("[0-9]{1,7}")) {
            throw CorosyncConf.error(totem, name + " is not a number of milliseconds; correct it");
        }
        return Long.parseLong(text);
    }

    /** What was not imported. Values are omitted, because one may be a key. */
    List<String> notes() {
        List<String> all = new ArrayList<>(notes);
        Set<String> ignored = new TreeSet<>();
        collect("", conf, ignored);
        ignored.removeIf(name -> name.matches(CONVERTED));
        for (String option : CorosyncConf.clusterOptions(conf).keySet()) {
            ignored.remove("quorum." + option.replace('-', '_'));
            if (!option.equals("two-node")) {
                all.add(option + " is a cluster option; unless you use systole migrate, run: systole property set "
                        + option + "=true");
            }
        }
        all.addAll(CorosyncConf.quorumDifferences(conf));
        if (!ignored.isEmpty()) {
            all.add("not imported from " + conf.location().source() + ": " + String.join(", ", ignored));
        }
        return all;
    }

    private static void collect(String prefix, Element section, Set<String> names) {
        section.attributes().keySet().forEach(name -> names.add(prefix + name));
        section.children().forEach(child -> collect(prefix + child.name() + ".", child, names));
    }
}
