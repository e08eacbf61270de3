package org.systole.testbed.story;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.systole.testbed.Programs;

/** The command prompt of a demo cluster. */
final class DemoPrompt {
    private DemoPrompt() {}

    /** Prints the response to each line until {@code quit}. Without a terminal, it waits for a signal. */
    static void read(UnaryOperator<String> respond) throws IOException, InterruptedException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        System.out.print("> ");
        String line = input.readLine();
        for (; line != null && !line.strip().equals("quit"); line = input.readLine()) {
            if (!line.isBlank()) {
                System.out.println(respond.apply(line.strip()));
            }
            System.out.print("> ");
        }
        if (line == null) {
            new CountDownLatch(1).await();
        }
    }

    /** Runs the cluster's control script with the typed arguments, which the shell interprets. */
    static String execute(String script, String line) {
        return Programs.run(Duration.ofMinutes(2), List.of("bash", "-c", "exec \"$0\" " + line, script), "")
                .text();
    }
}
