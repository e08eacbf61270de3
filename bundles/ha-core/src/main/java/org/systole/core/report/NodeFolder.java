package org.systole.core.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.NodeReports.PackedFile;
import org.systole.core.command.NodeReports.Wanted;
import org.systole.core.host.Packed;
import org.systole.core.secret.SecretNamesFile;
import org.systole.support.InputLimit;
import org.systole.support.Redaction;
import org.systole.support.SecretNames;

/**
 * A node's part of a report, made of its directory and of what the running node adds. The log and the state come first,
 * because an overloaded node may not finish. Logs are cut and plans left out when the size limit is reached.
 */
public final class NodeFolder {
    /** Characters of a log that are looked at, however well they pack. */
    private static final int LONGEST_LOG = 8 << 20;

    /** Plans begin before what they lead to. */
    private static final Duration BEFORE = Duration.ofMinutes(1);

    private final Path base;
    private final Supplier<Live> live;

    /**
     * What only a running node knows.
     *
     * @param secrets values that must not be shown
     * @param configuration as the cluster has it
     * @param texts files by name
     */
    public record Live(List<String> secrets, Element configuration, SortedMap<String, String> texts) {
        @Override
        public String toString() {
            return "what a node adds: " + texts.keySet();
        }
    }

    private NodeFolder(Path base, Supplier<Live> live) {
        this.base = base;
        this.live = live;
    }

    /** Of the node that runs in this process. */
    public static NodeFolder running(Path base, Supplier<Live> live) {
        return new NodeFolder(base, live);
    }

    /** Of a node that does not run: what its files alone give. */
    public static NodeFolder stopped(Path base) {
        SecretNames.declare(new SecretNamesFile(base).read());
        return new NodeFolder(base, () -> new Live(List.of(), configuration(base), new TreeMap<>()));
    }

    private static Element configuration(Path base) {
        return document(base.resolve("var/cib.xml"))
                .or(() -> document(base.resolve("cib.xml")))
                .orElseGet(() -> Element.of("cib"));
    }

    private static Optional<Element> document(Path file) {
        try {
            return Optional.of(Xml.parseStored(file.toString(), Files.readString(file)));
        } catch (IOException | Xml.Malformed e) {
            return Optional.empty();
        }
    }

    /** Takes the secrets out of texts that did not come from here. */
    public UnaryOperator<String> masking() {
        return redaction(live.get())::text;
    }

    private Redaction redaction(Live now) {
        return Redaction.of(
                Stream.of(now.secrets().stream(), KnownSecrets.inFiles(base), KnownSecrets.in(now.configuration()))
                        .flatMap(all -> all));
    }

    /** Reads and packs it all; takes seconds where logs are long. */
    public List<PackedFile> files(Wanted wanted) {
        List<PackedFile> files = new ArrayList<>();
        collect(wanted, files::add);
        return files;
    }

    /** The same, and passes on each file as soon as it is ready. */
    public void collect(Wanted wanted, Consumer<PackedFile> files) {
        Live now = live.get();
        Collected collected = new Collected(wanted, redaction(now), files);
        now.texts().forEach(collected::text);
        collected.log(base.resolve("var/log/systole.log"), 2);
        collected.text("machine.txt", Machine.text(base));
        collected.file(base, "ha.cf");
        collected.file(base, "management.conf");
        collected.log(base.resolve("var/log/audit.log"), 4);
        collected.text("cib.xml", Xml.print(Secrets.masked(now.configuration())));
        collected.plans(base.resolve("var/plans"));
        collected.end();
    }

    /** Files on their way into the part. */
    private static final class Collected {
        private final Wanted wanted;
        private final Redaction redaction;
        private final Consumer<PackedFile> files;
        private final List<String> left = new ArrayList<>();
        private int room;

        Collected(Wanted wanted, Redaction redaction, Consumer<PackedFile> files) {
            this.files = files;
            this.wanted = wanted;
            this.redaction = redaction;
            this.room = wanted.largest();
        }

        void text(String name, String text) {
            add(name, wanted.to(), redaction.text(text).getBytes(StandardCharsets.UTF_8));
        }

        private boolean add(String name, Instant at, byte[] content) {
            PackedFile file = PackedFile.of(name, at.getEpochSecond(), content);
            if (file.packed().length > room) {
                left.add(name + " exceeds the size limit");
                return false;
            }
            room -= file.packed().length;
            files.accept(file);
            return true;
        }

        void file(Path base, String name) {
            Path file = base.resolve(name);
            if (Files.exists(file)) {
                try {
                    text(name, new String(InputLimit.CONFIGURATION.read(file), StandardCharsets.UTF_8));
                } catch (IOException e) {
                    left.add(name + " cannot be read: " + e);
                }
            }
        }

        /** @param share the log may take one of so many parts of the room that is left */
        void log(Path file, int share) {
            String name = file.getFileName().toString();
            try {
                String text = redaction.text(
                        LogExcerpt.of(file, wanted.from(), wanted.to(), ZoneId.systemDefault(), LONGEST_LOG));
                int cut = 0;
                while (!text.isEmpty() && packed(text) > room / share) {
                    int half = text.indexOf('\n', text.length() / 2) + 1;
                    cut += half;
                    text = half == 0 ? "" : text.substring(half);
                }
                add(
                        name,
                        wanted.to(),
                        ((cut == 0 ? "" : "(" + cut + " earlier characters are omitted because of the size limit)\n")
                                        + text)
                                .getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                left.add(name + " cannot be read: " + e);
            }
        }

        private static int packed(String text) {
            return PackedFile.of("", 0, text.getBytes(StandardCharsets.UTF_8)).packed().length;
        }

        /** What plans were made of, the newest first, as {@code crm_simulate} takes it. */
        void plans(Path directory) {
            try (Stream<Path> all = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
                List<Path> plans = all.filter(f -> f.getFileName().toString().matches("pe-(input|warn)-\\d+(\\.bz2)?"))
                        .filter(this::isOfThatTime)
                        .sorted(Comparator.comparing(Collected::written).reversed())
                        .toList();
                for (Path plan : plans) {
                    if (!plan(plan)) {
                        left.add("older plans are omitted as well");
                        return;
                    }
                }
            } catch (IOException e) {
                left.add("plans cannot be read: " + e);
            }
        }

        private static Instant written(Path file) {
            try {
                return Files.getLastModifiedTime(file).toInstant();
            } catch (IOException e) {
                return Instant.EPOCH; // it was the oldest, and has made room for another
            }
        }

        private boolean isOfThatTime(Path file) {
            Instant at = written(file);
            return !at.isBefore(wanted.from().minus(BEFORE)) && !at.isAfter(wanted.to());
        }

        private boolean plan(Path file) {
            String name = file.getFileName().toString();
            try {
                byte[] content = Files.readAllBytes(file);
                String plain = new String(Packed.plain(name, content), StandardCharsets.UTF_8);
                String shown = redaction.text(Xml.print(Secrets.masked(Xml.parseStored(name, plain))));
                if (shown.equals(plain)) {
                    return add("plans/" + name, written(file), content); // packing it again is slow
                }
                byte[] masked = shown.getBytes(StandardCharsets.UTF_8);
                return add("plans/" + name, written(file), Packed.is(content) ? Packed.pack(masked) : masked);
            } catch (IOException | Xml.Malformed e) {
                left.add(name + " cannot be read: " + e.getMessage());
                return true;
            }
        }

        void end() {
            if (!left.isEmpty()) {
                byte[] text = (String.join("\n", left) + "\n").getBytes(StandardCharsets.UTF_8);
                files.accept(PackedFile.of("left-out.txt", wanted.to().getEpochSecond(), text));
            }
        }
    }
}
