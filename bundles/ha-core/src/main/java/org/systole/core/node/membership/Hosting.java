package org.systole.core.node.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.core.command.Invitations;
import org.systole.core.joining.Reception;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;
import org.systole.core.settings.WorkerKey;
import org.systole.core.transport.Ports;

/** Lets machines join at this node, one at a time. */
public final class Hosting implements NodeServices.Service, Invitations, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Hosting.class);

    private final NodeSettings settings;
    private final Supplier<NodeSnapshot> now;
    private final BiFunction<Verb, Duration, CompletableFuture<Answer>> submit;
    private final Supplier<List<String>> voterAddresses;
    private final Supplier<Optional<KeyRing>> keys;
    private Optional<Reception> open = Optional.empty();

    public Hosting(
            NodeSettings settings,
            Supplier<NodeSnapshot> now,
            BiFunction<Verb, Duration, CompletableFuture<Answer>> submit,
            Supplier<List<String>> voterAddresses,
            Supplier<Optional<KeyRing>> keys) {
        this.keys = keys;
        this.settings = settings;
        this.now = now;
        this.submit = submit;
        this.voterAddresses = voterAddresses;
    }

    @Override
    public synchronized String invite(Duration valid, Optional<Replace> place) throws Refused {
        if (settings.isWorker()) {
            throw new Refused("a joining machine connects to a voter; run this command on one of "
                    + now.get().state().fullMembers());
        }
        if (!now.get().quorate()) {
            throw new Refused("this node has no quorum, so the cluster cannot add a node");
        }
        if (settings.primaryNetwork() != 0) {
            throw new Refused("this node started without the first network; use another node, or restart this one");
        }
        close();
        Transport transport = settings.transport();
        try {
            Reception reception = Reception.open(
                    new Welcome(settings, now, submit, voterAddresses, place, this),
                    transport.bindAddress(),
                    transport.port() + Ports.JOINING,
                    valid);
            open = Optional.of(reception);
            return reception.token().text();
        } catch (IOException e) {
            throw new Refused(e.getMessage());
        }
    }

    @Override
    public List<String> workerKey() throws Refused {
        if (settings.isWorker()) {
            throw new Refused("the voters derive the workers' key; run this command on one of "
                    + now.get().state().fullMembers());
        }
        Optional<String> unsupported = WorkerKey.unsupportedReason();
        if (unsupported.isPresent()) {
            throw new Refused(unsupported.get());
        }
        KeyRing ring = keys.get().orElse(settings.keys());
        Optional<String> weak = ring.shortKeyWarning();
        if (weak.isPresent()) {
            throw new Refused("the workers' key would reveal the cluster key: " + weak.get());
        }
        return WorkerKey.file(ring);
    }

    @Override
    public synchronized void close() {
        open.ifPresent(reception -> {
            try {
                reception.close();
            } catch (IOException e) {
                log.debug("cannot close an invitation", e);
            }
        });
        open = Optional.empty();
    }

    @Override
    public void register(NodeServices services) {
        services.onClose(this::close);
    }
}
