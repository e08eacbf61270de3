package org.systole.cib.verify;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.systole.cib.Element;

/** What may be on one node only must be configured once: addresses, and devices of local file systems. */
final class AddressRule implements Rule {
    private static final Map<String, List<String>> ADDRESSES = Map.of(
            "IPaddr", List.of("ip"),
            "IPaddr2", List.of("ip"),
            "IPv6addr", List.of("ipv6addr"));

    /** The types that may mount one path several times. A bind mount has the type {@code none}. */
    private static final Set<String> SHARED = Set.of("ocfs2", "gfs2", "gfs", "none");

    @Override
    public void check(Document document, Report report) {
        Map<String, Occurrence> addresses = new TreeMap<>();
        Map<String, Occurrence> devices = new TreeMap<>();
        document.all("primitive").forEach(p -> {
            String type = document.definition(p).attribute("type", "");
            ADDRESSES.getOrDefault(type, List.of()).stream()
                    .flatMap(n -> parameter(document, p, n).stream())
                    .map(AddressRule::address)
                    .forEach(a -> address(document, addresses.putIfAbsent(a, p), p, a, report));
            String fstype = parameter(document, p, "fstype").orElse("");
            if (type.startsWith("Filesystem") && !SHARED.contains(fstype)) {
                parameter(document, p, "device")
                        .filter(d -> fstype.equals("zfs") || isLocal(d))
                        .ifPresent(d -> mounted(devices.putIfAbsent(diskName(d), p), p, d, report));
            }
        });
    }

    /** What the pairs of two resources have in common if they name the same address or device. */
    static Optional<String> key(Element pair) {
        String value = pair.attribute("value", "");
        return switch (pair.attribute("name", "")) {
            case "ip", "ipv6addr" -> Optional.of("address " + address(value));
            case "device" -> Optional.of("device " + diskName(value));
            default -> Optional.empty();
        };
    }

    private static Optional<String> parameter(Document document, Occurrence primitive, String name) {
        return Document.parameter(primitive.element(), name)
                .or(() -> Document.parameter(document.definition(primitive), name))
                .map(n -> n.attribute("value", ""))
                .filter(v -> !v.isBlank());
    }

    /** One spelling for each label or UUID. Whether a label and a path are the same disk is known only on a node. */
    private static String diskName(String device) {
        return device.strip()
                .replace("\"", "")
                .replaceFirst("^(LABEL=|-L\\s*|--label[=\\s]\\s*)", "/dev/disk/by-label/")
                .replaceFirst("^(UUID=|-U\\s*|--uuid[=\\s]\\s*)", "/dev/disk/by-uuid/")
                .replaceFirst("^PARTLABEL=", "/dev/disk/by-partlabel/")
                .replaceFirst("^PARTUUID=", "/dev/disk/by-partuuid/");
    }

    /** Whether it is a disk or an image, and neither a server's export nor a mere name such as {@code tmpfs}. */
    private static boolean isLocal(String device) {
        String name = diskName(device);
        return name.startsWith("/") && !name.startsWith("//");
    }

    private static String address(String text) {
        String bare = text.strip().toLowerCase(Locale.ROOT);
        int slash = bare.indexOf('/');
        return slash < 0 ? bare : bare.substring(0, slash);
    }

    /**
     * Twice is right where one is on the loopback device, which answers nobody who asks for the address: so the servers
     * behind a director of LVS have it. On one node with the other it would take the packets away from that.
     */
    private static void address(Document document, Occurrence first, Occurrence second, String address, Report report) {
        if (first == null) {
            return;
        }
        String sentence =
                second.text() + " has the same address " + address + " as " + first.text() + line(first.element());
        String one = device(document, first);
        String other = device(document, second);
        if (loopback(one) != loopback(other) && !apart(document, first, second)) {
            report.mistake(
                    "duplicate-address",
                    second,
                    sentence + ", one of them on the loopback device",
                    "keep them on different nodes with a colocation of -INFINITY",
                    Finding.Mistake.CERTAIN);
        } else if (!loopback(one) && !loopback(other) && one.equals(other)) {
            report.error(
                    "duplicate-address",
                    second,
                    sentence,
                    "an address can be active on only one node; change one of the addresses");
        } else if (!loopback(one) && !loopback(other)) {
            report.mistake(
                    "duplicate-address",
                    second,
                    sentence + ", on another network device",
                    "this is correct only if the two networks are not connected; otherwise change one of"
                            + " the addresses",
                    Finding.Mistake.CERTAIN);
        }
    }

    private static String device(Document document, Occurrence primitive) {
        return parameter(document, primitive, "nic").orElse("").strip().replaceFirst(":.*", "");
    }

    private static boolean loopback(String device) {
        return device.equals("lo");
    }

    /** Whether a colocation keeps the two on different nodes. */
    private static boolean apart(Document document, Occurrence first, Occurrence second) {
        return document.all("rsc_colocation")
                .map(Occurrence::element)
                .filter(c -> c.attribute("score", "").matches("(?i)-inf(inity)?"))
                .anyMatch(c -> in(document, c, "rsc", first) && in(document, c, "with-rsc", second)
                        || in(document, c, "rsc", second) && in(document, c, "with-rsc", first));
    }

    private static boolean in(Document document, Element constraint, String end, Occurrence primitive) {
        return document.primitivesOf(constraint.attribute(end, "")).stream()
                .anyMatch(p -> p.id().equals(primitive.id()));
    }

    private static void mounted(Occurrence first, Occurrence second, String device, Report report) {
        if (first != null) {
            report.mistake(
                    "duplicate-device",
                    second,
                    second.text() + " mounts the same device " + device + " as " + first.text() + line(first.element()),
                    "mounting a local file system on two nodes at once corrupts it; change one of the devices",
                    Finding.Mistake.CERTAIN);
        }
    }

    private static String line(Element element) {
        int line = element.location().line();
        return line > 0 ? " on line " + line : "";
    }
}
