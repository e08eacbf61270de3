package org.systole.pvfs2.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.UsageError;
import org.systole.pvfs2.command.file.FileSource;
import org.systole.pvfs2.command.file.Pvfs2File;
import org.systole.pvfs2.command.file.Pvfs2NewServer;
import org.systole.pvfs2.command.file.Pvfs2Server;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Configuration.Endpoint;

/** {@code systole pvfs2 add-server}: gives {@link Pvfs2Setup} the file with the lines of one more server. */
public record Pvfs2AddServer(Session session, SubcommandTable table) {
    private static final Pattern ALIAS = Pattern.compile("[A-Za-z0-9][\\w.-]{0,62}");
    private static final Pattern ADDRESS = Pattern.compile("([A-Za-z0-9][\\w.-]{0,252})(?::([1-9][0-9]{0,4}))?");

    /** The file's syntax gives these characters no meaning. */
    private static final Pattern MOUNT_POINT = Pattern.compile("/[\\p{L}\\p{N}_./:+@-]{1,200}");

    private static final String MOUNT_POINTS = "/srv/pvfs2/";
    private static final int USUAL_PORT = 3334;
    private static final int LAST_PORT = 65_535;

    private record Disk(String name, String device, Path mountPoint) {
        String assignment() {
            return name + "=" + device + "," + mountPoint;
        }
    }

    public ExitCode run() throws Refusal, UsageError {
        List<String> operands = session.words().operands();
        Pvfs2File file = current(operands.size() < 3 ? "" : operands.get(2));
        List<Disk> disks = disks(operands.subList(3, operands.size()));
        Pvfs2NewServer server = new Pvfs2NewServer(
                disks.getFirst().name(),
                endpoint(file.settings()),
                disks.getFirst().mountPoint().resolve("data"),
                disks.getLast().mountPoint().resolve("meta"));
        if (session.cluster().sharedFiles().isEmpty()) {
            throw new Refusal(
                    ExitCode.NOT_ALLOWED,
                    "Nothing was changed: adding a server writes " + file.path() + " on the nodes. Run the command as"
                            + " an administrator of the running cluster.");
        }
        Pvfs2NewServer.Addition addition = server.addTo(file);
        if (!addition.lines().isEmpty()) {
            session.println("The new lines of " + file.path() + ":");
            addition.lines().forEach(line -> session.println("  " + line));
        }
        ExitCode code = new Pvfs2Setup(session.with(session.words().with("create-storage", "")), table)
                .run(addition.file(), disks.stream().map(Disk::assignment).toList());
        if (!session.isDryRun()) {
            session.remark("Remount the file system on all clients, which cannot use " + server.alias() + " before.");
        }
        return code;
    }

    /** The stored version, because this node's file may be missing or edited. */
    private Pvfs2File current(String operand) throws Refusal, UsageError {
        String path = Pvfs2Server.normalized(operand);
        Optional<byte[]> stored = FileSource.stored(session, path);
        return stored.isPresent()
                ? new Pvfs2File(path, stored.get())
                : Pvfs2File.ofOperand(session.terminal()::read, operand);
    }

    /** The disk for file data, and then any for metadata. */
    private static List<Disk> disks(List<String> assignments) throws UsageError {
        List<String> names =
                assignments.stream().map(given -> given.split("=", 2)[0]).toList();
        String alias = names.isEmpty() ? "" : names.getFirst();
        if (!ALIAS.matcher(alias).matches()
                || !(names.size() == 1 || names.equals(List.of(alias, alias + ":metadata")))
                || !assignments.stream().allMatch(given -> given.matches("[^=]+=[^,]\\P{Cntrl}*"))) {
            throw new UsageError("specify one server as ALIAS=DEVICE[,MOUNT-POINT], optionally followed by"
                    + " ALIAS:metadata=DEVICE[,MOUNT-POINT]; an alias has letters, digits, '.', '-' and '_'");
        }
        List<Disk> disks = new ArrayList<>();
        for (String assignment : assignments) {
            String[] parts = assignment.split("=", 2);
            String device = Pvfs2Layout.device(parts[1]);
            String mountPoint = device.equals(parts[1])
                    ? MOUNT_POINTS + parts[0].replace(':', '-')
                    : parts[1].substring(device.length() + 1);
            if (!MOUNT_POINT.matcher(mountPoint).matches()) {
                throw new UsageError("the mount point of " + parts[0] + " must be a directory of up to 200 letters,"
                        + " digits and characters of /._:+@-");
            }
            disks.add(new Disk(parts[0], device, Path.of(mountPoint).normalize()));
        }
        return disks;
    }

    private Endpoint endpoint(Pvfs2Configuration settings) throws UsageError {
        Matcher address = ADDRESS.matcher(session.words().value("address").orElse(""));
        if (!address.matches() || (address.group(2) != null && Integer.parseInt(address.group(2)) > LAST_PORT)) {
            throw new UsageError("specify the server's own host name or IPv4 address, as --address HOST[:PORT]");
        }
        int usual = settings.aliases().stream()
                .flatMap(alias -> Pvfs2Configuration.tcpEndpoint(alias).stream())
                .map(Endpoint::port)
                .findFirst()
                .orElse(USUAL_PORT);
        return new Endpoint(address.group(1), address.group(2) == null ? usual : Integer.parseInt(address.group(2)));
    }
}
