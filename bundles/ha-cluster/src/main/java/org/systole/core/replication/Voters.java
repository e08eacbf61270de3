package org.systole.core.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.Electorate;
import org.systole.core.replication.storage.LogStore;

/**
 * Whose votes count. A leader goes by the newest list in its log, committed or not, as the Raft thesis has it (Ongaro,
 * 2014, 4.1); a list falls with its entry. Who does not lead has to know whether there is a majority, and counts votes
 * for others: it goes by the newest list it has heard of, as its own log may lag behind. Not safe for several threads:
 * the engine holds its lock.
 */
final class Voters {
    private static final String CHANGING = "the previous change of the voters is not committed yet";

    private final LogStore store;
    private final LogMachine machine;
    private final Electorate settings;
    private Electorate logged;
    private Electorate heard;

    /** @param names the voters by the settings of this node, for a log that says nothing of them */
    Voters(List<String> names, LogStore store, LogMachine machine) {
        this.store = store;
        this.machine = machine;
        this.settings = new Electorate(Position.NONE, names);
        this.logged = newest();
        this.heard = logged;
    }

    /** What counts while no log says anything of voters. */
    Electorate settings() {
        return counting(settings);
    }

    /** The newest list in this node's log. */
    Electorate logged() {
        return counting(logged);
    }

    /** The list to go by without leading. */
    Electorate heard() {
        return counting(heard);
    }

    /** The list itself, or what an operator has put in its place because most of its voters are lost for ever. */
    private Electorate counting(Electorate list) {
        return store.survivors()
                .filter(left -> left.since().equals(list.since()))
                .orElse(list);
    }

    /**
     * The proposals without changes of the voters that a leader cannot make now, whose proposers are told why; of
     * several changes the first is made.
     *
     * @param proven whether an entry of the leader's own term is committed
     * @param committed up to where the log is
     */
    List<Proposal> allowed(List<Proposal> proposals, boolean proven, long committed) {
        List<Proposal> allowed = new ArrayList<>();
        boolean changing = logged.since().index() > committed;
        for (Proposal proposal : proposals) {
            Optional<String> objection = Optional.empty();
            if (proposal.voters().isPresent()) {
                objection = !proven
                        ? Optional.of("the leader has not yet confirmed its leadership")
                        : changing
                                ? Optional.of(CHANGING)
                                : objection(proposal.voters().get());
                changing |= objection.isEmpty();
            }
            objection.ifPresentOrElse(proposal::notAccepted, () -> allowed.add(proposal));
        }
        return allowed;
    }

    /** Why these cannot be next. Majorities before and after must have a node in common. */
    private Optional<String> objection(List<String> next) {
        List<String> newcomers =
                next.stream().filter(name -> !logged().names().contains(name)).toList();
        long gone =
                logged().names().stream().filter(name -> !next.contains(name)).count();
        if (next.isEmpty() || newcomers.size() + gone > 1) {
            return Optional.of("voters can only be added or removed one at a time, but the new voters would be " + next
                    + " after " + logged().names());
        }
        return newcomers.stream()
                .filter(name -> machine.admitted(name).isEmpty())
                .findFirst()
                .map(name -> "the Raft log on " + name + " is not admitted yet")
                .or(() -> logged().names().stream()
                        .filter(name -> !next.contains(name) && !machine.mayLoseVote(name))
                        .findFirst()
                        .map(name -> name + " has not released its vote"));
    }

    /**
     * Another node has this list in its log.
     *
     * @param settles whether it counts although a newer one was heard of, which has fallen with its entry
     */
    void hear(Electorate list, boolean settles) {
        if (settles || list.isNewerThan(heard)) {
            heard = list;
        }
    }

    /** Entries stand in the log from here on, in place of what was there. */
    void appended(long first, List<LogStore.Entry> entries) {
        if (logged.since().index() >= first
                || entries.stream().anyMatch(entry -> Envelope.Change.isOne(entry.body()))) {
            installed();
        }
    }

    /** The log is another one, as after a snapshot. */
    void installed() {
        logged = newest();
        hear(logged, false);
    }

    private Electorate newest() {
        for (long index = store.last(); index >= store.first(); index--) {
            LogStore.Entry entry = store.get(index);
            if (entry.body() != null && Envelope.Change.isOne(entry.body())) {
                Envelope.Change change = (Envelope.Change) Envelope.decode(entry.body());
                return new Electorate(new Position(entry.term(), index), change.voters());
            }
        }
        return machine.electorate().orElse(settings);
    }
}
