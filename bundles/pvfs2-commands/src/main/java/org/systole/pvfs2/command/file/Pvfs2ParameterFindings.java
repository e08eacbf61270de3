package org.systole.pvfs2.command.file;

import java.util.ArrayList;
import java.util.List;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Finding.Severity;
import org.systole.cib.view.Configuration;
import org.systole.pvfs2.support.Pvfs2Configuration;

/** The parameters of PVFS2 servers that the agent refuses, and aliases that may not be those of the file. */
public final class Pvfs2ParameterFindings {
    private Pvfs2ParameterFindings() {}

    public static List<Finding> of(Element cib) {
        List<Finding> findings = new ArrayList<>();
        for (Pvfs2Server server : Pvfs2Server.allOf(Configuration.of(cib))) {
            server.primitive().parameters().forEach((name, value) -> {
                if (!value.isBlank() && Pvfs2Configuration.isRelativePath(name, value)) {
                    findings.add(finding(
                            server,
                            Severity.ERROR,
                            "pvfs2-relative-path",
                            " has " + name + "=\"" + value + "\", which is a relative path: the PVFS2 agent refuses to"
                                    + " start the server",
                            "use /" + value.replaceAll("/+", "/")));
                }
            });
            String alias = server.alias();
            if (!alias.isEmpty() && !alias.contains("_tcp")) {
                String port = server.primitive().parameters().getOrDefault("port", "3334");
                findings.add(finding(
                        server,
                        Severity.INFO,
                        "pvfs2-alias",
                        " is the server with the alias " + alias + "; the file system's configuration must have exactly"
                                + " that alias, and pvfs2-genconfig --iospec writes " + alias + "_tcp" + port,
                        "compare with the Alias lines of the file named by fsconfig"));
            }
        }
        return findings;
    }

    private static Finding finding(Pvfs2Server server, Severity severity, String code, String text, String fix) {
        return new Finding(
                severity, code, server.primitive().element().location(), server.id(), server.id() + text, fix);
    }
}
