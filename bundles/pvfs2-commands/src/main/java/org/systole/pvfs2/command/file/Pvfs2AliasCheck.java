package org.systole.pvfs2.command.file;

import static org.systole.pvfs2.support.Pvfs2Configuration.STORAGE;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Finding.Severity;
import org.systole.core.model.NodeRanges;
import org.systole.pvfs2.command.file.Pvfs2Installation.Generation;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Setting;
import org.systole.support.CommandLines;

/** Determines which server of the file system a resource means, and whether it names it as the program requires. */
record Pvfs2AliasCheck(Pvfs2Resource server, Pvfs2Configuration settings, Pvfs2Installation installation) {
    /**
     * The outcome of the check.
     *
     * @param alias the server's line in the file; empty if it cannot be determined
     * @param storage its directories
     */
    record Result(List<Finding> findings, Optional<Pvfs2Setting> alias, List<String> storage) {
        static Result unknown(Finding finding) {
            return new Result(List.of(finding), Optional.empty(), List.of());
        }
    }

    /** Takes the content of the file {@code serverconfig}, if that can be read. */
    Result check(Optional<Pvfs2Configuration> own) {
        if (server.value("serverconfig").isEmpty()) {
            return checkAlias();
        }
        Generation generation = server.value("server_path").isEmpty()
                ? installation.generation().get()
                : Generation.UNKNOWN;
        if (generation != Generation.SERVER_FILE) {
            return convert(own, generation == Generation.ALIAS);
        }
        if (!server.value("alias").isEmpty()) {
            return Result.unknown(server.refusal(
                    "pvfs2-serverconfig",
                    "it has both alias and serverconfig",
                    Pvfs2Resource.update(server.id(), "serverconfig=")));
        }
        return own.map(this::checkServerFile)
                .orElseGet(() -> Result.unknown(server.missingFile(Severity.WARNING, "serverconfig")));
    }

    private Result checkAlias() {
        String given = server.value("alias");
        Optional<Pvfs2Setting> named = settings.alias(given);
        Optional<Pvfs2Setting> alias = named.or(this::byAddress);
        List<Finding> findings = new ArrayList<>();
        if (named.isEmpty()) {
            Finding unknown = server.refusal(
                    "pvfs2-unknown-alias",
                    given.isEmpty() ? "it has no alias" : server.file() + " has no alias " + given,
                    setAlias(alias));
            findings.add(alias.map(line -> repaired(unknown, line)).orElse(unknown));
        }
        List<String> storage = alias.map(this::configuredStorage).orElse(List.of());
        alias.filter(line -> !isComplete(storage)).map(this::noStorage).ifPresent(findings::add);
        return new Result(findings, alias, storage);
    }

    private Result checkServerFile(Pvfs2Configuration own) {
        Optional<Pvfs2Setting> alias = settings.aliasOf(own);
        if (alias.isEmpty()) {
            List<String> urls = settings.aliases().stream()
                    .flatMap(Pvfs2Configuration::urls)
                    .toList();
            return Result.unknown(server.refusal(
                    "pvfs2-serverconfig",
                    "the HostID in " + server.value("serverconfig") + " is not an address in " + server.file(),
                    "set it to one of: " + NodeRanges.list(urls, ", ")));
        }
        List<String> storage = settings.storage(alias.get().value(), own);
        return new Result(isComplete(storage) ? List.of() : List.of(noStorage(alias.get())), alias, storage);
    }

    /** Since PVFS2 2.7, the settings of a server's own file are in the file system's. */
    private Result convert(Optional<Pvfs2Configuration> own, boolean certain) {
        Optional<Pvfs2Setting> alias = settings.alias(server.value("alias"))
                .or(() -> own.flatMap(settings::aliasOf))
                .or(this::byAddress);
        String fix = setAlias(alias, "serverconfig=");
        if (!certain) {
            return Result.unknown(server.finding(
                    Severity.WARNING,
                    "pvfs2-serverconfig",
                    server.id() + " has serverconfig, which PVFS2 2.7 and later refuse",
                    "move its settings to <ServerOptions> in " + server.file() + " and, with such a server, " + fix));
        }
        List<Finding> findings = new ArrayList<>(List.of(server.refusal(
                "pvfs2-serverconfig", "serverconfig is for PVFS2 up to 2.6, and the installed server is newer", fix)));
        if (alias.isEmpty()) {
            return new Result(findings, alias, List.of());
        }
        List<String> configured = configuredStorage(alias.get());
        List<String> storage = own.map(file -> settings.storage(alias.get().value(), file))
                .filter(Pvfs2AliasCheck::isComplete)
                .orElse(configured);
        if (!isComplete(storage)) {
            findings.add(noStorage(alias.get()));
        } else if (!storage.equals(configured) && !hasOwnStorage(alias.get())) {
            findings.add(moveSettings(alias.get(), own.orElseThrow()));
        } else {
            // Only now can the resource forget the server's own file, which tells where its storage is.
            if (own.isPresent() && storage.equals(configured)) {
                findings.set(0, repaired(findings.getFirst(), alias.get(), "serverconfig="));
            }
            storage = configured;
        }
        return new Result(findings, alias, storage);
    }

    private Finding repaired(Finding finding, Pvfs2Setting alias, String... further) {
        return finding.repairedBy(Pvfs2Resource.command(server.id(), assignments(alias.value(), further)));
    }

    private static String[] assignments(String alias, String... further) {
        return Stream.concat(Stream.of("alias=" + alias), Stream.of(further)).toArray(String[]::new);
    }

    private Finding moveSettings(Pvfs2Setting alias, Pvfs2Configuration own) {
        List<String> words = new ArrayList<>(List.of("printf", "%s\\n", "", "<ServerOptions>"));
        words.add("Server " + alias.value());
        // The settings keep their names, because early versions know only StorageSpace.
        own.named("StorageSpace", STORAGE.get(0), STORAGE.get(1), "LogFile")
                .forEach(line -> words.add(line.name() + " " + quoted(line.value())));
        words.add("</ServerOptions>");
        return server.refusal(
                "pvfs2-storage",
                "its storage space is set only in " + server.value("serverconfig"),
                "on every node, run: " + CommandLines.join(words) + " >> " + CommandLines.join(List.of(server.file())));
    }

    private static String quoted(String value) {
        return value.matches("[^\\s#]+") ? value : '"' + value + '"';
    }

    private Finding noStorage(Pvfs2Setting alias) {
        return server.refusal(
                "pvfs2-storage",
                server.file() + " has no absolute storage space for " + alias.value(),
                "set " + String.join(" and ", STORAGE) + " in a <ServerOptions> section with Server " + alias.value());
    }

    private String setAlias(Optional<Pvfs2Setting> alias, String... further) {
        String[] assignments = assignments(alias.map(Pvfs2Setting::value).orElse("ALIAS"), further);
        List<String> names =
                settings.aliases().stream().map(Pvfs2Setting::value).toList();
        String choice = names.isEmpty()
                ? "add an Alias line to that file, and "
                : "choose ALIAS from " + NodeRanges.list(names, ", ") + ", and ";
        return (alias.isPresent() ? "" : choice) + Pvfs2Resource.update(server.id(), assignments);
    }

    /** The only alias with the resource's address and port. Without {@code ip}, the group's addresses count. */
    private Optional<Pvfs2Setting> byAddress() {
        Stream<String> hosts = server.value("ip").isEmpty()
                ? server.members("IPaddr").map(member -> member.parameters().getOrDefault("ip", ""))
                : Stream.of(server.value("ip"));
        Set<String> wanted = hosts.filter(host -> !host.isEmpty())
                .flatMap(host -> addresses(host).stream())
                .collect(Collectors.toSet());
        String port = server.value("port");
        List<Pvfs2Setting> matches = settings.aliases().stream()
                .filter(alias -> Pvfs2Configuration.tcpEndpoint(alias)
                        .filter(tcp -> port.isEmpty() || port.equals(String.valueOf(tcp.port())))
                        .filter(tcp -> !Collections.disjoint(wanted, addresses(tcp.host())))
                        .isPresent())
                .toList();
        return matches.size() == 1 ? Optional.of(matches.get(0)) : Optional.empty();
    }

    private Set<String> addresses(String host) {
        return installation.resolver().apply(host).orElse(Set.of());
    }

    private List<String> configuredStorage(Pvfs2Setting alias) {
        return settings.storage(alias.value(), Pvfs2Configuration.EMPTY);
    }

    private boolean hasOwnStorage(Pvfs2Setting alias) {
        return settings.named(STORAGE.get(0), "StorageSpace")
                .anyMatch(setting -> setting.server().equals(alias.value()));
    }

    private static boolean isComplete(List<String> storage) {
        return !storage.isEmpty() && storage.stream().allMatch(path -> path.startsWith("/"));
    }
}
