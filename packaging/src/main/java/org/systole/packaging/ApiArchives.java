package org.systole.packaging;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The sources and Javadoc jars for the distribution's Maven repository. The same files give the same bytes. */
final class ApiArchives {
    private static final LocalDateTime TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

    /** Only bnd reads these annotations, and they are not on the class path here. */
    private static final Pattern OSGI =
            Pattern.compile("(?m)^(import org\\.osgi\\..*|@(Export|Version\\(.*\\)|ConsumerType|ProviderType))$");

    private ApiArchives() {}

    /** All files below the directory. */
    static byte[] jar(Path directory) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Path file : files(directory)) {
                ZipEntry entry = new ZipEntry(directory.relativize(file).toString());
                entry.setTimeLocal(TIME);
                zip.putNextEntry(entry);
                Files.copy(file, zip);
            }
        }
        return bytes.toByteArray();
    }

    /**
     * Runs Javadoc, which takes seconds, only if the sources differ from those of the last run.
     *
     * @param cache a directory that is kept between builds, and belongs to this method
     */
    static byte[] javadoc(Path sources, Path cache) throws IOException {
        byte[] input = jar(sources);
        Path lastInput = cache.resolve("sources.jar");
        Path output = cache.resolve("javadoc.jar");
        if (!Files.exists(lastInput) || !Arrays.equals(input, Files.readAllBytes(lastInput))) {
            delete(cache);
            generate(sources, cache.resolve("sources"), cache.resolve("html"));
            Files.write(output, jar(cache.resolve("html")));
            Files.write(lastInput, input);
        }
        return Files.readAllBytes(output);
    }

    private static void generate(Path sources, Path copies, Path html) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "-quiet",
                "-notimestamp",
                "-noindex",
                "-Xdoclint:reference",
                "-encoding",
                "UTF-8",
                "-d",
                html.toString()));
        arguments.addAll(List.of("-doctitle", "Systole plug-in API", "-windowtitle", "Systole plug-in API"));
        for (Path file : files(sources)) {
            Path copy = copies.resolve(sources.relativize(file));
            Files.createDirectories(copy.getParent());
            Files.writeString(
                    copy,
                    OSGI.matcher(Files.readString(file, StandardCharsets.UTF_8)).replaceAll(""));
            arguments.add(copy.toString());
        }
        StringWriter messages = new StringWriter();
        PrintWriter printer = new PrintWriter(messages, true);
        int code = ToolProvider.findFirst("javadoc")
                .orElseThrow(() -> new IOException("this Java has no javadoc tool; build with a JDK"))
                .run(printer, printer, arguments.toArray(String[]::new));
        if (code != 0) {
            throw new IOException("javadoc failed for " + sources + ":\n" + messages);
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(Files.createDirectories(directory))) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
