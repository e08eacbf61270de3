package org.systole.cli.migrate;

import static org.systole.support.CommandLines.quote;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.systole.api.text.FileText;
import org.systole.cib.Element;
import org.systole.core.settings.BadSettings;
import org.systole.core.settings.CorosyncConf;
import org.systole.core.settings.CorosyncNames;
import org.systole.core.settings.LocalNetwork;

/** The nodes of a migration. Systole has the same directories on all of them. */
record Installation(
        NodeShell shell,
        Path home,
        Path base,
        Map<String, String> addresses,
        Map<String, String> quorumOptions,
        List<String> quorumDifferences) {
    static Installation read(NodeShell shell, Path home, Path base) {
        String file = "/etc/corosync/corosync.conf";
        byte[] text = shell.require(shell.self(), "cat " + original(file)).getBytes(StandardCharsets.UTF_8);
        try {
            CorosyncNames names = new CorosyncNames(LocalNetwork.system(), note -> {});
            String cib = shell.run(
                            shell.self(),
                            "cat " + CorosyncNames.PACEMAKER_CIB + " || cat " + quote(base.resolve("cib.xml")),
                            "")
                    .out();
            Element conf = names.complete(CorosyncConf.parse(file, FileText.lines(text)), Map.of(), cib);
            String self = names.local(conf, shell.self())
                    .orElseThrow(() -> new MigrationException(
                            file + " lists neither " + shell.self() + " nor an address of this machine"));
            return new Installation(
                    new NodeShell(self, shell.ssh(), shell.timeout()),
                    home,
                    base,
                    names.addresses(conf),
                    CorosyncConf.clusterOptions(conf),
                    CorosyncConf.quorumDifferences(conf));
        } catch (BadSettings e) {
            throw new MigrationException(e.getMessage(), e);
        }
    }

    /** The shell text for a file of Pacemaker or Corosync that {@code systole clients} may have renamed. */
    static String original(String path) {
        return "$(ls %1$s.pacemaker 2>/dev/null || echo %1$s)".formatted(path);
    }

    List<String> nodes() {
        return List.copyOf(addresses.keySet());
    }

    String systoleTool(String name) {
        return "SYSTOLE_BASE=" + quote(base) + " " + quote(home.resolve("bin").resolve(name));
    }

    void onAllNodes(String script) {
        onAllNodes(script, "");
    }

    void onAllNodes(String script, String input) {
        nodes().forEach(node -> shell.require(node, script, input));
    }
}
