package org.systole.pvfs2.command.file;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Finding.Severity;
import org.systole.cib.view.Configuration;
import org.systole.core.model.NodeRanges;
import org.systole.pvfs2.support.Pvfs2Setting;

/** What {@code crm_verify} reports of the configuration files of PVFS2 servers. */
public final class Pvfs2FileFindings {
    private Pvfs2FileFindings() {}

    public static List<Finding> of(Element cib, FileSource files) {
        Configuration configuration = Configuration.of(cib);
        Map<String, Pvfs2Server> firstServers = new TreeMap<>();
        Pvfs2Server.allOf(configuration).stream()
                .filter(server -> server.file().startsWith("/"))
                .forEach(server -> firstServers.putIfAbsent(server.file(), server));
        List<Finding> findings = new ArrayList<>();
        firstServers.forEach((path, server) -> {
            try {
                findings.addAll(of(Pvfs2File.read(files, path), configuration, server));
            } catch (IOException e) {
                new RetryBudget(new Pvfs2File(path, new byte[0]), configuration)
                        .givingUp()
                        .ifPresent(assumed -> findings.add(finding(
                                server,
                                Severity.INFO,
                                assumed.code(),
                                path + " cannot be read here; with PVFS2's defaults, " + assumed.sentence(),
                                assumed.fix())));
            }
        });
        return findings;
    }

    private static List<Finding> of(Pvfs2File file, Configuration configuration, Pvfs2Server server) {
        List<Finding> findings = new ArrayList<>();
        // The syntax of PVFS2 2.6 and earlier differs.
        Stream.of(
                        server.alias().isEmpty() ? List.<String>of() : Pvfs2FileCheck.errors(file),
                        Pvfs2FileCheck.unsafeSettings(file))
                .flatMap(List::stream)
                .map(message -> message.split("; (?!.*; )", 2))
                .forEach(parts -> findings.add(finding(server, Severity.WARNING, "pvfs2-file", parts[0], parts[1])));
        List<String> configured = Pvfs2Server.allOf(configuration, file.path()).stream()
                .map(Pvfs2Server::alias)
                .toList();
        List<String> declared =
                file.settings().aliases().stream().map(Pvfs2Setting::value).toList();
        List<String> unmanaged = Pvfs2Server.withoutResource(configuration, declared);
        // A server with a wrong alias, or with none, is reported with its own remedy.
        if (declared.containsAll(configured) && !unmanaged.isEmpty()) {
            findings.add(finding(
                    server,
                    Severity.WARNING,
                    "pvfs2-unmanaged-alias",
                    "no resource runs " + NodeRanges.list(unmanaged, ", ") + " of " + file.path()
                            + ", and no client can start without every server",
                    "add the missing servers with systole pvfs2 setup, unless they run outside the cluster"));
        }
        RetryBudget retries = new RetryBudget(file, configuration);
        retries.givingUp().ifPresent(findings::add);
        findings.add(retries.stall());
        return findings;
    }

    private static Finding finding(Pvfs2Server server, Severity severity, String code, String message, String fix) {
        return new Finding(severity, code, server.primitive().element().location(), server.id(), message, fix);
    }
}
