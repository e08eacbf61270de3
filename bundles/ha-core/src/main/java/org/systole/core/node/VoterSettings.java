package org.systole.core.node;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.node.file.SharedFileTransfer.Peers;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.machine.BackupState;
import org.systole.support.InputLimit;

/** Gives a worker the {@code ha.cf} of a voter, which a backup needs to restore the voters. */
record VoterSettings(NodeSettings settings, Peers peers) implements NodeServices.Service {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Override
    public void register(NodeServices services) {
        if (!settings.isWorker()) {
            services.onRequest(Dispatch.SETTINGS, (from, request) -> read());
        }
    }

    private CompletableFuture<byte[]> read() {
        try {
            return CompletableFuture.completedFuture(
                    InputLimit.SETTINGS.read(settings.base().resolve("ha.cf")));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** On a worker, adds the file of the first voter that responds, if any does. Blocks. */
    Element addTo(Element cib, List<NodeId> voters) {
        if (!settings.isWorker()) {
            return cib;
        }
        return voters.stream()
                .map(voter -> peers.ask(voter, Dispatch.SETTINGS, new byte[0], TIMEOUT)
                        .exceptionally(failure -> null)
                        .join())
                .filter(Objects::nonNull)
                .findFirst()
                .map(file ->
                        cib.with(BackupState.VOTER_SETTINGS, Base64.getEncoder().encodeToString(file)))
                .orElse(cib);
    }
}
