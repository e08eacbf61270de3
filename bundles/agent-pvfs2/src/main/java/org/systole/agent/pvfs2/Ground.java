package org.systole.agent.pvfs2;

import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.agent.Checked;
import org.systole.api.agent.Steps;
import org.systole.api.process.Bounded;
import org.systole.api.process.Command;
import org.systole.api.process.Deadline;

/**
 * What has to be right on the node before the server may start. The server itself checks none of it in time: it forks,
 * reports success, and dies later, or serves an empty storage space from the wrong disk.
 */
final class Ground {
    private static final Duration LOOK_LIMIT = Duration.ofSeconds(5);

    private final Machine machine;
    private final Settings settings;
    private final ServerConfig server;
    private final FsConfig file;
    private final Addresses addresses;
    private final Steps steps;

    Ground(Machine machine, Settings settings, ServerConfig server, FsConfig file, Addresses addresses, Steps steps) {
        this.machine = machine;
        this.settings = settings;
        this.server = server;
        this.file = file;
        this.addresses = addresses;
        this.steps = steps;
    }

    /** Why the server must not start; empty when it may, and its storage is there then. */
    Optional<String> trouble(Command create, LmdbCheck lmdb, Deadline deadline) throws InterruptedException {
        Optional<String> address = steps.take("check the address", this::addressTrouble);
        return address.isPresent()
                ? address
                : steps.take("check the storage", () -> storageTrouble(create, lmdb, deadline));
    }

    private Optional<String> addressTrouble() throws InterruptedException {
        Set<InetAddress> bound = addresses.of(server.host());
        String where = server.host() + " (" + server.alias() + " in " + settings.fsconfig() + ")";
        if (bound.isEmpty()) {
            return Optional.of("host " + where
                    + " has no address: the name cannot be resolved on this node; add it to /etc/hosts");
        }
        if (!settings.ip().isEmpty()) {
            Set<InetAddress> asked = addresses.of(settings.ip());
            if (asked.stream().noneMatch(bound::contains)) {
                return Optional.of("ip=" + settings.ip() + " of " + settings.resource() + " is not the address of "
                        + where + ", which is " + Addresses.shown(bound) + "; make them match");
            }
        }
        return bound.stream().anyMatch(addresses::isLocal)
                ? Optional.empty()
                : Optional.of("address " + Addresses.shown(bound) + " of " + where
                        + " is not on this node; start its address resource here first, with a group or with"
                        + " ordering and colocation constraints");
    }

    private Optional<String> storageTrouble(Command create, LmdbCheck lmdb, Deadline deadline)
            throws InterruptedException {
        Optional<String> unfinished =
                onDisk(() -> new UnfinishedStorage(server).setAside(settings.mayCreateStorage()), deadline);
        if (unfinished.isPresent()) {
            return unfinished;
        }
        Checked<Storage> look = look(deadline);
        if (look.isRefused()) {
            return Optional.of(look.refusal().reason());
        }
        Storage storage = look.value();
        Optional<String> mount =
                storage.wrongMount(machine.mounts().get(), settings.storageMount(), settings.metadataMount());
        if (mount.isPresent()) {
            return mount;
        }
        if (storage.isWhole()) {
            // Where a storage space is the whole disk, any file fills it.
            return Bounded.run(
                            deadline.within(LOOK_LIMIT).left(),
                            () -> Storage.hasDatabase(Path.of(server.metadata()))
                                    ? Optional.<String>empty()
                                    : contents(storage))
                    .flatMap(used -> used)
                    .map(reason -> "there is no storage space in " + server.metadata() + ", and " + reason);
        }
        if (!storage.isAbsent()) {
            return Optional.of(
                    "half of the storage space is missing: " + (storage.data() ? server.metadata() : server.data())
                            + " is absent or empty while " + (storage.data() ? server.data() : server.metadata())
                            + " is not; the server would run without its data, so restore it first");
        }
        Optional<String> used = Bounded.run(deadline.within(LOOK_LIMIT).left(), () -> contents(storage))
                .orElse(Optional.of("cannot tell in time whether the disk of " + server.data() + " is empty"));
        if (used.isEmpty() && settings.mayCreateStorage()) {
            return create(create, lmdb, deadline);
        }
        return Optional.of("there is no storage space in " + server.data()
                + used.map(reason -> ", and " + reason)
                        .orElse("; if this server never had one, create it with: " + create
                                + " (or set create_storage=yes); if it had one, the wrong disk is mounted there"));
    }

    private Optional<String> contents(Storage storage) {
        Set<Path> expected = Stream.concat(
                        file.paths(),
                        Stream.of(settings.fsconfig(), settings.serverconfig(), settings.pidFile(), server.logFile()))
                .filter(path -> path.matches("/\\P{Cntrl}*"))
                .map(path -> Path.of(path).normalize())
                .collect(Collectors.toSet());
        return storage.ownMountPoints(machine.mounts().get()).stream()
                .flatMap(point -> new DiskContents(server, expected).refusal(point).stream())
                .findFirst();
    }

    private Checked<Storage> look(Deadline deadline) throws InterruptedException {
        return Storage.look(server, deadline.within(LOOK_LIMIT).left());
    }

    /** The marker reaches the disk before the storage space does, and leaves it before the server starts. */
    private Optional<String> create(Command create, LmdbCheck lmdb, Deadline deadline) throws InterruptedException {
        UnfinishedStorage unfinished = new UnfinishedStorage(server);
        String program = create.words().getFirst();
        Optional<String> trouble = lmdb.refusal(program);
        trouble = trouble.isPresent() ? trouble : onDisk(unfinished::mark, deadline);
        trouble = trouble.isPresent() ? trouble : flush(deadline, server.metadata());
        trouble = trouble.isPresent() ? trouble : runCreation(create, deadline);
        Supplier<Optional<String>> complete = () -> lmdb.refusal(program, server)
                .map(refusal -> unfinished.discard().orElse(refusal))
                .or(unfinished::unmark);
        trouble = trouble.isPresent() ? trouble : onDisk(complete, deadline);
        return trouble.isPresent() ? trouble : flush(deadline, server.metadata());
    }

    /** The exit code is no proof, so it is looked again. */
    private Optional<String> runCreation(Command create, Deadline deadline) throws InterruptedException {
        Command.Completed completed =
                steps.take("create the storage space", () -> machine.commands().run(create, deadline.left()));
        Checked<Storage> after = look(deadline);
        if (completed.ok() && !after.isRefused() && after.value().isWhole()) {
            Optional<String> trouble = flush(deadline, server.data());
            return trouble.isPresent() ? trouble : flush(deadline, server.metadata());
        }
        return Optional.of("the storage space could not be created: " + completed.summary());
    }

    private Optional<String> flush(Deadline deadline, String directory) throws InterruptedException {
        Command.Completed flush = machine.commands().run(Command.of("sync", "-f", directory), deadline.left());
        return flush.ok()
                ? Optional.empty()
                : Optional.of("the new storage space could not be flushed to the disk: " + flush.summary());
    }

    private Optional<String> onDisk(Supplier<Optional<String>> work, Deadline deadline) throws InterruptedException {
        Duration limit = deadline.within(LOOK_LIMIT).left();
        return Bounded.run(limit, work).orElseGet(() -> Optional.of(Storage.noResponse(server, limit)));
    }
}
