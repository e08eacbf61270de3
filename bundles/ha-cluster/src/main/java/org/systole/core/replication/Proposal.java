package org.systole.core.replication;

import java.util.List;
import java.util.Optional;
import org.systole.core.model.Position;

/** An entry somebody wants in the log, and who is to hear of it; told with the engine's lock held, so only queue. */
abstract class Proposal {
    private final byte[] content;
    private final Optional<List<String>> voters;

    /** @param voters whose votes count as soon as this stands in the log, if it changes that */
    Proposal(byte[] content, Optional<List<String>> voters) {
        this.content = content;
        this.voters = voters;
    }

    Optional<List<String>> voters() {
        return voters;
    }

    byte[] content() {
        return content;
    }

    abstract void committed(Position position, byte[] answer);

    abstract void notAccepted(String why);

    abstract void unknown(String why);
}
