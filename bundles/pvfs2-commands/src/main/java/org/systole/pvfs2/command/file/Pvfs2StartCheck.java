package org.systole.pvfs2.command.file;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Finding.Severity;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Programs;

/** Reports in advance why the PVFS2 agent would not start a server with this machine's files and programs. */
public final class Pvfs2StartCheck {
    private final List<Resource> resources;
    private final FileSource files;
    private final Pvfs2Installation installation;
    private final Map<String, Optional<Pvfs2Configuration>> parsed = new TreeMap<>();

    /** Findings that several servers have in common, by their message. */
    private final Map<String, Finding> shared = new TreeMap<>();

    public Pvfs2StartCheck(Element cib, FileSource files, Pvfs2Installation installation) {
        this.resources = Configuration.of(cib).resources();
        this.files = files;
        this.installation = installation;
    }

    /**
     * Checks all servers.
     *
     * @param isNode whether this machine is meant to run servers even if it has nothing of PVFS2
     */
    public List<Finding> findings(boolean isNode) {
        List<Finding> findings = new ArrayList<>();
        for (Resource top : resources) {
            top.primitives()
                    .filter(server -> server.agent().equals("ocf:external:PVFS2") && !server.parametersVary())
                    .map(server -> new Pvfs2Resource(server, top))
                    .filter(server -> server.file().startsWith("/"))
                    .forEach(server -> findings.addAll(check(server, isNode)));
        }
        findings.addAll(0, shared.values());
        return List.copyOf(findings);
    }

    private List<Finding> check(Pvfs2Resource server, boolean isNode) {
        Optional<Pvfs2Configuration> settings = read(server.file());
        boolean hasServer = installation.hasProgram().test(program(server, "server_path", Pvfs2Programs.SERVER));
        Severity severity = isNode || hasServer || settings.isPresent() ? Severity.WARNING : Severity.INFO;
        requireProgram(server, severity, "server_path", Pvfs2Programs.SERVER);
        if (!server.value("alias").isEmpty() || !server.value("check_path").isEmpty()) {
            requireProgram(server, severity, "check_path", Pvfs2Programs.CHECK);
        }
        if (settings.isEmpty()) {
            share(server.missingFile(severity, "fsconfig"));
            return List.of();
        }
        Pvfs2AliasCheck aliases = new Pvfs2AliasCheck(server, settings.get(), installation);
        String ownFile = server.value("serverconfig");
        Pvfs2AliasCheck.Result result = aliases.check(ownFile.startsWith("/") ? read(ownFile) : Optional.empty());
        List<Finding> findings = new ArrayList<>(result.findings());
        result.alias().ifPresent(alias -> {
            findings.addAll(new Pvfs2AddressCheck(server, resources, installation).findings(alias));
            unmanagedStorage(server, result.storage()).ifPresent(findings::add);
        });
        return List.copyOf(findings);
    }

    private static String program(Pvfs2Resource server, String parameter, String name) {
        return server.value(parameter).isEmpty() ? name : server.value(parameter);
    }

    private void requireProgram(Pvfs2Resource server, Severity severity, String parameter, String name) {
        String program = program(server, parameter, name);
        if (!installation.hasProgram().test(program)) {
            share(server.finding(
                    severity,
                    "pvfs2-program-missing",
                    program + " is not installed on this machine, so PVFS2 servers cannot start here",
                    "install PVFS2 on every node, or set " + parameter + " to the program's path"));
        }
    }

    /** A group without a file system may rely on one that the cluster does not manage. */
    private Optional<Finding> unmanagedStorage(Pvfs2Resource server, List<String> storage) {
        return server.members("Filesystem")
                .findFirst()
                .flatMap(disk -> storage.stream()
                        .filter(path -> !isManaged(path)
                                && server.value("storage_mount").isEmpty())
                        .findFirst()
                        .map(path -> server.finding(
                                Severity.WARNING,
                                "pvfs2-storage",
                                "the storage space " + path + " of " + server.id()
                                        + " is on no file system that the cluster mounts, and the server does not start on a"
                                        + " system disk",
                                "put it below " + directory(disk) + " in " + server.file()
                                        + ", or change the directory of " + disk.id())));
    }

    private boolean isManaged(String path) {
        return resources.stream()
                .flatMap(Resource::primitives)
                .filter(primitive -> primitive.type().startsWith("Filesystem"))
                .anyMatch(disk ->
                        (path + "/").replaceAll("/+", "/").startsWith((directory(disk) + "/").replaceAll("/+", "/")));
    }

    private static String directory(Primitive disk) {
        return disk.parameters().getOrDefault("directory", "");
    }

    private void share(Finding finding) {
        shared.putIfAbsent(finding.sentence(), finding);
    }

    private Optional<Pvfs2Configuration> read(String file) {
        return parsed.computeIfAbsent(file, this::parse);
    }

    private Optional<Pvfs2Configuration> parse(String file) {
        try {
            return Optional.of(Pvfs2File.read(files, file).settings());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
