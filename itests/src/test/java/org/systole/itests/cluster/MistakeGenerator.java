package org.systole.itests.cluster;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.testbed.Bed;

/** Valid changes with one realistic error each. */
final class MistakeGenerator {
    static final List<List<String>> FAULTY_UPDATES = List.of(
            List.of("\"file\"", "\"path\""),
            List.of("optionalSecret", "requiredSecret"),
            List.of("demo:Site", "demo:Stie"),
            List.of("Files.exists", "Files.notExists"));

    private final Random random;
    private final Bed bed;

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
                        "ocf:heartbeat:IPaddr2",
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
                        "ocf:heartbeat:Filesystem",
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

    boolean oneIn(int chances) {
        return random.nextInt(chances) == 0;
    }

    String faultyUpdate() {
        return "/var/tmp/faulty" + random.nextInt(FAULTY_UPDATES.size()) + ".jar";
    }

    MistakenChange next() {
        Kind kind = pick(kinds());
        Map<String, String> meta = oneIn(4) ? Map.of("target-role", "Stopped") : Map.of();
        return switch (random.nextInt(14)) {
            case 0 -> new MistakenChange.Option(misspell("stonith-enabled"), "true");
            case 1 -> new MistakenChange.Option("no-quorum-policy", misspell("freeze"));
            case 2 -> new MistakenChange.Location(kind.id(), misspell("node2"));
            case 3 -> new MistakenChange.Alert(misspell("webhook"));
            case 4 -> created(misspell(kind.agent()), parse(kind.free()), meta);
            case 5 -> created(kind.agent(), parse(kind.free()), Map.of(misspell("target-role"), "Stopped"));
            case 6, 7, 8 -> updated(kind);
            default -> created(kind.agent(), withError(kind.free(), kind), meta);
        };
    }

    private static MistakenChange created(String agent, Map<String, String> parameters, Map<String, String> meta) {
        return new MistakenChange.Resource(
                MistakenChange.Resource.NEW, agent, parameters, meta, "systole resource delete new --force");
    }

    /** A file replaces all parameters, and a command only those that it names. So both name the old ones too. */
    private MistakenChange updated(Kind kind) {
        Map<String, String> parameters = parse(kind.running());
        parameters.putAll(withError(kind.running(), kind));
        return new MistakenChange.Resource(
                kind.id(),
                kind.agent(),
                parameters,
                Map.of(),
                "systole resource update " + kind.id() + " " + kind.running());
    }

    private static Map<String, String> parse(String parameters) {
        Map<String, String> values = new TreeMap<>();
        Stream.of(parameters.split(" ")).forEach(pair -> put(values, pair));
        return values;
    }

    private Map<String, String> withError(String parameters, Kind kind) {
        Map<String, String> values = parse(parameters);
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
        return values;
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
