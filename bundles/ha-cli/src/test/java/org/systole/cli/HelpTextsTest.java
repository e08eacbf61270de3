package org.systole.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cli.shadow.CrmShadow;
import org.systole.core.command.program.Commands;

/** The client script, in an installation that has the recorded texts and no Java. */
class HelpTextsTest {
    @TempDir
    private static Path home;

    private record Ended(int code, String out, String err) {}

    @BeforeAll
    static void install() throws IOException {
        Files.createDirectory(home.resolve("bin"));
        for (String name : List.of("systole", "crm_mon", "crm_shadow")) {
            Files.copy(Path.of("../../distribution/src/bin/systole"), home.resolve("bin/" + name));
        }
        Path lib = Files.createDirectory(home.resolve("lib"));
        Files.writeString(lib.resolve("java.sh"), "echo java\n");
        Files.writeString(
                lib.resolve("help.txt"),
                HelpTexts.of(Stream.concat(
                                Commands.all().stream()
                                        .map(command -> command.syntax().withOutput()),
                                Stream.of(CrmShadow.SYNTAX))
                        .toList()));
    }

    private static Ended byScript(String line) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        words.set(0, home.resolve("bin/" + words.getFirst()).toString());
        words.addFirst("perl");
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().put("SYSTOLE_BASE", home.resolve("no-node").toString());
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), UTF_8);
        String err = new String(process.getErrorStream().readAllBytes(), UTF_8);
        return new Ended(process.waitFor(), out, err);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "systole",
                "systole -h",
                "systole --help-all",
                "systole --version",
                "systole help",
                "systole help resource",
                "systole resource create --help",
                "systole --base /nowhere join --help",
                "crm_mon --help",
                "crm_mon -?",
                "crm_shadow --version",
                "crm_mon -$"
            })
    void printsTheSameAsJava(String line) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = new Main(Map.of(), new LocalTerminal(InputStream.nullInputStream(), out, err), false)
                .run(List.of(line.split(" ")));

        assertThat(byScript(line)).isEqualTo(new Ended(code, out.toString(UTF_8), err.toString(UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "systole help resorce",
                "systole help .*",
                "systole clients --help",
                "systole resource create web --help",
                "crm_mon --output-as=xml --version",
                "crm_mon -x cib.xml -h"
            })
    void leavesOtherLinesToJava(String line) throws Exception {
        assertThat(byScript(line).out()).isEqualTo("java\n");
    }
}
