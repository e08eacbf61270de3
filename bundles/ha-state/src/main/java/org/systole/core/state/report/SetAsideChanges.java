package org.systole.core.state.report;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.cib.change.Alterations;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.KeptSecrets;

/** Finds the changes that only a set-aside Raft log has. The descriptions name secrets, but never their values. */
public final class SetAsideChanges {
    private final Position fork;
    private final List<String> sinceFork = new ArrayList<>();
    private ClusterState last = ClusterState.empty();
    private boolean forkFound;

    /** @param fork see {@link PairLog#forkFrom} */
    public SetAsideChanges(Position fork) {
        this.fork = fork;
    }

    /** Takes in the state after the log's snapshot, and after each of its entries. */
    public void add(Position position, ClusterState state) {
        // One leader writes a term, so a log that has an entry of it also has the term's earlier entries.
        if (position.term() == fork.term() && position.index() <= fork.index()) {
            forkFound = true;
            sinceFork.clear();
        } else if (forkFound) {
            differences(last, state).forEach(line -> sinceFork.add(Instant.ofEpochSecond(state.time()) + " " + line));
        }
        last = state;
    }

    /** The state at the end of the log. */
    public ClusterState state() {
        return last;
    }

    /** One line for each change. If the fork is not in the log, every difference may be a lost change. */
    public List<String> missingFrom(ClusterState current) {
        List<String> differences = last.seeded() ? differences(current, last) : List.of();
        if (differences.isEmpty()) {
            return List.of();
        }
        return forkFound
                ? List.copyOf(sinceFork)
                : differences.stream().map(line -> "(time unknown) " + line).toList();
    }

    private static List<String> differences(ClusterState before, ClusterState after) {
        List<String> lines = new ArrayList<>();
        if (!before.configuration().equals(after.configuration())) {
            lines.addAll(Alterations.lines(before.configurationDocument(), after.configurationDocument()));
        }
        compare("secret", before, after, SetAsideChanges::secrets, lines);
        compare("user", before, after, SetAsideChanges::users, lines);
        compare("plug-in", before, after, state -> state.plugins().installed(), lines);
        if (!before.tickets().equals(after.tickets())) {
            lines.add("tickets changed");
        }
        return lines;
    }

    private static Map<String, ?> secrets(ClusterState state) {
        Map<String, String> all = new TreeMap<>();
        KeptSecrets secrets = state.secrets();
        secrets.keys()
                .forEach(key -> secrets.value(key.owner(), key.name())
                        .ifPresent(value -> all.put(key.name() + " of " + key.owner(), value)));
        return all;
    }

    /** Logouts are no changes of an operator's. */
    private static Map<String, ?> users(ClusterState state) {
        Map<String, String> all = new TreeMap<>();
        state.users().all().forEach((name, user) -> all.put(name, user.role() + " " + user.digest()));
        return all;
    }

    private static void compare(
            String kind,
            ClusterState before,
            ClusterState after,
            Function<ClusterState, Map<String, ?>> part,
            List<String> lines) {
        Map<String, ?> old = part.apply(before);
        Map<String, ?> now = part.apply(after);
        Stream.concat(old.keySet().stream(), now.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(old.get(name), now.get(name)))
                .forEach(name -> lines.add(kind + " " + name
                        + (!old.containsKey(name) ? " added" : now.containsKey(name) ? " changed" : " removed")));
    }
}
