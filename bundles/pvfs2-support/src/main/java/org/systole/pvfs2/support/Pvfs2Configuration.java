package org.systole.pvfs2.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The lines of a PVFS2 configuration, with the server's rules: names ignore letter case, and the last value wins. */
public record Pvfs2Configuration(List<Pvfs2Setting> lines) {
    private static final Pattern TCP = Pattern.compile("tcp://\\[?([^\\]]+)]?:([0-9]{1,5})");

    public static final Pvfs2Configuration EMPTY = new Pvfs2Configuration(List.of());

    /** The settings for the directories of a server's data and metadata. */
    public static final List<String> STORAGE = List.of("DataStorageSpace", "MetadataStorageSpace");

    private static final List<String> PATH_PARAMETERS = List.of(
            "fsconfig", "serverconfig", "pidfile", "server_path", "check_path", "storage_mount", "metadata_mount");

    /** Whether this parameter of a server resource must be an absolute path, and is not. */
    public static boolean isRelativePath(String parameter, String value) {
        return PATH_PARAMETERS.contains(parameter) && !value.isEmpty() && !value.startsWith("/");
    }

    /** Where a server listens. */
    public record Endpoint(String host, int port) {}

    public Stream<Pvfs2Setting> named(String... names) {
        return lines.stream()
                .filter(line -> line.fields().size() > 1 && Stream.of(names).anyMatch(line::hasName));
    }

    /** The last value of any of the names, in any section. */
    public Optional<String> last(String... names) {
        return lastValue(named(names));
    }

    /** The last value that applies to the server. A default also overrides an earlier value of the server's own. */
    public Optional<String> option(String alias, String... names) {
        return lastValue(named(names)
                .filter(line -> line.server().equals(alias) || line.section().equals("defaults")));
    }

    /** A warning for each line whose value the server rewrites, and this parser does not. It quotes no value. */
    public List<String> substitutionWarnings() {
        return lines.stream()
                .filter(line ->
                        line.fields().stream().skip(1).anyMatch(value -> value.contains("${") || value.contains("\\")))
                .map(line -> line.location() + ": the server replaces ${NAME} and removes backslashes, but Systole does"
                        + " not, so it may check the wrong value; write the value literally")
                .toList();
    }

    /** Each {@code FileSystem} section, from its start tag on. */
    public List<Pvfs2Configuration> fileSystems() {
        List<Pvfs2Configuration> sections = new ArrayList<>();
        int start = -1;
        for (int i = 0; i <= lines.size(); i++) {
            if (start >= 0 && (i == lines.size() || lines.get(i).section().isEmpty())) {
                sections.add(new Pvfs2Configuration(lines.subList(start, i)));
                start = -1;
            }
            if (start < 0 && i < lines.size() && lines.get(i).hasName("<FileSystem>")) {
                start = i;
            }
        }
        return sections;
    }

    private static Optional<String> lastValue(Stream<Pvfs2Setting> settings) {
        return settings.reduce((earlier, later) -> later).map(Pvfs2Setting::value);
    }

    public List<Pvfs2Setting> aliases() {
        return named("Alias").filter(alias -> alias.fields().size() > 2).toList();
    }

    public Optional<Pvfs2Setting> alias(String name) {
        return aliases().stream().filter(alias -> alias.value().equals(name)).findFirst();
    }

    /** The alias with the {@code HostID} of a server's own file, which versions up to 2.6 have. */
    public Optional<Pvfs2Setting> aliasOf(Pvfs2Configuration own) {
        return own.last("HostID")
                .flatMap(id -> aliases().stream()
                        .filter(alias -> urls(alias).anyMatch(id::equals))
                        .findFirst());
    }

    /** The directories of {@link #STORAGE} for a server, whose own file takes precedence; empty unless both are set. */
    public List<String> storage(String alias, Pvfs2Configuration own) {
        List<String> directories = STORAGE.stream()
                .flatMap(name -> own.last(name, "StorageSpace").or(() -> option(alias, name, "StorageSpace")).stream())
                .filter(directory -> !directory.isEmpty())
                .toList();
        return directories.size() == STORAGE.size() ? directories : List.of();
    }

    public static Stream<String> urls(Pvfs2Setting alias) {
        return alias.fields().stream().skip(2).flatMap(list -> Stream.of(list.split(",", -1)));
    }

    public static Optional<Endpoint> tcpEndpoint(Pvfs2Setting alias) {
        return urls(alias)
                .map(TCP::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .map(url -> new Endpoint(url.group(1), Integer.parseInt(url.group(2))));
    }
}
