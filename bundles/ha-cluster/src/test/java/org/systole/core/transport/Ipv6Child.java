package org.systole.core.transport;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.jgroups.Address;
import org.systole.api.model.NodeId;
import org.systole.core.membership.JoinGuard;
import org.systole.core.model.Incarnation;
import org.systole.core.settings.LocalNetwork;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.SettingsFiles;
import org.systole.core.transport.protocol.MemberAddress;

/** A channel at one end of a cable that has IPv6 addresses alone; another process has the other end. */
final class Ipv6Child {
    private static final Duration SOON = Duration.ofSeconds(20);

    private Ipv6Child() {}

    /** Arguments: a directory, lines of {@code ha.cf}; END has the number of this end. Prints what it saw. */
    public static void main(String[] arguments) throws Exception {
        List<String> heard = new CopyOnWriteArrayList<>();
        ClusterChannel channel = channel(Path.of(arguments[0]), Integer.parseInt(System.getenv("END")), arguments[1]);
        channel.onMessage((from, bytes) -> heard.add(new String(bytes, StandardCharsets.UTF_8)));
        try {
            channel.connect();
            Awaitility.await().atMost(SOON).until(() -> channel.view().size() == 2);
            for (Address member : channel.view().getMembers()) {
                channel.send(member, "hello".getBytes(StandardCharsets.UTF_8));
            }
            Awaitility.await().atMost(SOON).until(() -> heard.size() == 2);
            System.out.println("both are heard at " + channel.bind().getHostAddress());
        } finally {
            System.err.flush();
            Runtime.getRuntime().halt(0);
        }
    }

    private static ClusterChannel channel(Path directory, int number, String media) throws Exception {
        NodeId self = new NodeId("n" + number);
        Path base = Files.createDirectories(directory.resolve(self.value()));
        Files.writeString(base.resolve("ha.cf"), media + "\nnode n1 n2\n");
        Files.writeString(base.resolve("authkeys"), "auth 1\n1 sha1 secret\n");
        Files.setPosixFilePermissions(base.resolve("authkeys"), PosixFilePermissions.fromString("rw-------"));
        NodeSettings settings = new SettingsFiles(base, LocalNetwork.system())
                .load(Optional.of(self.value()))
                .settings();
        return new ClusterChannel(
                settings,
                new MemberAddress(
                        self,
                        new Incarnation(UUID.randomUUID().toString(), "boot", 1),
                        UUID.randomUUID().toString()),
                new JoinGuard(self, settings::nodes),
                List.of(),
                System.err::println);
    }
}
