package org.systole.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.Element;
import org.systole.cib.Xml;

/**
 * Runs random commands with Pacemaker's programs and with Systole's, each from the file that Pacemaker has reached, and
 * compares the exit code, the resulting file and the output of queries.
 */
class DifferentialCommandsTest {
    private static final int COMMANDS_PER_FILE = 20;

    @TempDir
    Path directory;

    record Result(int code, String output, String errors, Element cib) {
        /** Each element with its ancestors. Versions, times and the order of attributes and locations are left out. */
        List<String> content() {
            return lines("", cib).toList();
        }

        private static Stream<String> lines(String path, Element parent) {
            return parent.children().stream()
                    .sorted(Comparator.comparing(child -> child.name().equals("rsc_location") ? child.id() : ""))
                    .flatMap(child -> {
                        String place = path + "/" + child.name() + (child.id().isEmpty() ? "" : "#" + child.id());
                        return Stream.concat(
                                Stream.of(place + " "
                                        + new TreeMap<>(child.without("id")
                                                .without("last-granted")
                                                .attributes())),
                                lines(place, child));
                    });
        }

        List<String> without(Result other) {
            List<String> own = new ArrayList<>(content());
            own.removeAll(other.content());
            return own;
        }
    }

    record Comparison(String line, Element before, Result theirs, Result ours) {
        boolean hasSameEffect() {
            return ours.content().equals(theirs.content());
        }

        boolean agrees() {
            boolean query = theirs.code == 0
                    && line.matches("(?!crm_ticket.* -g).* (-[gGW]|-Ql?|--get-.*|--query|--locate)( .*)?");
            return ours.code == theirs.code
                    && hasSameEffect()
                    && (!query
                            || ours.output
                                    .strip()
                                    .lines()
                                    .sorted()
                                    .toList()
                                    .equals(theirs.output
                                            .strip()
                                            .lines()
                                            .sorted()
                                            .toList()));
        }

        @Override
        public String toString() {
            return "\n$ " + line + describe("Pacemaker", theirs, ours) + describe("Systole", ours, theirs);
        }

        private static String describe(String product, Result result, Result other) {
            return "\n  %s: %d %s %.300s"
                    .formatted(
                            product,
                            result.code,
                            result.without(other),
                            (result.output + result.errors).replace('\n', '~'));
        }
    }

    @Test
    @Tag("extended")
    void generatedCommandsDoWhatPacemakersDo() throws Exception {
        compare(1, Integer.getInteger("commands", 300));
    }

    @Test
    @Tag("slow")
    @Timeout(1200)
    void fiveThousandNewOnesDoToo() throws Exception {
        compare(Long.getLong("faults.seed", 2), 5000);
    }

    private void compare(long seed, int count) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/cibadmin")), "pacemaker-cli-utils is not installed");
        Random random = new Random(seed);
        Path file = directory.resolve("cib.xml");
        List<Comparison> different = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            String before = number % COMMANDS_PER_FILE == 0 ? new GeneratedCib(random).xml() : Files.readString(file);
            List<String> command = GeneratedCommand.next(random);
            Result ours = systole(command, Files.writeString(file, before));
            Result theirs = pacemaker(command, Files.writeString(file, before));
            Comparison comparison = new Comparison(String.join(" ", command), Xml.parse("cib", before), theirs, ours);
            if (!comparison.agrees()) {
                different.add(comparison);
                if (DeliberateDifferences.cause(comparison).isEmpty()) {
                    System.out.println("command " + number + ":" + comparison);
                }
            }
        }
        Map<String, List<Comparison>> byCause = different.stream()
                .collect(Collectors.groupingBy(DeliberateDifferences::cause, TreeMap::new, Collectors.toList()));
        System.out.println("seed " + seed + ": " + (count - different.size()) + " of " + count + " commands agree");
        byCause.forEach((cause, cases) -> System.out.println(cases.size() + " " + cause));
        assertThat(byCause.getOrDefault("", List.of()))
                .as("seed %d", seed)
                .hasSizeLessThanOrEqualTo(count / 100)
                .filteredOn(other -> other.ours.code == 0 && !other.hasSameEffect())
                .isEmpty();
    }

    private Result pacemaker(List<String> command, Path file) throws Exception {
        Path errors = directory.resolve("errors");
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command)).redirectError(errors.toFile());
        builder.command().set(0, "/usr/sbin/" + command.get(0));
        builder.environment()
                .putAll(Map.of("CIB_file", file.toString(), "PATH", "/usr/sbin:/usr/bin:/bin", "LC_ALL", "C"));
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(
                process.waitFor(), output, Files.readString(errors), Xml.parse("cib", Files.readString(file)));
    }

    private static Result systole(List<String> command, Path file) throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int code = new Main(
                        Map.of("CIB_file", file.toString()),
                        new LocalTerminal(InputStream.nullInputStream(), output, errors),
                        false)
                .run(command);
        return new Result(
                code, output.toString(UTF_8), errors.toString(UTF_8), Xml.parse("cib", Files.readString(file)));
    }
}
