package org.systole.core.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.support.InputLimit;

class PackedTest {
    private static final int REQUESTS = 12;

    @Test
    void unpacksExactlyUpToTheLimit() throws IOException {
        Random random = new Random(1);
        for (int size : new int[] {0, 1, random.nextInt(64 << 10), 64 << 10}) {
            byte[] content = new byte[size];
            random.nextBytes(content);
            assertThat(Packed.plain("f", Packed.pack(content), InputLimit.SECRET))
                    .isEqualTo(content);
        }
        assertThatThrownBy(() -> Packed.plain("f", Packed.pack(new byte[(64 << 10) + 1]), InputLimit.SECRET))
                .hasMessageStartingWith("f cannot be unpacked: its content exceeds the limit of 64 KiB");
    }

    @Test
    void simultaneousRequestsAreRefusedWithinTheMemoryOfOne() throws Exception {
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-XX:+UseSerialGC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Requests.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(java.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(java.exitValue())
                    .as("refused requests; 3 also stands for a lack of memory")
                    .isEqualTo(REQUESTS);
        } finally {
            java.destroyForcibly();
        }
    }

    /** Unpacks 1 GiB in each of several threads, and exits with the number of refusals. */
    static final class Requests {
        private Requests() {}

        public static void main(String[] arguments) throws Exception {
            byte[] stream = Packed.pack(new byte[1 << 20]);
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            Stream.generate(() -> stream).limit(1024).forEach(file::writeBytes);
            AtomicInteger refused = new AtomicInteger();
            Runnable request = () -> {
                try {
                    Packed.plain("f", file.toByteArray(), InputLimit.CONFIGURATION);
                } catch (IOException e) {
                    refused.addAndGet(e.getMessage().contains("16 MiB") ? 1 : 0);
                }
            };
            var threads =
                    Stream.generate(() -> new Thread(request)).limit(REQUESTS).toList();
            threads.forEach(Thread::start);
            for (Thread thread : threads) {
                thread.join();
            }
            System.exit(refused.get());
        }
    }
}
