package org.systole.support;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of a PVFS2 file system, with the server's rules: names ignore letter case, and the last value wins.
 *
 * @param errors why an included file was not read
 */
public record Pvfs2Configuration(List<Pvfs2Setting> settings, List<String> errors) {
    private static final Pattern TCP = Pattern.compile("tcp://\\[?([^\\]]+)]?:([0-9]{1,5})");

    /** Where a server listens. */
    public record Endpoint(String host, int port) {}

    public Stream<Pvfs2Setting> named(String... names) {
        return settings.stream().filter(setting -> Stream.of(names).anyMatch(setting::hasName));
    }

    /** The last value of any of the names, in any section. */
    public Optional<String> last(String... names) {
        return lastValue(named(names));
    }

    /** The server's own value, or else the default. */
    public Optional<String> option(String alias, String... names) {
        return lastValue(named(names).filter(setting -> setting.server().equals(alias)))
                .or(() -> lastValue(
                        named(names).filter(setting -> setting.section().equals("defaults"))));
    }

    private static Optional<String> lastValue(Stream<Pvfs2Setting> settings) {
        return settings.reduce((earlier, later) -> later).map(Pvfs2Setting::value);
    }

    public List<Pvfs2Setting> aliases() {
        return named("Alias").filter(alias -> alias.fields().size() > 2).toList();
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
