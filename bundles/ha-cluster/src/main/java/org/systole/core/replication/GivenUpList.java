package org.systole.core.replication;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.core.model.Position;

/**
 * The lines of {@link GivenUpLogs}, or of a passport. They have these forms:
 *
 * <ul>
 *   <li>{@code ID} alone: {@code systole give-up} has removed that log's node.
 *   <li>{@code ID} and {@code replace-ID}: a claim. One of two nodes has continued without that log.
 *   <li>{@code fork:ID:TERM:INDEX}: where the two logs of that claim diverged.
 *   <li>{@code time:SECONDS}: when {@code systole give-up} ran.
 * </ul>
 */
record GivenUpList(List<String> lines) {
    private static final String CLAIM = "replace-";
    private static final String TIME = "time:";
    private static final Pattern FORK = Pattern.compile("fork:([^:]+):(\\d{1,18}):(\\d{1,18})");

    GivenUpList {
        lines = lines.stream().distinct().sorted().toList();
    }

    GivenUpList withRemovals(Collection<String> logIds, long seconds) {
        return with(Stream.concat(logIds.stream(), Stream.of(TIME + seconds)));
    }

    /** The first fork stays, because the other log has seen nothing since then. */
    GivenUpList withClaim(String logId, Position fork) {
        return claims().containsKey(logId)
                ? this
                : with(Stream.of(logId, CLAIM + logId, "fork:" + logId + ":" + fork.term() + ":" + fork.index()));
    }

    private GivenUpList with(Stream<String> more) {
        return new GivenUpList(Stream.concat(lines.stream(), more).toList());
    }

    GivenUpList withoutClaims() {
        return new GivenUpList(lines.stream()
                .filter(line -> !line.startsWith(CLAIM) && !lines.contains(CLAIM + line))
                .filter(line -> !FORK.matcher(line).matches())
                .toList());
    }

    boolean removes(String logId) {
        return lines.contains(logId) && !lines.contains(CLAIM + logId);
    }

    /** The claimed logs with their forks. A file of version 0.2.0 has none. */
    SortedMap<String, Position> claims() {
        SortedMap<String, Position> claims = new TreeMap<>();
        lines.stream()
                .filter(line -> line.startsWith(CLAIM))
                .forEach(line -> claims.put(line.substring(CLAIM.length()), Position.NONE));
        lines.stream()
                .map(FORK::matcher)
                .filter(Matcher::matches)
                .forEach(fork -> claims.replace(
                        fork.group(1), new Position(Long.parseLong(fork.group(2)), Long.parseLong(fork.group(3)))));
        return claims;
    }

    /** Of two different lists, exactly one is the later quorum recovery. */
    boolean isLaterThan(GivenUpList other) {
        return time() != other.time()
                ? time() > other.time()
                : withoutClaims().toString().compareTo(other.withoutClaims().toString()) > 0;
    }

    private long time() {
        return lines.stream()
                .filter(line -> line.matches(TIME + "\\d{1,18}"))
                .mapToLong(line -> Long.parseLong(line.substring(TIME.length())))
                .max()
                .orElse(0);
    }
}
