package org.systole.testbed.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Draws values for parameters: others that are right, wrong ones, and the right one in place of a wrong one. */
final class Values {
    private static final List<String> OPTIONS = List.of("noatime", "nodev,nosuid", "noexec", "nodev,noatime");

    private final Random random;
    private final Supplies supplies;

    Values(Random random, Supplies supplies) {
        this.random = random;
        this.supplies = supplies;
    }

    <T> Optional<T> any(List<T> of) {
        return of.isEmpty() ? Optional.empty() : Optional.of(of.get(random.nextInt(of.size())));
    }

    /** An address that no resource has. */
    String freeAddress(Configuration now) {
        List<String> free = new ArrayList<>(supplies.freeAddresses());
        now.resources().forEach(resource -> free.remove(resource.parameter("ip")));
        return any(free).orElseThrow();
    }

    /** Disks that no resource has, without those of the servers. */
    List<Integer> freeDisks(Configuration now) {
        Set<Integer> taken = now.resources().stream()
                .filter(Resource::isMount)
                .map(Soundness::disk)
                .collect(Collectors.toCollection(TreeSet::new));
        return Supplies.freeDisks().stream()
                .filter(disk -> !taken.contains(disk))
                .toList();
    }

    /** Another value for one of its parameters, one that the kernel shows. */
    Map.Entry<String, String> other(Resource resource) {
        if (resource.isDaemon()) {
            return Map.entry("pidfile", "/run/" + resource.parameter("alias") + "." + random.nextInt(1000) + ".pid");
        }
        if (resource.isMount()) {
            List<String> others = OPTIONS.stream()
                    .filter(options -> !options.equals(resource.parameter("options")))
                    .toList();
            return Map.entry("options", any(others).orElseThrow());
        }
        return random.nextBoolean()
                ? Map.entry("cidr_netmask", resource.parameter("cidr_netmask").equals("32") ? "24" : "32")
                : Map.entry("iflabel", "l" + random.nextInt(1000));
    }

    /** Whether it can be in another place without harm to a server that stands on it. */
    boolean isFree(Resource resource) {
        return resource.isAddress() && supplies.freeAddresses().contains(resource.parameter("ip"))
                || resource.isMount() && Supplies.freeDisks().contains(Soundness.disk(resource));
    }

    /** Another address, or another directory for the same disk. */
    Map.Entry<String, String> otherPlace(Resource resource, Configuration now) {
        if (resource.isAddress()) {
            return Map.entry("ip", freeAddress(now));
        }
        List<String> directories = Supplies.directories(Soundness.disk(resource));
        boolean atFirst = resource.parameter("directory").equals(directories.get(0));
        return Map.entry("directory", directories.get(atFirst ? 1 : 0));
    }

    /** A slip of the fingers; the resource cannot start with it. */
    Map.Entry<String, String> mistyped(Resource resource) {
        if (resource.isDaemon()) {
            return Map.entry("create_storage", "maybe");
        }
        if (resource.isMount()) {
            return random.nextBoolean() ? Map.entry("fstype", "ext44") : Map.entry("directory", "san/0");
        }
        return random.nextBoolean() ? Map.entry("ip", supplies.network() + "1011") : Map.entry("cidr_netmask", "244");
    }

    /** What a resource that is not sound needs to be so again. */
    Map.Entry<String, String> corrected(Resource resource, Configuration now) {
        if (resource.isDaemon()) {
            return Map.entry("create_storage", "yes");
        }
        if (resource.isMount()) {
            return resource.parameter("fstype").equals("ext4")
                    ? Map.entry(
                            "directory",
                            Supplies.directories(Soundness.disk(resource)).get(0))
                    : Map.entry("fstype", "ext4");
        }
        if (!Set.of("24", "32").contains(resource.parameter("cidr_netmask"))) {
            return Map.entry("cidr_netmask", "24");
        }
        String server = resource.id().replaceFirst("^server(\\d)_address.*", "$1");
        return Map.entry(
                "ip", server.length() == 1 ? supplies.serverAddress(Integer.parseInt(server)) : freeAddress(now));
    }
}
