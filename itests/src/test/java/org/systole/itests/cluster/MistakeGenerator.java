package org.systole.itests.cluster;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.testbed.Bed;

/** Valid commands with one realistic error each, and what an operator would type to undo them. */
final class MistakeGenerator {
    static final List<List<String>> FAULTY_UPDATES = List.of(
            List.of("\"file\"", "\"path\""),
            List.of("optionalSecret", "requiredSecret"),
            List.of("demo:Site", "demo:Stie"),
            List.of("Files.exists", "Files.notExists"));

    private final Random random;
    private final Bed bed;

    record Mistake(String command, String undo) {}

    /** Each kind has a running resource with the first parameters. The second are free for a new one. */
    record Kind(String id, String agent, String running, String free, List<String> taken) {}

    MistakeGenerator(long seed, Bed bed) {
        this.random = new Random(seed);
        this.bed = bed;
    }

    List<Kind> kinds() {
        return List.of(
                new Kind(
                        "vip",
                        "IPaddr2",
                        "ip=" + bed.addresses().virtual(1) + " cidr_netmask=24",
                        "ip=" + bed.addresses().virtual(2) + " cidr_netmask=24",
                        List.of(
                                "ip=" + bed.addresses().node(1),
                                "ip=" + bed.addresses().node(2),
                                "ip=" + bed.addresses().node(3),
                                "ip=127.0.0.1",
                                "ip=" + bed.addresses().virtual(0))),
                new Kind(
                        "files",
                        "Filesystem",
                        "device=scratch directory=/run/files fstype=tmpfs",
                        "device=/dev/disk/by-label/new directory=/run/new fstype=ext4",
                        List.of(
                                "directory=/run/local",
                                "directory=/san/0",
                                "directory=/san",
                                "directory=/run",
                                "device=/dev/disk/by-label/label0",
                                "device=/run/local-disk")),
                new Kind(
                        "site",
                        "ocf:demo:Site",
                        "file=/run/site",
                        "file=/run/other pin=1234",
                        List.of("file=relative", "file=/missing/file")));
    }

    Mistake next() {
        Kind kind = pick(kinds());
        int choice = random.nextInt(10);
        if (choice == 0) {
            return new Mistake(
                    "systole plugin install /var/tmp/faulty" + random.nextInt(FAULTY_UPDATES.size()) + ".jar",
                    "systole plugin rollback demo.site");
        }
        if (choice < 4) {
            return new Mistake(
                    "systole resource update " + kind.id() + " " + withError(kind.running(), kind),
                    "systole resource update " + kind.id() + " " + kind.running());
        }
        String options = pick(List.of("", "", " --disabled", " --force"));
        return new Mistake(
                "systole resource create new " + kind.agent() + " " + withError(kind.free(), kind) + options,
                "systole resource delete new --force");
    }

    private String withError(String parameters, Kind kind) {
        Map<String, String> values = new TreeMap<>();
        Stream.of(parameters.split(" ")).forEach(pair -> put(values, pair));
        String name = pick(List.copyOf(values.keySet()));
        String other = pick(values.keySet().stream()
                .filter(key -> values.size() == 1 || !key.equals(name))
                .toList());
        switch (random.nextInt(8)) {
            case 0 -> values.put(misspell(name), values.remove(name));
            case 1 -> values.put(name, misspell(values.get(name)));
            case 2 -> values.put(name, other.equals(name) ? name : values.put(other, values.get(name)));
            case 3 -> values.put(name, "");
            case 4 -> values.put(name, values.get(name).repeat(2));
            default -> put(values, pick(kind.taken()));
        }
        return values.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    private static void put(Map<String, String> values, String pair) {
        values.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
    }

    /** Near the end, so that a path stays in the node's own /run. */
    private String misspell(String text) {
        return new StringBuilder(text)
                .insert(text.length() - random.nextInt(2), 'x')
                .toString();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
