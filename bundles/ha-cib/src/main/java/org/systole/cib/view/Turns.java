package org.systole.cib.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.cib.Element;

/**
 * The planned interruptions that are in progress, and the rule that keeps them from overlapping: a drill excludes all
 * others, and a reboot excludes the reboots of its domain. A turn is taken by an ordinary configuration change, which
 * the coordinator evaluates against the newest configuration, so of two concurrent changes only one succeeds.
 *
 * @param drills the ids of the constraints of drills; such a constraint is the drill's turn
 */
public record Turns(List<RebootTurn> reboots, List<String> drills) {
    /** Begins the id of the location constraint that exists while a drill runs. */
    public static final String DRILL_PREFIX = "cli-drill-";

    /** The exit code of a change that takes a turn which is not free. */
    public static final int TAKEN = 107;

    public Turns {
        reboots = List.copyOf(reboots);
        drills = List.copyOf(drills);
    }

    /** Takes the {@code <configuration>} element. */
    public static Turns of(Element configuration) {
        List<RebootTurn> reboots = new ArrayList<>();
        for (Element node : configuration.childOrEmpty("nodes").children()) {
            node.children("instance_attributes")
                    .flatMap(set -> set.children("nvpair"))
                    .filter(Turns::isRebootTurn)
                    .findFirst()
                    .ifPresent(pair -> reboots.add(
                            RebootTurn.parse(node.attribute("uname", node.id()), pair.attribute("value", ""))));
        }
        return new Turns(
                reboots,
                configuration
                        .childOrEmpty("constraints")
                        .children("rsc_location")
                        .map(Element::id)
                        .filter(id -> id.startsWith(DRILL_PREFIX))
                        .toList());
    }

    /** Whether the {@code nvpair} of a node holds its turn. */
    public static boolean isRebootTurn(Element pair) {
        return pair.attribute("name", "").equals(RebootTurn.ATTRIBUTE);
    }

    public Optional<RebootTurn> ofNode(String node) {
        return reboots.stream().filter(turn -> turn.node().equals(node)).findFirst();
    }

    /** Why no drill can start now, such as "node2 is rebooting". */
    public Optional<String> blockerOfDrill() {
        return drill().or(() -> reboots.stream().map(RebootTurn::describe).findFirst());
    }

    /** Why a node of that domain cannot take its turn now. A failed reboot halts all domains. */
    public Optional<String> blockerOfReboot(String node, String domain) {
        return drill().or(() -> reboots.stream()
                .filter(other -> !other.node().equals(node))
                .filter(other -> other.domain().equals(domain) || other.phase() == RebootTurn.Phase.FAILED)
                .map(RebootTurn::describe)
                .findFirst());
    }

    private Optional<String> drill() {
        return drills.stream().findFirst().map(id -> "a drill is in progress (" + id + ")");
    }

    /** Why these turns must not be replaced by those: one of the added turns is not free. */
    public Optional<String> conflictWith(Turns next) {
        if (!drills.containsAll(next.drills)) {
            return blockerOfDrill();
        }
        return next.reboots.stream()
                .filter(turn -> ofNode(turn.node()).isEmpty())
                .flatMap(turn -> next.blockerOfReboot(turn.node(), turn.domain()).stream())
                .findFirst();
    }
}
