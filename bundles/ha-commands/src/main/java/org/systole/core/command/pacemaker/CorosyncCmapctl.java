package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code corosync-cmapctl}: the keys that fence agents and monitoring scripts read. */
public final class CorosyncCmapctl implements Command {
    @Override
    public Syntax syntax() {
        return new Syntax(
                "corosync-cmapctl",
                "shows the nodes as keys of Corosync's database (read-only)",
                List.of("[PREFIX...]", "-g KEY..."),
                List.of(Option.flag('g', "get", "print exactly these keys"), Option.flag('b', "binary", "ignored")),
                List.of("corosync-cmapctl nodelist", "corosync-cmapctl -g totem.cluster_name"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        SortedMap<String, String> keys = keys(session.snapshot());
        List<String> operands = session.words().operands();
        boolean exact = session.words().has("get");
        if (exact && operands.isEmpty()) {
            throw new UsageError("-g needs a key");
        }
        for (String wanted : operands.isEmpty() ? List.of("") : operands) {
            if (exact && !keys.containsKey(wanted)) {
                throw new Refusal(ExitCode.ERROR, "there is no key " + wanted + "; run corosync-cmapctl to list all");
            }
            keys.keySet().stream()
                    .filter(key -> exact ? key.equals(wanted) : key.startsWith(wanted))
                    .forEach(key -> session.println(key + " " + keys.get(key)));
        }
        return ExitCode.OK;
    }

    private static SortedMap<String, String> keys(Snapshot snapshot) throws Refusal {
        CorosyncNode self = CorosyncNode.named(snapshot, snapshot.self());
        SortedMap<String, String> keys = new TreeMap<>();
        // Not the option cluster-name: this is part of every reservation key, and must never change.
        keys.put("totem.cluster_name", "(str) = systole");
        keys.put("nodelist.local_node_pos", "(u32) = " + self.index());
        keys.put("quorum.expected_votes", "(u32) = " + snapshot.votes().expected());
        keys.put("runtime.votequorum.this_node_id", "(u32) = " + self.id());
        for (CorosyncNode node : CorosyncNode.all(snapshot)) {
            String prefix = "nodelist.node." + node.index();
            if (keys.put(prefix + ".name", "(str) = " + node.name()) != null) {
                throw new Refusal(
                        ExitCode.CONFIGURATION,
                        "the name " + node.name() + " has the same checksum as that of another node;"
                                + " give fence_scsi explicit keys with pcmk_host_argument=key");
            }
            keys.put(prefix + ".nodeid", "(u32) = " + node.id());
            keys.put(prefix + ".ring0_addr", "(str) = " + node.name());
            keys.put(
                    "runtime.members." + node.id() + ".status",
                    "(str) = " + (snapshot.present().contains(node.name()) ? "joined" : "left"));
        }
        return keys;
    }
}
