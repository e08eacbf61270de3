package org.systole.testbed.operator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.testbed.Bed;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.Programs;

/** Carries out what was drawn: types commands on a node that lives, or lays hands on the machines. */
final class Hands {
    private static final Duration PATIENCE = Duration.ofSeconds(40);
    private static final Duration GIVE_UP = Duration.ofSeconds(120);

    /** Nobody leads now, the node is too busy or gone, or it is not known whether it was done. */
    private static final Set<Integer> AGAIN = Set.of(69, 102, 103, 106, 124);

    private static final Pattern COORDINATOR = Pattern.compile("Current DC: (\\S+)");
    private static final int NO_SUCH_OBJECT = 105;
    private static final int EXISTS = 108;

    private final Bed bed;
    private final Kernel kernel;
    private final Random random;

    Hands(Bed bed, Kernel kernel, Random random) {
        this.bed = bed;
        this.kernel = kernel;
        this.random = random;
    }

    /** Does it; answers why it was refused, or nothing. */
    Optional<String> carryOut(Change change) {
        switch (change.kind()) {
            case KILL_DAEMON -> signal(change.target(), "-KILL");
            case HANG_DAEMON -> signal(change.target(), "-STOP");
            case UNMOUNT -> unmount(change.target());
            case REMOVE_ADDRESS -> removeAddress(change.target());
            case CUT_POWER -> bed.powerCut(change.target());
            case KILL_NODE_PROCESS -> bed.killJvm(change.target());
            default -> {
                return change.commands().stream()
                        .map(this::type)
                        .flatMap(Optional::stream)
                        .findFirst();
            }
        }
        return Optional.empty();
    }

    /** The nodes where a command can be typed. */
    private List<String> living() {
        return bed.nodes().stream()
                .filter(node -> bed.pid1(node).isPresent())
                .filter(node ->
                        bed.nodeProcess(node).filter(NodeProcess::isAlive).isPresent())
                .toList();
    }

    /** Types a command on any node, again while the cluster is busy with itself; why it was refused, or nothing. */
    Optional<String> type(List<String> command) {
        long end = System.nanoTime() + GIVE_UP.toNanos();
        boolean maybeDone = false;
        while (true) {
            List<String> living = living();
            String node = living.get(random.nextInt(living.size()));
            Programs.Ended ended = bed.command(PATIENCE, node, command);
            int exit = ended.exit();
            if (exit == 0 || maybeDone && (exit == EXISTS || exit == NO_SUCH_OBJECT)) {
                return Optional.empty();
            }
            if (!AGAIN.contains(exit) || System.nanoTime() > end) {
                return Optional.of(node + " refused (" + exit + ") " + String.join(" ", command) + ": " + ended.text());
            }
            maybeDone = true;
        }
    }

    /** What a command prints on the first node that answers it. */
    String ask(String... command) {
        List<String> refusals = new ArrayList<>();
        long end = System.nanoTime() + GIVE_UP.toNanos();
        while (System.nanoTime() < end) {
            refusals.clear();
            for (String node : living()) {
                Programs.Ended ended = bed.command(PATIENCE, node, List.of(command));
                if (ended.exit() == 0) {
                    return ended.output();
                }
                refusals.add(node + " (" + ended.exit() + "): " + ended.text());
            }
        }
        throw new Unexpected("no node answers " + String.join(" ", command) + ": " + refusals);
    }

    /** What the cluster has now as its configuration and status. */
    Configuration configuration() {
        return Configuration.of(ask("cibadmin", "-Q"));
    }

    /** The node that decides for the cluster, if one is known. */
    Optional<String> coordinator() {
        Matcher matcher = COORDINATOR.matcher(ask("crm_mon", "-1"));
        return matcher.find() ? Optional.of(matcher.group(1)).filter(living()::contains) : Optional.empty();
    }

    private void signal(String alias, String signal) {
        for (String node : bed.nodes()) {
            bed.processesOf(node).stream()
                    .filter(process -> Kernel.serverOf(process)
                            .filter(thing -> thing.startsWith("server " + alias + " "))
                            .isPresent())
                    .forEach(process -> Programs.run(List.of("kill", signal, Long.toString(process.pid()))));
        }
    }

    private void unmount(String directory) {
        kernel.look()
                .forEach((node, things) -> things.stream()
                        .filter(thing -> thing.startsWith("mount ") && thing.split(" ")[2].equals(directory))
                        .forEach(thing -> bed.exec(node, "umount", directory)));
    }

    private void removeAddress(String address) {
        String start = "address " + address + "/";
        kernel.look()
                .forEach((node, things) -> things.stream()
                        .filter(thing -> thing.startsWith(start))
                        .map(thing -> thing.split(" ")[1])
                        .forEach(prefixed -> bed.exec(node, "ip", "addr", "del", prefixed, "dev", "eth0")));
    }
}
