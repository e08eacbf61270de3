package org.systole.agent.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;

/** The validation on a failover target, where the server's disk is not mounted. */
class Pvfs2AgentHostCheckTest {
    @TempDir
    Path dir;

    @Test
    void theDirectoryOfTheLogFileMustExist() throws Exception {
        try (StandIn server = new StandIn(dir)) {
            Path logs = server.dir.resolve("logs");
            Files.writeString(
                    server.config(),
                    Files.readString(server.config()).replace(server.log().toString(), logs + "/server.log"));

            Result result = server.calls().run(Operation.VALIDATE, 10, false);
            assertThat(result.status()).isEqualTo(Status.NOT_INSTALLED);
            assertThat(result.reason()).contains(logs + " ", "LogFile");
            assertThat(server.calls().validate().status()).isEqualTo(Status.OK);

            Files.createDirectory(logs);
            assertThat(server.calls().run(Operation.VALIDATE, 10, false).status())
                    .isEqualTo(Status.OK);
        }
    }
}
