package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.node.service.NodeTimer;

class DiskWriteCheckTest implements NodeTimer {
    private volatile long nanos;
    private volatile boolean readOnly;
    private Runnable timeout = () -> {};

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public void limit(CompletableFuture<?> answer, Duration limit, Runnable late) {
        timeout = late;
    }

    @Override
    public Runnable repeat(String threadName, Duration interval, Runnable task) {
        throw new UnsupportedOperationException();
    }

    private DiskWriteCheck check(DiskWriteCheck.Write write) {
        return new DiskWriteCheck(new NodeId("node1"), Path.of("/base"), this, write);
    }

    @Test
    void aFailedWriteIsAProblemUntilOneSucceeds() {
        DiskWriteCheck check = check(_ -> {
            if (readOnly) {
                throw new FileSystemException("Read-only file system");
            }
        });
        assertThat(check.lastWriteAge()).isEmpty();
        assertThat(check.prove().join()).isEmpty();

        readOnly = true;
        nanos = Duration.ofSeconds(7).toNanos();
        assertThat(check.prove().join()).isPresent();
        assertThat(check.problems()).containsExactly("node1 cannot write to /base/var: Read-only file system");
        assertThat(check.lastWriteAge()).contains(Duration.ofSeconds(7));

        readOnly = false;
        assertThat(check.prove().join()).isEmpty();
        assertThat(check.problems()).isEmpty();
    }

    @Test
    void aHangingWriteIsAProblemAndProvesNothing() {
        Semaphore disk = new Semaphore(0);
        DiskWriteCheck check = check(_ -> disk.acquireUninterruptibly());
        CompletableFuture<Optional<String>> proof = check.prove();
        assertThat(check.problems()).isEmpty();

        nanos = DiskWriteCheck.LIMIT.toNanos();
        timeout.run();
        assertThat(check.problems()).singleElement().asString().contains("has not finished");
        assertThat(proof.join()).isPresent();

        CompletableFuture<Optional<String>> next = check.prove();
        disk.release();
        assertThat(next.join()).isEmpty();
        assertThat(check.problems()).isEmpty();
    }

    @Test
    void theWriteLeavesNoFileBehind(@TempDir Path directory) throws IOException {
        Files.createFile(directory.resolve(".write-probe"));
        DiskWriteCheck.writeDurably(directory);
        assertThat(directory).isEmptyDirectory();
    }
}
