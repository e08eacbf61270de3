package org.systole.core.membership;

import java.util.List;
import java.util.Optional;
import org.systole.core.state.ClusterState;
import org.systole.core.state.LogLevel;
import org.systole.core.state.report.PairLog;

/**
 * What a node shows to others before they share a view.
 *
 * @param cluster the ID of the cluster whose log it has; empty while it has none
 * @param knows the highest {@link LogLevel} that its version knows
 * @param needs the level that a node must know to share a view with it
 * @param givenUp the IDs of the logs that this node went on without, after {@code systole give-up}
 * @param log what decides between two diverged logs; a version before 0.3.0, which is refused, shows none
 */
public record Passport(String cluster, int knows, int needs, List<String> givenUp, Optional<PairLog> log) {
    private static final int GIVEN_UP_LINE = 4;
    private static final int LOG_LINE = 5;

    /** Of a node of this version that has applied nothing yet. */
    public static final Passport WITHOUT_LOG = of(ClusterState.empty());

    public Passport {
        givenUp = List.copyOf(givenUp);
    }

    public Passport(String cluster, int knows, int needs) {
        this(cluster, knows, needs, List.of(), Optional.empty());
    }

    public Passport withLog(List<String> givenUpLogs, PairLog own) {
        return new Passport(cluster, knows, needs, givenUpLogs, Optional.of(own));
    }

    /** Of a node of this version whose log has come to this state. */
    public static Passport of(ClusterState state) {
        return new Passport(state.clusterId(), LogLevel.NEWEST, Math.max(LogLevel.OLDEST_PEER, state.level()));
    }

    /** Ignores the lines that a later version adds. */
    static Passport parse(String text) {
        String[] lines = text.split("\n", -1);
        List<String> givenUp = lines.length > GIVEN_UP_LINE && !lines[GIVEN_UP_LINE].isEmpty()
                ? List.of(lines[GIVEN_UP_LINE].split(","))
                : List.of();
        Optional<PairLog> log = lines.length > LOG_LINE && !lines[LOG_LINE].isEmpty()
                ? Optional.of(PairLogCodec.parse(lines[LOG_LINE]))
                : Optional.empty();
        return new Passport(lines[0], Integer.parseInt(lines[1]), Integer.parseInt(lines[2]), givenUp, log);
    }

    /** Version 0.3.0 quotes the fourth line when it refuses this node. */
    String text() {
        return cluster + "\n" + knows + "\n" + needs + "\n" + format() + "\n" + String.join(",", givenUp) + "\n"
                + log.map(PairLogCodec::format).orElse("");
    }

    private String format() {
        return "Raft log format " + needs;
    }

    boolean isForeignTo(Passport other) {
        return !cluster.isEmpty() && !other.cluster.isEmpty() && !cluster.equals(other.cluster);
    }

    /** Why the version of a node that wants to join does not go with this one. */
    Optional<String> objectionTo(Passport joiner) {
        if (joiner.knows < needs) {
            return Optional.of("its version of Systole is too old, as this cluster uses " + format()
                    + ". Upgrade it to the version of the other nodes");
        }
        if (knows < joiner.needs) {
            return Optional.of("its Raft log is too new, as it uses " + joiner.format()
                    + ". Install its version of Systole on the node that refuses it");
        }
        return Optional.empty();
    }
}
