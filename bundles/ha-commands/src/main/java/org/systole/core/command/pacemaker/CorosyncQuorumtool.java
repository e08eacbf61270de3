package org.systole.core.command.pacemaker;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;
import org.systole.core.model.Votes;

/** {@code corosync-quorumtool}: votes and members, in the layout that pcs and monitoring scripts parse. */
public final class CorosyncQuorumtool implements Command {
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.US);

    @Override
    public Syntax syntax() {
        return new Syntax(
                "corosync-quorumtool",
                "shows the votes and the members (read-only)",
                List.of("[-s | -l] [-p]"),
                List.of(
                        Option.flag('s', "status", "show the quorum status (default); exit with 2 without quorum"),
                        Option.flag('l', "list", "list only the members"),
                        Option.ignored('i', "addresses", ""),
                        Option.flag('p', "parsable", "include the column Qdevice")),
                List.of("corosync-quorumtool -s"));
    }

    @Override
    public ExitCode run(Session session) {
        Snapshot snapshot = session.snapshot();
        boolean status = !session.words().has("list");
        if (status) {
            printStatus(session, snapshot);
        }
        String row = session.words().has("parsable") ? "%10s %10s %10s %s" : "%1$10s %2$10s %4$s";
        session.println("\n" + heading("Membership information"));
        session.println(row.formatted("Nodeid", "Votes", "Qdevice", "Name"));
        for (NodeId node : snapshot.presentWithoutWorkers()) {
            session.println(row.formatted(
                    CorosyncNode.named(snapshot, node).id(),
                    snapshot.votes().nonVoters().contains(node) ? 0 : 1,
                    "NR",
                    node + (node.equals(snapshot.self()) ? " (local)" : "")));
        }
        return status && !snapshot.quorate() ? ExitCode.INVALID : ExitCode.OK;
    }

    private static void printStatus(Session session, Snapshot snapshot) {
        BiConsumer<String, Object> field = (name, value) -> session.println("%-17s %s".formatted(name + ":", value));
        Votes votes = snapshot.votes();
        long leader = CorosyncNode.named(snapshot, snapshot.coordinator().orElse(snapshot.self()))
                .id();
        session.println(heading("Quorum information"));
        field.accept("Date", DATE.format(ZonedDateTime.now(session.clock())));
        field.accept("Quorum provider", "systole");
        field.accept("Nodes", snapshot.presentWithoutWorkers().size());
        field.accept("Node ID", CorosyncNode.named(snapshot, snapshot.self()).id());
        field.accept("Ring ID", "%x.%x".formatted(leader, snapshot.leadership().term()));
        field.accept("Quorate", snapshot.quorate() ? "Yes" : "No");
        session.println("\n" + heading("Votequorum information"));
        field.accept("Expected votes", votes.expected());
        field.accept("Highest expected", votes.expected());
        field.accept("Total votes", votes.present());
        field.accept(
                "Quorum",
                (votes.present() - votes.toleratedFailures()) + (snapshot.quorate() ? "" : " Activity blocked"));
        field.accept("Flags", (votes.twoNode().isPresent() ? "2Node " : "") + (snapshot.quorate() ? "Quorate" : ""));
    }

    private static String heading(String title) {
        return title + "\n" + "-".repeat(title.length());
    }
}
