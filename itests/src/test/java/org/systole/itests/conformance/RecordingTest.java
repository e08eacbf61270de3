package org.systole.itests.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingTest {
    @TempDir
    Path directory;

    @Test
    void keepsOnlyMonitorsThatShowSomethingNew() throws IOException {
        StringBuilder journal = new StringBuilder();
        int id = 0;
        for (String line :
                "step 1,monitor 0,monitor 0,step 2,monitor 0,monitor 7,start 0,monitor 7,step 3,observe 3,monitor 7"
                        .split(",", -1)) {
            String[] words = line.split(" ", 2);
            id++;
            journal.append(
                    words[0].matches("step|observe")
                            ? line + "\n"
                            : "begin %d 3 resource a %s node1\nend %d %s\n".formatted(id, words[0], id, words[1]));
            Files.writeString(directory.resolve(id + ".environment"), "A=x=y\0");
            Files.writeString(directory.resolve(id + ".input"), "plug=3\n");
        }
        Files.writeString(directory.resolve("journal"), journal + "begin incomplete");

        List<List<Call>> steps = new Recording(directory).steps();

        assertThat(steps)
                .extracting(calls -> calls.stream()
                        .map(call -> call.action() + call.result())
                        .toList())
                .containsExactly(List.of("monitor0"), List.of("monitor7", "start0", "monitor7"), List.of("monitor7"));
        assertThat(steps.get(0).get(0).values()).isEqualTo(Map.of("A", "x=y", "stdin:plug", "3"));
    }
}
