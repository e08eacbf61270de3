package org.systole.itests.chaos;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.itests.chaos.FaultInjector.Repair;
import org.systole.itests.chaos.FaultKind.Scope;
import org.systole.simulator.cluster.Setup;

/** The faults that have not been repaired, and what they allow the cluster to do or to omit. */
final class OpenFaults {
    private record Open(Fault fault, long endMillis, Repair repair) {}

    private final Setup setup;
    private final List<Open> open = new ArrayList<>();

    /** The nodes that have had a fault of their own since they last were sound members. */
    private final Set<NodeId> disturbed = new HashSet<>();

    /** The nodes whose fencing would have a cause. */
    private final Set<NodeId> suspects = new HashSet<>();

    OpenFaults(Setup setup) {
        this.setup = setup;
    }

    void add(Fault fault, long nowMillis, Repair repair) {
        long end = fault.length().map(length -> nowMillis + length.toMillis()).orElse(Long.MAX_VALUE);
        open.add(new Open(fault, end, repair));
        NodeId node = Setup.node(fault.node());
        if (fault.kind().scope() == Scope.NODE) {
            disturbed.add(node);
            suspects.add(node);
        }
        // A standby node that lacks a program cannot stop what it has begun to start.
        if (fault.kind() == FaultKind.REMOVE_PROGRAM) {
            suspects.add(node);
        }
        if (splitsPair(fault) || !hasMajorityWithout(disturbed::contains)) {
            suspects.addAll(setup.members());
        }
    }

    /** Isolating either of two nodes breaks the same link, and the one that runs less is fenced. */
    boolean splitsPair(Fault fault) {
        return setup.members().size() == 2 && fault.kind() == FaultKind.ISOLATE;
    }

    void repair(NodeId node) throws IOException {
        end(one -> Setup.node(one.fault().node()).equals(node));
    }

    void repairExpired(long nowMillis) throws IOException {
        end(one -> one.endMillis() <= nowMillis);
    }

    private void end(Predicate<Open> wanted) throws IOException {
        for (Open one : open.stream().filter(wanted).toList()) {
            open.remove(one);
            one.repair().run();
        }
    }

    /** Call it for each member of a cluster at rest. */
    void acquit(NodeId member) {
        if (!concern(member) && hasMajorityWithout(this::isLost)) {
            disturbed.remove(member);
            suspects.remove(member);
        }
    }

    boolean any(Predicate<Fault> wanted) {
        return open.stream().map(Open::fault).anyMatch(wanted);
    }

    boolean concern(NodeId node) {
        return any(fault -> Setup.node(fault.node()).equals(node));
    }

    /** Whether the node has a fault that can cost it its membership. */
    boolean isLost(NodeId node) {
        return any(
                fault -> Setup.node(fault.node()).equals(node) && fault.kind().scope() == Scope.NODE);
    }

    boolean isSuspect(NodeId node) {
        return suspects.contains(node);
    }

    boolean isWhole() {
        return disturbed.isEmpty();
    }

    /** Whether the quorum may have been lost since the cluster last was at rest, so that nodes have to boot. */
    boolean mayHaveLostQuorum() {
        return !hasMajorityWithout(disturbed::contains);
    }

    /** Whether the nodes that are not lost must have quorum. One of a pair needs to have had no fault itself. */
    boolean leaveQuorum() {
        return setup.members().size() == 2
                ? setup.members().stream().noneMatch(this::isLost) || disturbed.size() == 1
                : hasMajorityWithout(this::isLost);
    }

    /** Whether the other nodes are connected, perhaps through other voters, and have a majority or one of a pair. */
    private boolean hasMajorityWithout(Predicate<NodeId> absent) {
        List<NodeId> rest = setup.members().stream().filter(absent.negate()).toList();
        List<NodeId> voters = rest.stream().filter(setup.founders()::contains).toList();
        Set<NodeId> reached = new HashSet<>();
        Optional<NodeId> first = voters.stream().findFirst();
        first.ifPresent(reached::add);
        for (int hop = 1; hop < rest.size(); hop++) {
            for (NodeId to : rest) {
                if (voters.stream().anyMatch(from -> reached.contains(from) && areLinked(from, to))) {
                    reached.add(to);
                }
            }
        }
        int all = setup.founders().size();
        return reached.size() == rest.size() && 2 * voters.size() > (all == 2 ? 1 : all);
    }

    private boolean areLinked(NodeId one, NodeId other) {
        int a = Fault.number(one.value());
        int b = Fault.number(other.value());
        int nodes = setup.members().size();
        return !any(fault -> fault.cuts(a, b, nodes) || fault.cuts(b, a, nodes));
    }
}
