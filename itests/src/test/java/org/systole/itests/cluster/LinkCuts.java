package org.systole.itests.cluster;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Drops the frames between single nodes in the switch, on both networks. Clients and the power strip reach all. */
final class LinkCuts {
    private final Bed bed;

    LinkCuts(Bed bed) {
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
    void only(BiPredicate<Integer, Integer> cut) {
        StringBuilder rules = new StringBuilder(
                """
                add table bridge cuts
                flush table bridge cuts
                add chain bridge cuts links { type filter hook forward priority 0; }
                """);
        for (int from = 1; from <= bed.nodes().size(); from++) {
            for (int to = 1; to <= bed.nodes().size(); to++) {
                if (from != to && cut.test(from, to)) {
                    for (String port : List.of("p", "m")) {
                        rules.append("add rule bridge cuts links iifname %s%d oifname %s%d drop\n"
                                .formatted(port, from, port, to));
                    }
                }
            }
        }
        Programs.require(bed.onSwitch(List.of("nft", "-f", "-")), rules.toString());
    }
}
