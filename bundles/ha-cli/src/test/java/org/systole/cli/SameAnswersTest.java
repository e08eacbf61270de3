package org.systole.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.command.program.Commands;

/**
 * Runs the command lines of {@code same-answers/commands.txt} by Pacemaker's programs and by ours, each on a fresh copy
 * of several saved configurations, and compares standard output, exit code and the file that comes out. What may differ
 * stands in {@link Difference}, by rules with their reasons.
 */
@Tag("extended")
class SameAnswersTest {
    private static final Path FOLDER = Path.of("src/test/resources/same-answers");
    private static final int TOLD = 25;
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");

    @TempDir
    private Path directory;

    /** What a program answered: output, exit code, and the files in its directory afterwards. */
    record Answer(String out, String err, int code, Map<String, String> files) {}

    /** One line of the table on one configuration. */
    record Case(
            Path folder,
            String configuration,
            String line,
            List<String> words,
            Map<String, String> environment,
            byte[] input) {
        String program() {
            return words.get(0);
        }
    }

    @Test
    void pacemakersProgramsAnswerTheSame() throws Exception {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/sbin/cibadmin")) && version().startsWith("Pacemaker 2.1.5"),
                "pacemaker-cli-utils 2.1.5 is not installed: nothing to compare with");
        Set<String> known = new TreeSet<>(List.of("crm_shadow"));
        Commands.all().forEach(c -> known.add(c.syntax().program()));
        List<String[]> cases = new ArrayList<>();
        List<String> configurations = List.of();
        int lines = 0;
        for (String line : Files.readAllLines(FOLDER.resolve("commands.txt"))) {
            if (line.startsWith("on ")) {
                configurations = List.of(line.substring(3).split(" "));
            } else if (known.contains(line.replaceFirst("^\\S+=\\S+ ", "").split(" ")[0])) {
                lines++;
                configurations.forEach(c -> cases.add(new String[] {c, line}));
            }
        }
        List<Outcome> outcomes =
                cases.stream().parallel().map(c -> compare(c[0], c[1])).toList();
        String unexpected = outcomes.stream().map(Outcome::unexpected).collect(Collectors.joining());
        Set<Difference> used = EnumSet.noneOf(Difference.class);
        outcomes.forEach(o -> used.addAll(o.explained()));

        assertThat(lines).isGreaterThan(150);
        assertThat(unexpected).isEmpty();
        assertThat(used).as("rules that nothing needs any more").containsExactly(Difference.values());
    }

    private static String version() throws IOException, InterruptedException {
        Process process = new ProcessBuilder("/usr/sbin/cibadmin", "--version").start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }

    /** What of one line differed without a reason, and the reasons of all else. */
    private record Outcome(String unexpected, List<Difference> explained) {}

    private Outcome compare(String configuration, String line) {
        try {
            Path folder = Files.createTempDirectory(directory, configuration);
            prepare(folder, configuration);
            Case asked = read(folder, configuration, line);
            Answer theirs = theirs(asked);
            prepare(folder, configuration);
            Answer ours = ours(asked);
            List<Difference> explained = new ArrayList<>();
            StringBuilder unexpected = new StringBuilder();
            for (Difference.Part part : Difference.Part.values()) {
                String expected = part.of(theirs);
                String actual = part.of(ours);
                if (!expected.equals(actual)) {
                    List<Difference> reasons = Difference.explaining(part, asked, theirs, ours);
                    explained.addAll(reasons);
                    unexpected.append(reasons.isEmpty() ? told(asked, part, expected, actual, ours.err()) : "");
                }
            }
            return new Outcome(unexpected.toString(), explained);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(configuration + "$ " + line, e);
        }
    }

    /** The lines in which the two differ, without those around them that are the same. */
    private static String told(Case asked, Difference.Part part, String expected, String actual, String said) {
        List<String> theirs = new ArrayList<>(expected.lines().toList());
        List<String> ours = new ArrayList<>(actual.lines().toList());
        while (!theirs.isEmpty() && !ours.isEmpty() && theirs.get(0).equals(ours.get(0))) {
            theirs.remove(0);
            ours.remove(0);
        }
        while (!theirs.isEmpty()
                && !ours.isEmpty()
                && theirs.get(theirs.size() - 1).equals(ours.get(ours.size() - 1))) {
            theirs.remove(theirs.size() - 1);
            ours.remove(ours.size() - 1);
        }
        return asked.configuration() + "$ " + asked.line() + "\n" + part + " of Pacemaker's program:\n" + some(theirs)
                + "and of ours:\n" + some(ours) + said + "\n";
    }

    private static String some(List<String> lines) {
        return lines.stream().limit(TOLD).map(l -> "  " + l + "\n").collect(Collectors.joining())
                + (lines.size() > TOLD ? "  ... " + lines.size() + " lines\n" : "");
    }

    private static void prepare(Path folder, String configuration) throws IOException {
        for (Path file : files(folder)) {
            Files.delete(file);
        }
        Files.copy(FOLDER.resolve(configuration + ".xml"), folder.resolve("cib.xml"));
        Files.copy(FOLDER.resolve("other.xml"), folder.resolve("other.xml"));
        Files.copy(FOLDER.resolve("other.xml"), folder.resolve("shadow.old"));
        Files.copy(FOLDER.resolve("patch.xml"), folder.resolve("patch.xml"));
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    private static Case read(Path folder, String configuration, String line) throws IOException {
        List<String> words = new ArrayList<>();
        Matcher matcher = WORD.matcher(line);
        byte[] input = new byte[0];
        while (matcher.find()) {
            String word = matcher.group(1) != null
                    ? matcher.group(1)
                    : matcher.group(2) != null ? matcher.group(2) : matcher.group(3);
            words.add(
                    word.matches("@(cib|other|patch|new)")
                            ? folder.resolve(word.substring(1) + ".xml").toString()
                            : word);
        }
        int redirected = words.indexOf("<");
        if (redirected > 0) {
            input = Files.readAllBytes(Path.of(words.get(redirected + 1)));
            words = words.subList(0, redirected);
        }
        Map<String, String> environment = environment(folder);
        while (words.get(0).contains("=")) {
            String[] variable = words.get(0).split("=", 2);
            environment.put(variable[0], variable[1]);
            words = words.subList(1, words.size());
        }
        return new Case(folder, configuration, line, List.copyOf(words), environment, input);
    }

    private static Map<String, String> environment(Path folder) {
        return new TreeMap<>(Map.of(
                "CIB_file", folder.resolve("cib.xml").toString(),
                "CIB_shadow_dir", folder.toString(),
                "EDITOR", "true",
                "TZ", java.time.ZoneId.systemDefault().getId(),
                "LC_ALL", "C.UTF-8"));
    }

    private static Answer theirs(Case asked) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(asked.words());
        words.set(0, "/usr/sbin/" + words.get(0));
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().putAll(asked.environment());
        Path err = Files.createTempFile("theirs", "err");
        Path in = Files.write(Files.createTempFile("theirs", "in"), asked.input());
        Process process =
                builder.redirectError(err.toFile()).redirectInput(in.toFile()).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(20, TimeUnit.SECONDS)).as(asked.line()).isTrue();
        String said = Files.readString(err);
        Files.delete(err);
        Files.delete(in);
        return new Answer(
                out.replace("request=\"/usr/sbin/", "request=\""), said, process.exitValue(), contents(asked.folder()));
    }

    private static Answer ours(Case asked) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        LocalTerminal terminal = new LocalTerminal(new ByteArrayInputStream(asked.input()), out, err);
        int code = new Main(asked.environment(), terminal, false).run(asked.words());
        return new Answer(
                out.toString(StandardCharsets.UTF_8),
                err.toString(StandardCharsets.UTF_8),
                code,
                contents(asked.folder()));
    }

    private static Map<String, String> contents(Path folder) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        for (Path file : files(folder)) {
            contents.put(file.getFileName().toString(), Files.readString(file));
        }
        return contents;
    }
}
