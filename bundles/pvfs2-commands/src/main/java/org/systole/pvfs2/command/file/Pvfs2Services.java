package org.systole.pvfs2.command.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Verifier;
import org.systole.cib.view.CompositeServices;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Resource;
import org.systole.support.CommandLines;

/** The service of each PVFS2 file system: a clone of the client check, of which the servers are parts. */
public final class Pvfs2Services {
    private static final String CHECK = "ocf:external:PVFS2-client";

    /** With two, the broken network of one node gives no false verdict. More would only load the servers. */
    private static final int CLIENTS = 2;

    private final Element cib;
    private final Configuration configuration;

    public Pvfs2Services(Element cib) {
        this.cib = cib;
        this.configuration = Configuration.of(cib);
    }

    /** The batch lines that create the missing services of the file, and make all its servers parts of them. */
    public List<String> commands(Pvfs2File file) {
        List<Pvfs2Server> servers = Pvfs2Server.allOf(configuration, file.path());
        List<String> commands = new ArrayList<>();
        List<String> services = new ArrayList<>();
        List<String> names = file.settings().fileSystems().stream()
                .flatMap(section -> section.last("Name").stream())
                .distinct()
                .toList();
        for (String name : servers.isEmpty() ? List.<String>of() : names) {
            Optional<String> existing = services(file.path(), Optional.of(name)).findFirst();
            String id = existing.orElseGet(() -> unusedId(name, services));
            services.add(id);
            if (existing.isEmpty()) {
                commands.addAll(creation(id, file.path(), name, servers.getFirst()));
            }
        }
        for (Pvfs2Server server : servers) {
            List<String> named = CompositeServices.namedBy(server.primitive());
            if (!named.containsAll(services)) {
                commands.add("resource meta " + server.id() + " " + CompositeServices.PART_OF + "="
                        + Stream.concat(named.stream().filter(this::isService), services.stream())
                                .distinct()
                                .collect(Collectors.joining(",")));
            }
        }
        return commands;
    }

    private boolean isService(String id) {
        return configuration.composites().ids().contains(id);
    }

    /** The top-level resources that check this file system, or any of the file. */
    private Stream<String> services(String file, Optional<String> name) {
        return configuration.resources().stream()
                .filter(top -> top.primitives()
                        .filter(check -> check.agent().equals(CHECK))
                        .map(check -> check.parameters())
                        .anyMatch(values -> Pvfs2Server.normalized(values.getOrDefault("fsconfig", ""))
                                        .equals(file)
                                && name.map(wanted -> wanted.equals(values.getOrDefault("fsname", wanted)))
                                        .orElse(true)))
                .map(Resource::id)
                .map(id -> id.value());
    }

    private String unusedId(String name, List<String> planned) {
        String plain = name.replaceAll("[^\\w.-]", "_");
        String stem = plain.startsWith("pvfs2-") ? plain : "pvfs2-" + plain;
        Set<String> used =
                cib.childOrEmpty("configuration").descendants().map(Element::id).collect(Collectors.toSet());
        String id = stem;
        for (int number = 2; used.contains(id) || used.contains(id + "-check") || planned.contains(id); number++) {
            id = stem + "-" + number;
        }
        return id;
    }

    /** No failure of the check has a consequence, and it waits for no fencing. */
    private List<String> creation(String id, String file, String name, Pvfs2Server first) {
        List<String> commands = new ArrayList<>();
        commands.add("resource create " + id + "-check " + CHECK + " "
                + CommandLines.join(List.of("fsconfig=" + file, "fsname=" + name))
                + " meta requires=quorum failure-timeout=120s"
                + " op monitor interval=10s timeout=30s on-fail=ignore op stop on-fail=ignore");
        commands.add("clone create " + id + "-check " + id + " clone-max=" + CLIENTS);
        Optional<Set<NodeId>> scope =
                configuration.scopes().of(first.primitive().id());
        if (scope.isPresent() || !configuration.options().symmetric()) {
            // The first server's nodes have the file and the programs, and no two failover domains become linked.
            List<String> witnesses = Verifier.witnessesIn(cib);
            commands.add("constraint location " + id + " prefers "
                    + configuration.nodes().stream()
                            .map(node -> node.id())
                            .filter(node ->
                                    scope.map(nodes -> nodes.contains(node)).orElse(true))
                            .filter(node -> !witnesses.contains(node.value()))
                            .map(node -> CommandLines.join(List.of(node + "=0")))
                            .collect(Collectors.joining(" "))
                    + (scope.isPresent() ? " resource-discovery=exclusive" : ""));
        }
        return commands;
    }

    /** One for each file with a server that is part of no such service. */
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        List<Pvfs2Server> servers = Pvfs2Server.allOf(configuration);
        for (String file : servers.stream().map(Pvfs2Server::file).distinct().toList()) {
            List<String> services = services(file, Optional.empty()).toList();
            servers.stream()
                    .filter(server -> server.file().equals(file) && file.startsWith("/"))
                    .filter(server -> services.isEmpty()
                            || !CompositeServices.namedBy(server.primitive()).containsAll(services))
                    .findFirst()
                    .ifPresent(server -> findings.add(new Finding(
                            Finding.Severity.WARNING,
                            "pvfs2-service-missing",
                            server.primitive().element().location(),
                            server.id(),
                            server.id() + " is part of no service for the file system of " + file
                                    + ", so the status and the availability do not show whether clients are served",
                            "run: " + CommandLines.join(List.of("systole", "pvfs2", "setup", file)))));
        }
        return findings;
    }
}
