package org.systole.itests.vm;

import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.systole.testbed.Bed;

/** One TCP connection from the switch to the guest, which is never opened again. */
final class GuestConnection implements AutoCloseable {
    private final Process client;
    private final Writer requests;
    private final BufferedReader responses;

    GuestConnection(Bed bed, String address) throws IOException {
        client = new ProcessBuilder(bed.onSwitch(List.of("busybox", "nc", address, "7")))
                .redirectErrorStream(true)
                .start();
        requests = client.outputWriter(StandardCharsets.UTF_8);
        responses = client.inputReader(StandardCharsets.UTF_8);
    }

    String requestBootId() throws IOException {
        requests.write("\n");
        requests.flush();
        await("the guest responds").atMost(Duration.ofSeconds(30)).until(responses::ready);
        return responses.readLine();
    }

    @Override
    public void close() {
        client.destroyForcibly();
    }
}
