package org.systole.agent.pvfs2;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Parser;
import org.systole.pvfs2.support.Pvfs2Setting;
import org.systole.support.InputLimit;

/** Finds a server in the configuration of a PVFS2 file system. */
final class FsConfig {
    private final byte[] content;
    private final Pvfs2Configuration configuration;

    private FsConfig(String file, byte[] content) {
        this.content = content;
        this.configuration = Pvfs2Parser.parse(file, new String(content, StandardCharsets.UTF_8));
    }

    static FsConfig parse(String file, String text) {
        return new FsConfig(file, text.getBytes(StandardCharsets.UTF_8));
    }

    static FsConfig read(String path) throws IOException {
        try (FileInputStream stream = new FileInputStream(path)) {
            return new FsConfig(path, InputLimit.SETTINGS.read(path, stream));
        }
    }

    byte[] content() {
        return content.clone();
    }

    /** Why the server may read something else from this file than the agent does; at most one for each kind. */
    List<String> warnings() {
        return Stream.concat(
                        configuration
                                .named("Include")
                                .limit(1)
                                .map(line -> line.location()
                                        + ": Systole does not follow Include, so it may check the wrong storage; put the"
                                        + " included lines into this file"),
                        configuration.substitutionWarnings().stream().limit(1))
                .toList();
    }

    /** Whether any file system turns this option off. */
    boolean disables(String option) {
        return configuration.fileSystems().stream()
                .anyMatch(section -> section.last(option).orElse("").equalsIgnoreCase("no"));
    }

    /** The storage spaces and log files of all servers. */
    Stream<String> paths() {
        return configuration
                .named("StorageSpace", "DataStorageSpace", "MetadataStorageSpace", "LogFile")
                .map(Pvfs2Setting::value);
    }

    /** Addresses by alias: {@code tcp://host:port,ib://...}. */
    SortedMap<String, String> aliases() {
        SortedMap<String, String> aliases = new TreeMap<>();
        configuration
                .aliases()
                .forEach(alias -> aliases.put(
                        alias.value(),
                        String.join(",", Pvfs2Configuration.urls(alias).toList())));
        return aliases;
    }

    /** The names of the file systems. */
    List<String> names() {
        return configuration.fileSystems().stream()
                .flatMap(section -> section.last("Name").stream())
                .toList();
    }

    /** The server of this alias; empty when the alias is not there or has no tcp address or no storage space. */
    Optional<ServerConfig> server(String name) {
        return configuration.alias(name).flatMap(alias -> server(alias, Pvfs2Configuration.EMPTY));
    }

    /** The server a file of its own describes, as up to PVFS2 2.6: found by its HostID among the aliases. */
    Optional<ServerConfig> serverOf(FsConfig own) {
        return configuration.aliasOf(own.configuration).flatMap(alias -> server(alias, own.configuration));
    }

    private Optional<ServerConfig> server(Pvfs2Setting alias, Pvfs2Configuration own) {
        List<String> storage = configuration.storage(alias.value(), own);
        String fileSystem = configuration
                .named("Name")
                .filter(name -> name.section().equals("filesystem"))
                .map(Pvfs2Setting::value)
                .findFirst()
                .orElse("");
        return Pvfs2Configuration.tcpEndpoint(alias)
                .filter(tcp -> !storage.isEmpty())
                .map(tcp -> new ServerConfig(
                        alias.value(),
                        tcp.host(),
                        tcp.port(),
                        storage.get(0),
                        storage.get(1),
                        own.last("LogFile")
                                .or(() -> configuration.option(alias.value(), "LogFile"))
                                .orElse(""),
                        fileSystem));
    }
}
