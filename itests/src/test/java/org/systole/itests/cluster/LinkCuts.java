package org.systole.itests.cluster;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Drops the frames between single nodes in the switch, on both networks. Clients and the power strip reach all. */
public final class LinkCuts {
    private final Bed bed;

    public LinkCuts(Bed bed) {
        this.bed = bed;
    }

    /** Only the link between these two is cut. */
    void between(String one, String other) {
        SortedSet<Integer> ends = new TreeSet<>(List.of(bed.number(one), bed.number(other)));
        only((from, to) -> ends.contains(from) && ends.contains(to));
    }

    void heal() {
        only((from, to) -> false);
    }

    /** Atomically replaces all cuts. The predicate gets the numbers of the sender and the receiver. */
    public void only(BiPredicate<Integer, Integer> cut) {
        replace("links", cut, "");
    }

    /** Like {@link #only}, but independent of it, and only for packets of more than so many bytes. */
    public void largerThan(int bytes, BiPredicate<Integer, Integer> cut) {
        replace("sizes", cut, "meta length > " + bytes);
    }

    /** Independent of the other cuts, and only for packets that match this nftables expression. */
    public void matching(String expression, BiPredicate<Integer, Integer> cut) {
        replace("filtered", cut, expression);
    }

    /** Independent of the other cuts, and only for this share of the packets, chosen at random. */
    public void losing(int percent, BiPredicate<Integer, Integer> lossy) {
        // Otherwise the filter would see a burst of TCP segments as one packet. A node that is off is skipped.
        bed.nodes().stream()
                .flatMap(node -> bed.pid1(node).stream().boxed())
                .forEach(pid1 -> Programs.run(List.of(
                        "nsenter", "--net", "--target=" + pid1, "ip", "link", "set", "eth0", "gso_max_segs", "1")));
        replace("lossy", lossy, "numgen random mod 100 < " + percent);
    }

    /** The expression for the packets of network 0 or 1. */
    public static String onNetwork(int network) {
        return "iifname \"" + (network == 0 ? "p" : "m") + "*\"";
    }

    private void replace(String chain, BiPredicate<Integer, Integer> cut, String condition) {
        StringBuilder rules = new StringBuilder("""
                add table bridge cuts
                add chain bridge cuts %1$s { type filter hook forward priority 0; }
                flush chain bridge cuts %1$s
                """.formatted(chain));
        for (int from = 1; from <= bed.nodes().size(); from++) {
            for (int to = 1; to <= bed.nodes().size(); to++) {
                if (from != to && cut.test(from, to)) {
                    for (String port : List.of("p", "m")) {
                        rules.append("add rule bridge cuts %s iifname %s%d oifname %s%d %s drop\n"
                                .formatted(chain, port, from, port, to, condition));
                    }
                }
            }
        }
        Programs.require(bed.onSwitch(List.of("nft", "-f", "-")), rules.toString());
    }
}
