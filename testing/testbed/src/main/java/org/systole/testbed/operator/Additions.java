package org.systole.testbed.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/** Draws new resources and groups for what is free. */
final class Additions {
    private final Random random;
    private final Elements elements;
    private final Values values;
    private int made;

    Additions(Random random, Elements elements, Values values) {
        this.random = random;
        this.elements = elements;
        this.values = values;
    }

    /** A server with all it needs, a disk, an address, or both in a group. */
    Optional<Change> any(Configuration now) {
        made++;
        List<Integer> servers = IntStream.range(0, Supplies.SERVERS)
                .filter(server -> isPossible(elements.server(server), now))
                .boxed()
                .toList();
        if (!servers.isEmpty() && random.nextInt(3) == 0) {
            return values.any(servers).map(server -> of(Change.Kind.ADD, elements.server(server)));
        }
        List<Resource> members = new ArrayList<>();
        int what = random.nextInt(3);
        if (what != 0) {
            members.add(Elements.address("address" + made, values.freeAddress(now)));
        }
        if (what != 1) {
            values.any(values.freeDisks(now)).ifPresent(disk -> members.add(Elements.mount("disk" + made, disk)));
        }
        List<Resource> grouped = members.size() < 2
                ? members
                : members.stream().map(member -> member.in("pair" + made)).toList();
        return isPossible(grouped, now) ? Optional.of(of(Change.Kind.ADD, grouped)) : Optional.empty();
    }

    /** Whether neither names nor addresses nor disks of these are taken. */
    static boolean isPossible(List<Resource> members, Configuration now) {
        return !members.isEmpty()
                && members.stream()
                        .noneMatch(member -> now.resources().stream()
                                .anyMatch(other ->
                                        isSame(member, other) || other.unit().equals(member.unit())));
    }

    private static boolean isSame(Resource one, Resource other) {
        return one.id().equals(other.id())
                || one.isAddress() && other.isAddress() && one.parameter("ip").equals(other.parameter("ip"))
                || one.isMount() && other.isMount() && Soundness.disk(one) == Soundness.disk(other);
    }

    /** What is typed to add one unit. */
    static Change of(Change.Kind kind, List<Resource> members) {
        String unit = members.get(0).unit();
        String element =
                members.get(0).group().isEmpty() ? Elements.primitive(members.get(0)) : Elements.group(unit, members);
        return Change.typed(kind, unit, List.of("cibadmin", "-C", "-o", "resources", "-X", element));
    }

    /** Whether a server's address or storage is this resource. */
    static boolean carriesServer(Resource resource, Configuration now) {
        return !resource.isDaemon()
                && resource.id().matches("server\\d_.*")
                && now.units().get(resource.unit()).stream().anyMatch(Resource::isDaemon);
    }
}
