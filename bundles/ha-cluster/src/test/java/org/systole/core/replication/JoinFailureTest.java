package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.replication.storage.LogStore;

class JoinFailureTest implements ReplicatedLog.Listener {
    /** The launcher ends the process for an {@link InternalError}. */
    @Test
    void anUnexpectedExceptionIsFatal(@TempDir Path base) throws IOException {
        CompletableFuture<Throwable> uncaught = new CompletableFuture<>();
        try (TestCluster addresses = new TestCluster(base, 1, LogStore.Limits.NORMAL);
                ClusterNode node =
                        ClusterNode.open(addresses.settings(new NodeId("n1")), new Incarnation("uuid", "boot", 1))) {
            node.beforeConnecting(channel -> {
                Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> uncaught.complete(failure));
                channel.close();
                throw new IllegalStateException("no such algorithm");
            });

            node.log().start(new ListMachine(), this);

            assertThat(uncaught)
                    .succeedsWithin(Duration.ofSeconds(60))
                    .isInstanceOf(InternalError.class)
                    .asString()
                    .contains("n1 cannot join the cluster", "no such algorithm");
        }
    }

    @Override
    public void leadershipChanged(Leadership leadership) {}

    @Override
    public void failed(String reason) {}

    @Override
    public void outOfSpace(boolean full) {}
}
