package org.systole.pvfs2.command;

import static org.systole.core.command.words.Subcommand.Access.ADMINISTRATOR;
import static org.systole.core.command.words.Subcommand.change;

import java.util.ArrayList;
import java.util.List;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.core.command.configuration.ObjectCommand;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.CommandExtension;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.Option;
import org.systole.pvfs2.command.file.FileSource;
import org.systole.pvfs2.command.file.Pvfs2FileFindings;
import org.systole.pvfs2.command.file.Pvfs2Installation;
import org.systole.pvfs2.command.file.Pvfs2ParameterFindings;
import org.systole.pvfs2.command.file.Pvfs2Services;
import org.systole.pvfs2.command.file.Pvfs2StartCheck;

/** Declares {@code systole pvfs2}, and adds the findings about PVFS2 servers to {@code systole verify}. */
public final class Pvfs2Commands implements CommandExtension {
    @Override
    public void declare(SubcommandTable table) {
        List<Option> placement = List.of(
                Option.value(' ', "nodes", "NODES", "such as io[001-256]; default: the workers, or else all nodes"),
                Option.value(' ', "domain-size", "N", "so many consecutive nodes share disks; 2 makes pairs"),
                Option.value(' ', "spares", "N", "so many nodes of each domain stay empty"));
        table.add(
                change(
                                "pvfs2 setup FS_CONF ALIAS=DEVICE[,MOUNT-POINT]...",
                                "create the groups of a PVFS2 file system",
                                ADMINISTRATOR,
                                ObjectCommand.FORCE,
                                Option.flag(' ', "create-storage", "let the servers initialize empty disks"))
                        .withOptions(placement)
                        .withDetails("""
    Creates a group of an address, a disk and a server for each alias of FS_CONF that has none yet, and shows
    the plan. FS_CONF is the file's absolute path on all nodes. ALIAS:metadata=DEVICE adds a metadata disk.
    ALIAS may be a range, and %alias in DEVICE stands for each alias. Stores FS_CONF in the cluster, and waits
    until the servers run. If it adds a server to a running file system, it restarts the others.
    """),
                s -> new Pvfs2Setup(s, table).run());
        table.add(
                change(
                                "pvfs2 add-server FS_CONF ALIAS=DEVICE[,MOUNT-POINT]...",
                                "add a server with an empty disk to a PVFS2 file system",
                                ADMINISTRATOR,
                                ObjectCommand.FORCE,
                                Option.value(' ', "address", "HOST[:PORT]", "its own; the port is that of the others"))
                        .withOptions(placement)
                        .withDetails("""
    Writes the server's lines, with unused handle ranges, into FS_CONF on all nodes. Then it starts the server as
    pvfs2 setup does, and restarts the others. The disk is mounted on /srv/pvfs2/ALIAS by default.
    ALIAS:metadata=DEVICE adds a metadata disk. If the command is interrupted, repeat it.
    """),
                s -> new Pvfs2AddServer(s, table).run());
        table.add(
                change(
                                "pvfs2 apply FS_CONF",
                                "make all PVFS2 servers use a changed configuration file",
                                ADMINISTRATOR,
                                ObjectCommand.FORCE)
                        .withDetails("""
    Checks this node's FS_CONF, stores it in the cluster, and restarts all servers that are running with
    another version at once. If one does not start, the previous version is restored.
    """),
                s -> new Pvfs2Apply(s).run());
    }

    @Override
    public List<Finding> verify(Element cib, Origin origin, Session session) {
        FileSource files = origin == Origin.CLUSTER ? FileSource.localOrStored(session) : session.terminal()::read;
        List<Finding> findings = new ArrayList<>(Pvfs2ParameterFindings.of(cib));
        findings.addAll(Pvfs2FileFindings.of(cib, files));
        findings.addAll(
                new Pvfs2StartCheck(cib, files, Pvfs2Installation.local()).findings(origin == Origin.IMPORTED_FILE));
        // A warning would make crm_verify fail for a working cluster.
        if (origin == Origin.CLUSTER && session.program().equals("systole")) {
            findings.addAll(new Pvfs2Services(cib).findings());
        }
        return findings;
    }
}
