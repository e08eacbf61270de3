package org.systole.testbed.operator;

import java.util.List;
import java.util.Set;

/** Whether a resource can start at all with the values it has: the operator mistypes now and then. */
final class Soundness {
    private final Supplies supplies;

    Soundness(Supplies supplies) {
        this.supplies = supplies;
    }

    /** @param before what starts before it in its group */
    boolean isSound(Resource resource, List<Resource> before) {
        if (resource.isAddress()) {
            return resource.parameter("ip").matches("\\d+\\.\\d+\\.\\d+\\.(1\\d\\d|\\d\\d)")
                    && resource.parameter("ip").startsWith(supplies.network())
                    && Set.of("", "24", "32").contains(resource.parameter("cidr_netmask"));
        }
        if (resource.isMount()) {
            return isMountable(resource);
        }
        return Set.of("", "yes", "no").contains(resource.parameter("create_storage"))
                && resource.parameter("pidfile").startsWith("/run/")
                && before.stream().anyMatch(other -> isAddressOf(other, resource))
                && before.stream().anyMatch(other -> isStorageOf(other, resource));
    }

    boolean isSound(Resource resource, Configuration now) {
        List<Resource> unit = now.units().get(resource.unit());
        return isSound(resource, unit.subList(0, unit.indexOf(resource)));
    }

    boolean areSound(Configuration now) {
        return now.resources().stream().allMatch(resource -> isSound(resource, now));
    }

    /** Whether it cannot start for a value of its own, not for one of those before it. */
    boolean isWrong(Resource resource, Configuration now) {
        List<Resource> unit = now.units().get(resource.unit());
        return !isSound(resource, now)
                && unit.subList(0, unit.indexOf(resource)).stream().allMatch(before -> isSound(before, now));
    }

    private static boolean isMountable(Resource mount) {
        String device = mount.parameter("device");
        if (!device.matches("/dev/disk/by-label/label[0-" + (Supplies.DISKS - 1) + "]")) {
            return false;
        }
        return Supplies.directories(disk(mount)).contains(mount.parameter("directory"))
                && Set.of("", "ext4").contains(mount.parameter("fstype"))
                && List.of(mount.parameter("options").split(",")).stream()
                        .allMatch(option -> option.isEmpty() || Supplies.OPTIONS.contains(option));
    }

    /** The number of a mount's disk. */
    static int disk(Resource mount) {
        return Integer.parseInt(mount.parameter("device").replaceFirst(".*\\D", ""));
    }

    private boolean isAddressOf(Resource address, Resource daemon) {
        return address.isAddress() && address.parameter("ip").equals(supplies.serverAddress(server(daemon)));
    }

    private static boolean isStorageOf(Resource mount, Resource daemon) {
        return mount.isMount()
                && disk(mount) == server(daemon)
                && mount.parameter("directory")
                        .equals(Supplies.directories(server(daemon)).get(0))
                && !mount.parameter("options").contains("ro");
    }

    /** The number of a daemon's server, by its alias. */
    static int server(Resource daemon) {
        return Integer.parseInt(daemon.parameter("alias").replaceFirst("\\D+", "")) - 1;
    }
}
