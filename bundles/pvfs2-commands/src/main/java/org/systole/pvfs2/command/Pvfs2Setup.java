package org.systole.pvfs2.command;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.verify.Verifier;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.WorkerDeclarations;
import org.systole.core.command.ExitCode;
import org.systole.core.command.administration.NodeRole;
import org.systole.core.command.check.ProposedChange;
import org.systole.core.command.configuration.BatchCommand;
import org.systole.core.command.file.ResourceStarts;
import org.systole.core.command.operation.ConfigurationEdit;
import org.systole.core.command.operation.DraftSubmitter;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.NodeRanges;
import org.systole.core.request.Verb;
import org.systole.pvfs2.command.file.FileSource;
import org.systole.pvfs2.command.file.Pvfs2File;
import org.systole.pvfs2.command.file.Pvfs2Server;
import org.systole.pvfs2.command.file.Pvfs2Services;
import org.systole.support.CommandLines;

/** {@code systole pvfs2 setup}: creates a group for each server of a file system, and its service, in one change. */
public record Pvfs2Setup(Session session, SubcommandTable table) {
    private static final int MAX_SERVERS = 1024;
    private static final int MAX_PRINTED_LINES = 40;
    private static final int EXCERPT_LINES = 7;
    private static final String METADATA = ":metadata";

    public ExitCode run() throws Refusal, UsageError {
        List<String> operands = session.words().operands();
        Pvfs2File file =
                Pvfs2File.ofOperand(FileSource.localOrStored(session), operands.size() < 3 ? "" : operands.get(2));
        return run(file, operands.subList(3, operands.size()));
    }

    /** The content need not be on any node yet. Each assignment is {@code ALIAS=DEVICE[,MOUNT-POINT]}. */
    ExitCode run(Pvfs2File file, List<String> assignments) throws Refusal, UsageError {
        Element before = session.cib();
        ServerPlacement placement = placement(before);
        Pvfs2Layout layout = new Pvfs2Layout(file.path(), file.settings(), placement, Pvfs2Setup::resolve);
        Pvfs2Review review = new Pvfs2Review(session, file);
        if (layout.aliases().size() > MAX_SERVERS
                || (layout.aliases().isEmpty() && !file.text().contains("\0"))) {
            throw aliasCount(file);
        }
        review.requireValid();
        if (layout.aliases().isEmpty()) {
            throw aliasCount(file);
        }
        Map<String, String> disks = disks(layout, expand(assignments));
        List<String> commands = commands(layout, disks, file.path());
        Element withServers = BatchCommand.edit(session, table, before, "Generated command ", commands);
        List<String> services = new Pvfs2Services(withServers).commands(file);
        Element after = BatchCommand.edit(session, table, withServers, "Generated command ", services);
        commands.addAll(services);
        Optional<Pvfs2SetupRollout> rollout = Pvfs2SetupRollout.of(session, file, before, after);
        review.requireSafe(
                after, rollout.map(Pvfs2SetupRollout::runningVersions).orElse(List.of()));
        new DraftSubmitter(session).review().refuseMistakes(new ProposedChange(before, after), Set.of());
        print(commands.stream().map(command -> "systole " + command).toList());
        if (!commands.isEmpty() && !session.isDryRun()) {
            printPlan(before, after);
        }
        if (rollout.isPresent()) {
            rollout.get().storeFile(placement.nodes());
            return rollout.get().startServers(before, after, disks);
        }
        ExitCode code = new DraftSubmitter(session).submit(before, after);
        if (!session.isDryRun()) {
            finishWithoutRollout(file, disks);
        }
        return code;
    }

    /** For a CIB file, and for a caller whom ACLs let configure resources, but who may not copy files. */
    private void finishWithoutRollout(Pvfs2File file, Map<String, String> disks) throws Refusal, UsageError {
        if (Pvfs2Server.allOf(Configuration.of(session.cib()), file.path()).stream()
                .noneMatch(Pvfs2Server::mayInitializeByAttribute)) {
            return;
        }
        if (session.terminal().way().equals("file")) {
            session.warn("Warning: the servers may initialize empty disks. Once they run: systole pvfs2 setup "
                    + CommandLines.quote(file.path()));
        } else {
            new StorageInitialization(session, file.path()).finish(disks);
        }
    }

    private static Refusal aliasCount(Pvfs2File file) {
        return new Refusal(
                ExitCode.DATA,
                file.path() + " must have 1 to " + MAX_SERVERS
                        + " Alias lines; is it the file system's configuration?");
    }

    private void printPlan(Element before, Element after) throws Refusal {
        CibRequest request = session.request(
                CibRequest.Operation.PATCH, "", Optional.of(ConfigurationEdit.patch(before, after)), "");
        print(session.forecast()
                .of(session.snapshot(), new Verb.ChangeConfiguration(request, session.origin()))
                .lines()
                .filter(line -> !line.startsWith("Dry run") && !line.matches("[\\s\\d.]*(probe|monitor) .*"))
                .toList());
    }

    private void print(List<String> lines) {
        (session.isDryRun() ? lines : abbreviate(lines)).forEach(session::println);
    }

    /** The servers are alike, so the first and the last stand for many. Effects on anything else are always shown. */
    static List<String> abbreviate(List<String> lines) {
        if (lines.size() <= MAX_PRINTED_LINES) {
            return lines;
        }
        int tail = lines.size() - EXCERPT_LINES;
        List<String> shown = new ArrayList<>(lines.subList(0, EXCERPT_LINES));
        lines.subList(EXCERPT_LINES, tail).stream()
                .filter(line -> !line.matches("systole .*|[\\s\\d.]*start pvfs2-.*"))
                .forEach(shown::add);
        if (shown.size() < tail) {
            shown.add("... and " + (tail - shown.size()) + " similar lines ...");
        }
        shown.addAll(lines.subList(tail, lines.size()));
        return shown;
    }

    private List<String> commands(Pvfs2Layout layout, Map<String, String> disks, String file)
            throws Refusal, UsageError {
        Configuration configuration = Configuration.of(session.cib());
        Map<String, Pvfs2Server> configured = new TreeMap<>();
        Pvfs2Server.allOf(configuration, file).forEach(server -> configured.put(server.alias(), server));
        // The agent finds a server by its alias.
        Map<String, String> elsewhere = new TreeMap<>();
        Pvfs2Server.allOf(configuration).forEach(server -> elsewhere.put(server.alias(), server.file()));
        Set<String> down = new TreeSet<>(new ResourceStarts(session)
                .notRunning(configured.values().stream().map(Pvfs2Server::id).toList()));
        List<String> commands = new ArrayList<>();
        for (String alias : layout.aliases()) {
            Pvfs2Server server = configured.get(alias);
            if (server != null) {
                boolean correctable = server.awaitsFirstStart() && down.contains(server.id());
                List<String> corrections = new Pvfs2Corrections(configuration, server, correctable)
                        .commands(
                                disks.containsKey(alias)
                                        ? layout.disks(
                                                alias,
                                                disks.get(alias),
                                                Optional.ofNullable(disks.get(alias + METADATA)))
                                        : List.of(),
                                session.words().has("create-storage"));
                if (corrections.isEmpty()) {
                    session.println("The server " + alias + " is already configured, and is left unchanged.");
                }
                commands.addAll(corrections);
            } else if (elsewhere.containsKey(alias)) {
                throw new Refusal(
                        ExitCode.EXISTS,
                        "The alias " + alias + " already belongs to a server of " + elsewhere.get(alias)
                                + ", so nothing was changed. Give the servers of each file system aliases of their own.");
            } else if (disks.containsKey(alias)) {
                commands.addAll(layout.commands(
                        alias,
                        disks.get(alias),
                        Optional.ofNullable(disks.get(alias + METADATA)),
                        session.words().has("create-storage")));
            } else if (!configured.containsKey("")) { // up to PVFS2 2.6, a resource names no alias
                throw new UsageError("the server " + alias + " has no disk; add ALIAS=DEVICE for each of: "
                        + NodeRanges.list(layout.aliases(), " "));
            }
        }
        boolean hasPolicy = session.cib()
                .childOrEmpty("configuration")
                .childOrEmpty("crm_config")
                .descendants()
                .anyMatch(pair -> pair.attribute("name", "").equals("no-quorum-policy"));
        if (!commands.isEmpty() && !hasPolicy) {
            commands.add("property set no-quorum-policy=freeze");
        }
        return commands;
    }

    private static Map<String, String> disks(Pvfs2Layout layout, List<String> assignments) throws UsageError {
        Map<String, String> disks = new TreeMap<>();
        for (String assignment : assignments) {
            String[] parts = assignment.split("=", 2);
            if (!layout.aliases().contains(parts[0].replaceFirst(METADATA + "$", ""))) {
                throw new UsageError(
                        "the file has no alias '" + parts[0] + "'." + DidYouMean.hint(parts[0], layout.aliases()));
            }
            if (parts.length < 2 || !parts[1].matches("\\P{Cntrl}+") || disks.put(parts[0], parts[1]) != null) {
                throw new UsageError("specify exactly one device for the server, as " + parts[0] + "=DEVICE");
            }
        }
        return disks;
    }

    private ServerPlacement placement(Element cib) throws Refusal, UsageError {
        List<String> all = nodes(cib);
        List<String> workers = WorkerDeclarations.declared(Configuration.of(cib)).stream()
                .map(NodeId::value)
                .toList();
        Optional<String> given = session.words().value("nodes");
        List<String> nodes = given.isPresent() ? NodeRole.expand(given.get()) : workers.isEmpty() ? all : workers;
        List<String> unknown =
                nodes.stream().filter(node -> !all.contains(node)).toList();
        if (!unknown.isEmpty()) {
            throw new Refusal(
                    ExitCode.CONFIGURATION,
                    "These nodes cannot run resources in this cluster: " + NodeRanges.fold(unknown)
                            + ". Correct --nodes, or add them with systole worker add.");
        }
        return ServerPlacement.of(
                nodes,
                nodes.size() == all.size(),
                session.words().value("domain-size"),
                session.words().value("spares"));
    }

    /** Turns {@code s[1-2]=/dev/%alias} into one assignment for each alias. */
    private static List<String> expand(List<String> assignments) throws UsageError {
        List<String> expanded = new ArrayList<>();
        for (String assignment : assignments) {
            String aliases = assignment.split("=|" + METADATA, 2)[0];
            for (String alias : aliases.contains("[") ? NodeRole.expand(aliases) : List.of(aliases)) {
                expanded.add(alias + assignment.substring(aliases.length()).replace("%alias", alias));
            }
        }
        return expanded;
    }

    private List<String> nodes(Element cib) throws Refusal {
        List<String> witnesses = Verifier.witnessesIn(session.cib());
        List<String> nodes = new ResourceTree(cib)
                .nodes().stream().filter(node -> !witnesses.contains(node)).toList();
        if (nodes.isEmpty()) {
            throw new Refusal(ExitCode.CONFIGURATION, "The cluster has no nodes yet; start it first.");
        }
        return nodes;
    }

    private static Optional<String> resolve(String host) {
        try {
            return Optional.of(InetAddress.getAllByName(host)[0].getHostAddress());
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }
}
