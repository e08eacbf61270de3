package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Measures;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code corosync-cfgtool}: which nodes each network connects with this one. */
public final class CorosyncCfgtool implements Command {
    @Override
    public Syntax syntax() {
        return new Syntax(
                "corosync-cfgtool",
                "shows the state of the cluster's networks (read-only)",
                List.of("-s"),
                List.of(
                        Option.flag('s', "status", "show each network as a link"),
                        Option.flag('n', "nodes", "show each other node with its links")),
                List.of("corosync-cfgtool -s"));
    }

    @Override
    public ExitCode run(Session session) throws UsageError {
        if (session.words().has("nodes")) {
            printNodes(session, session.snapshot(), session.cluster().measures());
            return ExitCode.OK;
        }
        if (!session.words().has("status")) {
            throw new UsageError("specify -s; the networks are configured in ha.cf");
        }
        session.print(links(session.snapshot(), session.cluster().measures()));
        return ExitCode.OK;
    }

    private static void printNodes(Session session, Snapshot snapshot, Measures measures) {
        session.println(links(snapshot, measures).lines().findFirst().orElseThrow());
        for (CorosyncNode node : CorosyncNode.all(snapshot)) {
            if (snapshot.present().contains(node.name()) && !node.name().equals(snapshot.self())) {
                session.println("nodeid: " + node.id() + " reachable");
                for (String network : measures.networks()) {
                    boolean lost = measures.lostNetworks()
                            .getOrDefault(network, new TreeSet<>())
                            .contains(node.name());
                    session.println("   LINK: " + measures.networks().indexOf(network) + " udp (" + network
                            + ") enabled" + (lost ? "" : " connected"));
                }
            }
        }
    }

    static String links(Snapshot snapshot, Measures measures) {
        StringBuilder text = new StringBuilder(
                "Local node ID " + CorosyncNode.named(snapshot, snapshot.self()).id() + ", transport systole\n");
        for (int link = 0; link < measures.networks().size(); link++) {
            String network = measures.networks().get(link);
            Set<NodeId> lost = measures.lostNetworks().getOrDefault(network, new TreeSet<>());
            text.append("LINK ID " + link + " udp\n\taddr\t= " + network + "\n\tstatus:\n");
            for (CorosyncNode node : CorosyncNode.all(snapshot)) {
                String state = snapshot.present().contains(node.name()) && !lost.contains(node.name())
                        ? "connected"
                        : "disconnected";
                text.append("\t\tnodeid: %10s:\t%s\n"
                        .formatted(node.id(), node.name().equals(snapshot.self()) ? "localhost" : state));
            }
        }
        return text.toString();
    }
}
