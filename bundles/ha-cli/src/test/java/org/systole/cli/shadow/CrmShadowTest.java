package org.systole.cli.shadow;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.command.session.Terminal;
import org.systole.core.request.Caller;

class CrmShadowTest {
    private static final String CLUSTER =
            "<cib epoch=\"5\">\n  <configuration>\n    <resources/>\n  </configuration>\n</cib>\n";

    @TempDir
    private Path directory;

    private final Map<String, String> environment = new TreeMap<>();
    private final List<List<String>> asked = new ArrayList<>();
    private final StringBuilder out = new StringBuilder();
    private final StringBuilder err = new StringBuilder();

    @BeforeEach
    void keepCopiesHere() {
        environment.put("CIB_shadow_dir", directory.toString());
    }

    private final Terminal terminal = new Terminal() {
        @Override
        public Caller caller() {
            return Caller.administrator("ana");
        }

        @Override
        public String way() {
            return "test";
        }

        @Override
        public void out(String text) {
            out.append(text);
        }

        @Override
        public void err(String text) {
            err.append(text);
        }

        @Override
        public byte[] read(String path) throws IOException {
            return Files.readAllBytes(Path.of(path));
        }

        @Override
        public void write(String path, byte[] content) throws IOException {
            Files.write(Path.of(path), content);
        }

        @Override
        public void again(long millis) {
            throw new IllegalStateException("nothing is shown twice");
        }
    };

    private final CrmShadow.Surroundings surroundings = new CrmShadow.Surroundings() {
        @Override
        public Optional<String> ask(List<String> line) {
            asked.add(line);
            return Optional.of(line.contains("--empty") ? "<cib epoch=\"1\"/>" : CLUSTER);
        }

        @Override
        public int program(List<String> line, String variable, String value) {
            asked.add(List.of(line.get(0), variable, value));
            return 0;
        }
    };

    private int run(String line) {
        out.setLength(0);
        err.setLength(0);
        return new CrmShadow(environment, terminal, surroundings)
                .run(List.of(line.split(" ")))
                .number();
    }

    @Test
    void aCopyIsMadeChangedComparedAndCommitted() throws IOException {
        assertThat(run("--create try --batch")).isZero();
        assertThat(out).contains("  CIB_shadow=try ; export CIB_shadow\n");
        environment.put("CIB_shadow", "try");
        assertThat(run("--diff")).isZero();

        Path copy = directory.resolve("shadow.try");
        Files.writeString(copy, CLUSTER.replace("<resources/>", "<resources>\n<a id=\"x\"><b/></a></resources>"));
        assertThat(run("--diff")).isEqualTo(1);
        assertThat(out.toString()).isEqualTo("""
                          : Local-only Change: 0.5.0
                        ++ /cib/configuration/resources:  <a id="x">
                        ++                                  <b/>
                        ++                                </a>
                        """);

        assertThat(run("--commit try")).isEqualTo(64);
        assertThat(run("--commit try --force")).isZero();
        assertThat(asked).last().isEqualTo(List.of("cibadmin", "--replace", "--xml-file", copy.toString()));
    }

    @Test
    void nothingIsOverwrittenOrLostUnasked() throws IOException {
        Path copy = Files.writeString(directory.resolve("shadow.old"), "mine", StandardCharsets.UTF_8);

        assertThat(run("-b -c old")).isEqualTo(73);
        assertThat(run("-D old")).isEqualTo(64);
        assertThat(copy).hasContent("mine");
        assertThat(run("-b -e old -f")).isZero();
        assertThat(copy).hasContent("<cib epoch=\"0\"/>");
        assertThat(run("-D old -f")).isZero();
        assertThat(copy).doesNotExist();
    }

    @Test
    void aNameStaysInTheDirectory() {
        assertThat(run("-b -c ../x")).isEqualTo(64);
        assertThat(err).contains("'../x' is not a valid name for a shadow copy");
    }

    @Test
    void withoutBatchAShellUsesTheCopy() {
        environment.put("SHELL", "/bin/zsh");
        assertThat(run("-c try")).isZero();
        assertThat(asked).last().isEqualTo(List.of("/bin/zsh", "CIB_shadow", "try"));
    }

    @Test
    void withoutACopyInUseThereIsNothingToShow() {
        assertThat(run("-w")).isEqualTo(105);
        assertThat(run("")).isEqualTo(64);
    }
}
