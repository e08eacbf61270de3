package org.systole.testbed.operator;

import java.util.List;

/**
 * One thing an operator does.
 *
 * @param target the resource, node, address or server it is done to
 * @param commands what is typed for it, in order; empty for what is done to the machines by hand
 */
record Change(Kind kind, String target, List<List<String>> commands) {
    /** What operators do, and how often each in a hundred or so. */
    enum Kind {
        PARAMETER(10),
        PLACE(8),
        TYPE(3),
        ADD(9),
        DELETE(7),
        ADD_AGAIN(5),
        RENAME(4),
        REGROUP(4),
        DISABLE(5),
        ENABLE(5),
        BAN(4),
        MOVE(5),
        CLEAR(5),
        STANDBY(4),
        ONLINE(5),
        MAINTENANCE(3),
        UNMANAGE(2),
        CLEAN_UP(4),
        MISTYPE(3),
        CORRECT(5),
        KILL_DAEMON(6),
        HANG_DAEMON(1),
        REMOVE_ADDRESS(5),
        UNMOUNT(3),
        CUT_POWER(3),
        KILL_NODE_PROCESS(1);

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }

        int weight() {
            return weight;
        }
    }

    Change {
        commands = List.copyOf(commands);
    }

    static Change typed(Kind kind, String target, List<String> command) {
        return new Change(kind, target, List.of(command));
    }

    static Change byHand(Kind kind, String target) {
        return new Change(kind, target, List.of());
    }

    /** Whether a node is lost by it. */
    boolean losesNode() {
        return kind == Kind.CUT_POWER || kind == Kind.KILL_NODE_PROCESS;
    }

    boolean beginsMaintenance() {
        return kind == Kind.MAINTENANCE || kind == Kind.UNMANAGE;
    }

    /** Whether a refusal is right: for wrong values, and for what is in its place already. */
    boolean mayBeRefused() {
        return kind == Kind.MISTYPE || kind == Kind.MOVE || kind == Kind.BAN;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(kind + " " + target);
        commands.forEach(command -> text.append(" | ").append(String.join(" ", command)));
        return text.toString();
    }
}
