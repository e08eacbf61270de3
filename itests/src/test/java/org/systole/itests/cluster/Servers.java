package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Programs that serve in one network of a bed; what each prints is kept in a file of its name. */
final class Servers implements AutoCloseable {
    private final UnaryOperator<List<String>> place;
    private final Path directory;
    private final List<Process> running = new ArrayList<>();

    /** @param place the words that run a command in that network */
    Servers(UnaryOperator<List<String>> place, Path directory) {
        this.place = place;
        this.directory = directory;
    }

    /** The command is a line for the shell, which runs in the directory. */
    void launch(String name, String command) throws IOException {
        running.add(new ProcessBuilder(place.apply(List.of("sh", "-c", "exec " + command)))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name).toFile())
                .start());
    }

    /** As {@link #launch}, and returns when it listens. */
    void start(String name, int port, String command) throws IOException {
        launch(name, command);
        await().atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> assertThat(ask("ss", "-Hlntu"))
                        .as("%s listens: %s", name, printed(name))
                        .contains(":" + port + " "));
    }

    String printed(String name) throws IOException {
        return new String(Files.readAllBytes(directory.resolve(name)), StandardCharsets.UTF_8);
    }

    /** What a program prints on that host. */
    String ask(String... words) throws IOException {
        Process program = new ProcessBuilder(place.apply(List.of(words)))
                .redirectErrorStream(true)
                .start();
        try (InputStream printed = program.getInputStream()) {
            return new String(printed.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        running.forEach(server -> server.destroyForcibly().onExit().join());
    }
}
