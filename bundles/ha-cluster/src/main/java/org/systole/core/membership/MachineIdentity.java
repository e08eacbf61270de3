package org.systole.core.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.linux.KernelFile;

/**
 * The identifiers of a machine that a copy of its disk does not carry along. They distinguish a reboot, which proves
 * that the previous boot has ended, from a clone, which proves nothing.
 *
 * @param id the firmware's ID of the machine, or empty; the boot if the machine has no identifier at all
 * @param addresses the hardware addresses of its network interfaces
 */
record MachineIdentity(String id, SortedSet<String> addresses) {
    private static final List<String> FIRMWARE_IDS = List.of(
            "class/dmi/id/product_uuid", "firmware/devicetree/base/vm,uuid", "firmware/devicetree/base/serial-number");

    /** Values of {@code addr_assign_type}. */
    private static final String PERMANENT = "0";

    private static final String RANDOM = "1";

    /** Values of {@code type}: Ethernet and InfiniBand. */
    private static final List<String> LINK_TYPES = List.of("1", "32");

    /** An InfiniBand address ends with the port's GUID. The part before it can change at each boot. */
    private static final int GUID_LENGTH = "00:11:22:33:44:55:66:77".length();

    /** @param boot identifies a machine without any identifier, so that its next boot counts as another machine */
    static MachineIdentity read(Path sys, String boot) throws IOException {
        String firmware = FIRMWARE_IDS.stream()
                .map(file -> text(sys.resolve(file)))
                .filter(id -> !id.isEmpty())
                .findFirst()
                .orElse("");
        SortedSet<String> addresses = addresses(sys.resolve("class/net"));
        return new MachineIdentity(firmware.isEmpty() && addresses.isEmpty() ? "boot " + boot : firmware, addresses);
    }

    /** Reads what {@link #format} wrote. */
    static MachineIdentity parse(String text) {
        List<String> lines = text.lines().map(String::strip).toList();
        return new MachineIdentity(
                lines.isEmpty() ? "" : lines.get(0), nonEmpty(lines.stream().skip(1)));
    }

    String format() {
        return Stream.concat(Stream.of(id), addresses.stream()).collect(Collectors.joining("\n"));
    }

    /** Whether this can be the recorded machine. One interface in common suffices, because others may be replaced. */
    boolean matches(MachineIdentity recorded) {
        return (recorded.id.isEmpty() || recorded.id.equals(id))
                && (recorded.addresses.isEmpty() || !Collections.disjoint(recorded.addresses, addresses));
    }

    /**
     * The permanent addresses of network cards. Other addresses count only on a machine without one, such as a
     * container, because they often come from a file that a clone has too.
     */
    private static SortedSet<String> addresses(Path net) throws IOException {
        if (!Files.isDirectory(net)) {
            return new TreeSet<>();
        }
        List<Path> links;
        try (Stream<Path> all = Files.list(net)) {
            links = all.filter(link -> LINK_TYPES.contains(text(link.resolve("type"))))
                    .toList();
        }
        SortedSet<String> permanent = nonEmpty(links.stream().map(MachineIdentity::permanentAddress));
        return permanent.isEmpty() ? nonEmpty(links.stream().map(MachineIdentity::assignedAddress)) : permanent;
    }

    private static String permanentAddress(Path link) {
        if (!Files.exists(link.resolve("device"))) {
            return "";
        }
        return text(link.resolve("addr_assign_type")).equals(PERMANENT)
                ? address(link.resolve("address"))
                : address(link.resolve("bonding_slave/perm_hwaddr"));
    }

    private static String assignedAddress(Path link) {
        boolean usable =
                !text(link.resolve("addr_assign_type")).equals(RANDOM) && !Files.exists(link.resolve("bridge"));
        return usable ? address(link.resolve("address")) : "";
    }

    private static String address(Path file) {
        String address = text(file);
        return address.matches("[0:]*") ? "" : address.substring(Math.max(0, address.length() - GUID_LENGTH));
    }

    private static SortedSet<String> nonEmpty(Stream<String> values) {
        return values.filter(value -> !value.isEmpty()).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String text(Path file) {
        return KernelFile.text(file).orElse("").replace("\0", "").strip().toLowerCase(Locale.ROOT);
    }
}
