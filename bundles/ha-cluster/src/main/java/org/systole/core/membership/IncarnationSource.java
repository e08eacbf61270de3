package org.systole.core.membership;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.linux.KernelFile;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;
import org.systole.support.BootId;
import org.systole.support.NoSpaceException;
import org.systole.support.ReservedFile;
import org.systole.support.SimulatedMachine;

/**
 * Makes this node's incarnations. The uuid in {@code var/node-uuid} is minted once for each machine; the boot is the
 * kernel's boot id with the start time of pid 1 (field 22 of {@code /proc/1/stat}, in clock ticks), because all
 * namespaces of a machine share one boot id; the counter stands in {@code var/incarnation} and is on disk before it is
 * used.
 */
public final class IncarnationSource {
    private static final Logger LOG = LoggerFactory.getLogger(IncarnationSource.class);
    private static final String UUID_FILE = "node-uuid";
    private static final String NAME_FILE = "node-name";
    private static final String MACHINE_FILE = "node-machine";

    private static final String TOKEN_FILE = "node-token";
    private static final String BOOT_TOKEN_FILE = "boot-token";
    private static final String COUNTER_FILE = "incarnation";
    private static final int RESERVED_BYTES = 512;

    private final Path var;
    private final Path proc;
    private final Path sys;
    private boolean derived;
    private final AtomicLong recorded = new AtomicLong();

    /** @param var the node's {@code var} directory; made when missing */
    public IncarnationSource(Path var) {
        this(var, SimulatedMachine.proc(), Path.of("/sys"));
    }

    IncarnationSource(Path var, Path proc, Path sys) {
        this.sys = sys;
        this.var = var;
        this.proc = proc;
    }

    /**
     * A new incarnation, with a higher counter than any before: for a new JVM, or for a node that comes back after
     * acting alone.
     *
     * @throws IOException when the files cannot be read or written, or do not hold what this class wrote
     */
    public synchronized Incarnation next() throws IOException {
        Files.createDirectories(var);
        long counter = Math.max(counter(), recorded.get()) + 1;
        reserved(var.resolve(COUNTER_FILE)).writeText(Long.toString(counter));
        return new Incarnation(uuid(), BootId.read(proc), counter);
    }

    /**
     * Lets a machine that boots with an empty directory prove that it has rebooted: the UUID derives from its hardware,
     * and the counter starts at the current time. If the clock is behind, the Raft log corrects the counter.
     */
    public synchronized void deriveFromMachine() {
        derived = true;
        recorded(TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()));
    }

    /**
     * The token of the incarnation. The machine's secret is stored with the UUID, so both outlast a new network card.
     *
     * @param copies a directory outside the node's that lasts for the boot. A worker that lost the boot's secret with
     *     its {@code var} directory would be refused after a restart, and fenced.
     */
    public synchronized MachineToken token(Incarnation incarnation, Path copies) throws IOException {
        String derivedSecret = MachineToken.secretOf(MachineIdentity.read(sys, incarnation.boot()));
        Path copy = copies.resolve("boot-" + MachineToken.sha256(incarnation.boot()));
        String bootSecret = keepSecret(
                BOOT_TOKEN_FILE, incarnation.boot(), KernelFile.text(copy).orElseGet(IncarnationSource::randomSecret));
        try {
            Files.createDirectories(copies);
            AtomicFile.writeOwnerOnly(
                    copy, Path.of(copy + ".tmp"), bootSecret.getBytes(StandardCharsets.UTF_8), Durability.NONE);
        } catch (IOException e) {
            LOG.debug("Cannot store {}.", copy, e); // normal for a user other than root
        }
        return new MachineToken(keepSecret(TOKEN_FILE, incarnation.uuid(), derivedSecret), bootSecret);
    }

    private static String randomSecret() {
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /** Returns the secret that the file has for this owner, or else stores and returns the new one. */
    private String keepSecret(String name, String owner, String secret) throws IOException {
        Path file = var.resolve(name);
        String prefix = owner + " ";
        Optional<String> stored = read(file).filter(text -> text.startsWith(prefix));
        if (stored.isPresent()) {
            return stored.get().substring(prefix.length());
        }
        try {
            reserved(file).writeText(prefix + secret);
        } catch (NoSpaceException e) {
            LOG.debug("Cannot store {}.", file, e);
        }
        return secret;
    }

    /** The log has this counter for the node. The file has a lower one after a restore from a backup. Never waits. */
    public void recorded(long counter) {
        recorded.accumulateAndGet(counter, Math::max);
    }

    /**
     * Writes down whose directory this is. Under another name its log would vote without what that node acknowledged.
     *
     * @throws IOException if it is another node's
     */
    public synchronized void claim(NodeId self) throws IOException {
        Path file = Files.createDirectories(var).resolve(NAME_FILE);
        if (!Files.exists(file)) {
            write(file, self.value());
        }
        String owner = Files.readString(file).strip();
        if (!owner.equals(self.value())) {
            throw new IOException(var + " was written by " + owner + ", but this node is " + self
                    + ". If the disk was cloned, remove " + var
                    + ": the node then fetches all data from the other nodes. If the machine was renamed, restore"
                    + " its name, or run 'systole replace " + owner + " "
                    + self + "' on another node");
        }
    }

    /** Forgets which node this was: the next one to start here is a new one, of any name. */
    public synchronized void disown() throws IOException {
        Files.deleteIfExists(var.resolve(UUID_FILE));
        Files.deleteIfExists(var.resolve(NAME_FILE));
    }

    private String uuid() throws IOException {
        Path file = var.resolve(UUID_FILE);
        Path machineFile = var.resolve(MACHINE_FILE);
        MachineIdentity machine = MachineIdentity.read(sys, BootId.read(proc));
        MachineIdentity recordedMachine =
                MachineIdentity.parse(read(machineFile).orElse(""));
        // The same uuid in a new boot proves that the previous boot has ended. A copy of the disk must not claim that.
        boolean moved = !machine.matches(recordedMachine);
        if (moved) {
            LOG.warn(
                    "SY-1221 this machine's firmware ID or network addresses differ from those in {}, so it counts as"
                            + " another machine. It joins after the previous one has shut down, has been fenced, or"
                            + " has been confirmed down with 'systole fence confirm'",
                    machineFile);
        }
        if (moved || read(file).isEmpty()) {
            reserved(file)
                    .writeText((derived
                                    ? UUID.nameUUIDFromBytes(machine.format().getBytes(StandardCharsets.UTF_8))
                                    : UUID.randomUUID())
                            .toString());
        }
        if (!recordedMachine.equals(machine)) {
            reserved(machineFile).writeText(machine.format());
        }
        String text = read(file).orElse("").strip();
        try {
            return UUID.fromString(text).toString();
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    file + " contains '" + text
                            + "', which is not a UUID. If this node's disk was cloned or edited, remove the file: the node"
                            + " is then treated as new",
                    e);
        }
    }

    private long counter() throws IOException {
        Path file = var.resolve(COUNTER_FILE);
        String text = read(file).orElse("0").strip();
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new IOException(
                    file + " contains '" + text
                            + "', which is not a number; write a number higher than any that this node has used, such as"
                            + " the seconds since 1970",
                    e);
        }
    }

    /** A start may have to rewrite such a file on a full disk. */
    private static ReservedFile reserved(Path file) {
        return new ReservedFile(file, RESERVED_BYTES);
    }

    /** Also reserves the space for a later change. */
    private static Optional<String> read(Path path) throws IOException {
        ReservedFile file = reserved(path);
        Optional<String> text = file.readText();
        file.reserve(text.orElse("").length());
        return text;
    }

    private void write(Path file, String text) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        AtomicFile.write(
                file, temporary, (text + "\n").getBytes(StandardCharsets.UTF_8), Durability.FILE_AND_DIRECTORY);
    }
}
