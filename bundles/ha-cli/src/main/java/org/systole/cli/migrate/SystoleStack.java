package org.systole.cli.migrate;

import static org.systole.support.CommandLines.quote;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.legacy.ExitCodeImport;
import org.systole.cib.load.CibFile;

/** Systole on all nodes. */
final class SystoleStack extends ClusterStack {
    SystoleStack(Installation installation) {
        super(installation);
    }

    @Override
    String name() {
        return "Systole";
    }

    @Override
    String tool(String name) {
        return installation.systoleTool(name);
    }

    @Override
    String processes() {
        return "-f 'org[.]systole[.]launcher[.]Main'";
    }

    /** Keeps an existing {@code ha.cf}, so that an operator can adjust it first. All nodes get this node's key. */
    @Override
    void prepare() {
        byte[] key = new byte[20];
        new SecureRandom().nextBytes(key);
        installation.onAllNodes(
                "systemctl cat systole > /dev/null; [ -e %1$s/ha.cf ] || %2$s configure %1$s --import /etc/corosync --key -"
                        .formatted(base(), tool("systole")),
                HexFormat.of().formatHex(key) + "\n");
        String keys = shell.require(shell.self(), "cat " + base() + "/authkeys");
        installation.onAllNodes(
                "cd " + base() + "; umask 077; cat > authkeys.new; [ -s authkeys.new ]; mv authkeys.new authkeys",
                keys);
    }

    Element converted(Element cib) {
        Element result = ExitCodeImport.apply(cib).cib();
        for (Map.Entry<String, String> option : installation.quorumOptions().entrySet()) {
            result = CibEdits.withOption(result, option.getKey(), option.getValue());
        }
        return result;
    }

    @Override
    void install(Element cib) {
        installation.onAllNodes("""
                cd %s
                if [ -e var/raft ] || [ -e cib.xml ]; then
                    backup=$(mktemp -d before-migration.XXXXXX)
                    for old in var cib.xml; do [ ! -e $old ] || mv $old "$backup"; done
                fi
                (umask 077; mkdir -p var/log; cat > cib.xml)
                sync cib.xml
                %s clients
                """.formatted(base(), tool("systole")), Xml.print(CibFile.seed(converted(cib))));
    }

    @Override
    void start() {
        installation.onAllNodes("systemctl --no-block start systole");
    }

    @Override
    void enableAtBoot(String node) {
        shell.require(node, "systemctl --quiet enable systole");
    }

    private String base() {
        return quote(installation.base());
    }
}
