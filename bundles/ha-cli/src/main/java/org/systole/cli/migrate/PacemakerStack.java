package org.systole.cli.migrate;

import java.util.Optional;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.legacy.ExitCodeImport;
import org.systole.cib.load.CibFile;

/** Pacemaker and Corosync on all nodes. */
final class PacemakerStack extends ClusterStack {
    private static final String STORE = "/var/lib/pacemaker/cib";

    PacemakerStack(Installation installation) {
        super(installation);
    }

    @Override
    String name() {
        return "Pacemaker";
    }

    @Override
    String tool(String name) {
        return Installation.original("/usr/sbin/" + name);
    }

    @Override
    String processes() {
        return "-x 'pacemaker(d|-.*)'";
    }

    @Override
    void prepare() {
        installation.onAllNodes(
                "ls /usr/sbin/pacemakerd /usr/sbin/corosync " + Installation.original("/etc/corosync/corosync.conf"));
    }

    /** Masking keeps {@code pcs cluster start} and package updates from starting it beside Systole. */
    @Override
    void stop() {
        super.stop();
        installation.onAllNodes(
                "systemctl --quiet disable corosync; systemctl stop corosync; systemctl --quiet mask pacemaker corosync");
    }

    /** Pacemaker refuses a schema or a feature set that is newer than its own. */
    Element compatible(Element cib) {
        Element empty =
                CibEdits.parse("Pacemaker's empty CIB", shell.require(shell.self(), tool("cibadmin") + " --empty"));
        return CibFile.seed(ExitCodeImport.revert(cib))
                .with("validate-with", empty.attribute("validate-with", ""))
                .with("crm_feature_set", empty.attribute("crm_feature_set", ""));
    }

    @Override
    void install(Element cib) {
        installation.onAllNodes("""
                %s clients --remove < /dev/null
                [ ! -e %2$s ] || mv %2$s "$(mktemp -d %2$s.before-migration.XXXXXX)"
                install -d -o hacluster -g haclient -m 750 %2$s
                umask 077
                cat > %2$s/cib.xml
                chown hacluster:haclient %2$s/cib.xml
                sync %2$s/cib.xml
                """.formatted(installation.systoleTool("systole"), STORE), Xml.print(compatible(cib)));
    }

    /** Pacemaker would fence a node that is not yet a member of Corosync. */
    @Override
    void start() {
        installation.onAllNodes("systemctl --quiet unmask pacemaker corosync; systemctl start corosync");
        shell.await(() -> {
            String members = shell.run(shell.self(), tool("corosync-quorumtool") + " -l", "")
                    .out();
            long count = members.lines()
                    .filter(line -> line.matches("\\s*[1-9][0-9]*\\s.*"))
                    .count();
            return count == installation.nodes().size()
                    ? Optional.empty()
                    : Optional.of("Corosync has only " + count + " members");
        });
        installation.onAllNodes("systemctl --no-block start pacemaker");
    }

    @Override
    void enableAtBoot(String node) {
        shell.require(node, "systemctl --quiet enable corosync pacemaker");
    }
}
