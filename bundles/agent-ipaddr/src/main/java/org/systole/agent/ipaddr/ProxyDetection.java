package org.systole.agent.ipaddr;

import java.util.List;

/**
 * Recognizes a network that answers address queries itself, as some clouds do. Its answer for the resource's address is
 * no conflict. A real host's addresses are few or close together, so the samples are spread over the whole subnet.
 */
final class ProxyDetection {
    private static final int SAMPLES = 8;
    /** From this many host bits on, a real host is unlikely to have several of the samples. */
    private static final int LARGE_SUBNET_BITS = 8;

    private static final int ANSWERS_IN_LARGE_SUBNET = 3;
    /** A smaller subnet is sampled together with its neighbours. */
    private static final int FEWEST_HOST_BITS = 4;

    private ProxyDetection() {}

    /** Whether the host also answers for enough of the samples. A real host with much of the subnet does too. */
    static boolean isProxy(Neighbours neighbours, Place place, Address address, String host)
            throws InterruptedException {
        int hostBits = Math.max(FEWEST_HOST_BITS, address.bits() - place.prefix());
        List<Address> samples = address.spreadOver(hostBits, SAMPLES).stream()
                .filter(sample -> !sample.equals(address))
                .toList();
        int missing = hostBits >= LARGE_SUBNET_BITS ? ANSWERS_IN_LARGE_SUBNET : SAMPLES - 2;
        for (Address sample : samples) {
            if (neighbours.ask(place.device(), sample).owner().equalsIgnoreCase(host) && --missing == 0) {
                return true;
            }
        }
        return false;
    }
}
