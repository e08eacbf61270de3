package org.systole.simulator;

/**
 * What an agent knows a service by. Asked for another address, or asked another agent, nobody finds it: the old
 * service runs on.
 *
 * @param agent {@code class:provider:type}
 * @param address what the service holds on its machine, with the number of a copy that has one
 */
record Identity(String agent, String address) implements Comparable<Identity> {
    @Override
    public int compareTo(Identity other) {
        int byAgent = agent.compareTo(other.agent);
        return byAgent != 0 ? byAgent : address.compareTo(other.address);
    }

    @Override
    public String toString() {
        return agent.substring(agent.lastIndexOf(':') + 1) + "/" + address;
    }
}
