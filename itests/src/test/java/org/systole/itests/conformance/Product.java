package org.systole.itests.conformance;

import java.io.IOException;

/** How one of the two cluster managers is operated on a test bed. */
interface Product {
    String name();

    /** The directory of its commands on a node. */
    String commandDirectory();

    /** Starts it on a node that has just booted. A new cluster takes its configuration from /var/tmp/cib.xml. */
    void start(LiveCluster cluster, String node) throws IOException;

    /** Shuts it down cleanly, and waits for its end. */
    void shutDown(LiveCluster cluster, String node);

    boolean isIdle(LiveCluster cluster);

    /** The commands that remove what an earlier scenario has left in the cluster's status. */
    String cleanUpScript();
}
