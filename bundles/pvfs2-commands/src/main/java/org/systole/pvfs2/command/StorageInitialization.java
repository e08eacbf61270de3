package org.systole.pvfs2.command;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.cib.view.Configuration;
import org.systole.core.command.ExitCode;
import org.systole.core.command.edit.NameValueSets;
import org.systole.core.command.file.ResourceStarts;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.pvfs2.command.file.Pvfs2Server;
import org.systole.support.CommandLines;

/** Waits for the first start of a file system's new servers, and then withdraws their permission to create storage. */
record StorageInitialization(Session session, String file) {
    /** How the agent names the mount point at which a disk's storage space would be found. */
    private static final Pattern MOUNT_POINT = Pattern.compile("(\\S+) did not start: .*mount the disk at (.+)");

    /** Fails with the cause if a server does not start. The disks are the command's operands, by alias. */
    void finish(Map<String, String> disks) throws Refusal, UsageError {
        List<Pvfs2Server> servers = Pvfs2Server.allOf(Configuration.of(session.cib()), file).stream()
                .filter(Pvfs2Server::awaitsFirstStart)
                .toList();
        List<String> ids = servers.stream().map(Pvfs2Server::id).toList();
        if (ids.isEmpty()) {
            return;
        }
        ResourceStarts starts = new ResourceStarts(session);
        try {
            starts.await();
        } finally {
            List<String> down = starts.notRunning(ids);
            starts.set(
                    ids.stream().filter(id -> !down.contains(id)).toList(),
                    NameValueSets.META,
                    Pvfs2Server.INITIALIZE,
                    "");
        }
        List<String> down = starts.notRunning(ids);
        if (!down.isEmpty()) {
            String causes = starts.causes(down);
            throw new Refusal(
                    ExitCode.ERROR,
                    causes + "\nCorrect the cause, and run this command again" + hints(causes, servers, disks) + ".");
        }
    }

    private static String hints(String causes, List<Pvfs2Server> servers, Map<String, String> disks) {
        StringBuilder operands = new StringBuilder();
        for (Matcher found = MOUNT_POINT.matcher(causes); found.find(); ) {
            for (Pvfs2Server server : servers) {
                if (server.id().equals(found.group(1))
                        && disks.containsKey(server.alias())
                        && server.parameter("metadata_mount").isEmpty()) {
                    String device = Pvfs2Layout.device(disks.get(server.alias()));
                    operands.append(' ')
                            .append(CommandLines.join(List.of(server.alias() + "=" + device + "," + found.group(2))));
                }
            }
        }
        if (operands.isEmpty() && causes.contains("if this server never had one")) {
            return ", with --create-storage for a new file system";
        }
        return operands.isEmpty() ? "" : " with" + operands;
    }
}
