package org.systole.core.command;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.systole.cib.change.NodesChange.Replace;

/** Lets new machines into the cluster. */
public interface Invitations {
    /** Where no node runs, or none that may. */
    Invitations NONE = (valid, place) -> {
        throw new Refused("cannot invite a machine: no node is running here");
    };

    /**
     * Waits on the node that answers for one machine; an earlier invitation there is over.
     *
     * @param place whose place the machine takes
     * @return the token that {@code systole join} takes on the new machine
     */
    String invite(Duration valid, Optional<Replace> place) throws Refused;

    /** The lines of a worker's {@code authkeys}. */
    default List<String> workerKey() throws Refused {
        throw new Refused("cannot derive the workers' key: no node is running here");
    }

    /** Nobody can join here now; the message says why. */
    final class Refused extends Exception {
        private static final long serialVersionUID = 1L;

        public Refused(String why) {
            super(why);
        }
    }
}
