package org.systole.itests.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.systole.itests.chaos.RegisterOperation.OperationType;
import org.systole.itests.fixture.BackgroundTasks;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/**
 * Clients that use a node attribute as a register, each time through a random node. A compare-and-set is {@code
 * cibadmin -Q} followed by {@code cibadmin -M}, which refuses an outdated epoch. A query is answered from the node's
 * own copy, so it counts as a linearizable read only after a write through the same node.
 */
final class RegisterClients {
    static final String INITIAL = "v0";
    static final String ATTRIBUTE = "<nvpair id=\"register\" name=\"register\" value=\"" + INITIAL + "\"/>";

    private static final int CLIENTS = 3;
    private static final int OUTDATED = 103;

    /** Longer than a node waits for its own change, so that the answer of a lagging node is checked too. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private static final Pattern REGISTER =
            Pattern.compile("(?s) epoch=\"(\\d+)\".*? name=\"register\" value=\"([^\"]*)");
    private static final String CHANGE = "<cib admin_epoch='0' epoch='%s'><configuration><nodes><node id='1'>"
            + "<instance_attributes id='a'><nvpair id='register' value='%s'/></instance_attributes>"
            + "</node></nodes></configuration></cib>";

    private final Bed bed;
    private final AtomicLong sequence = new AtomicLong();
    private final List<RegisterOperation> history = Collections.synchronizedList(new ArrayList<>());

    private volatile boolean ownsEpoch = true;

    private record Document(String epoch, String value) {}

    RegisterClients(Bed bed) {
        this.bed = bed;
    }

    void start(BackgroundTasks tasks, long seed) {
        for (int client = 0; client < CLIENTS; client++) {
            Random random = new Random(seed * CLIENTS + client);
            tasks.repeat(
                    Duration.ofMillis(900 + 170L * client),
                    () -> read(anyNode(random), random.nextBoolean())
                            .ifPresent(document -> compareAndSet(anyNode(random), document)));
        }
    }

    private String anyNode(Random random) {
        return bed.nodes().get(random.nextInt(bed.nodes().size()));
    }

    /** Reads through every node, so that a lost write shows. */
    void readEverywhere() {
        bed.nodes().forEach(node -> read(node, true));
    }

    private Optional<Document> read(String node, boolean writeFirst) {
        long start = System.nanoTime();
        Object process = bed.nodeProcess(node);
        String barrier = "crm_attribute -l reboot -n barrier -N " + node + " -v " + sequence.incrementAndGet();
        boolean current = writeFirst && isVisible(run(node, barrier.split(" ")));
        Programs.Ended query = run(node, "cibadmin", "-Q");
        Matcher found = REGISTER.matcher(query.output());
        if (query.exit() != 0 || !found.find()) {
            return Optional.empty();
        }
        OperationType type =
                current && process.equals(bed.nodeProcess(node)) ? OperationType.READ : OperationType.LOCAL_READ;
        history.add(new RegisterOperation(type, start, System.nanoTime(), "", found.group(2)));
        return Optional.of(new Document(found.group(1), found.group(2)));
    }

    /** A change through a node that lags behind succeeds too, but with a warning. */
    private static boolean isVisible(Programs.Ended change) {
        return change.exit() == 0 && !change.errors().contains("does not show this change yet");
    }

    private void compareAndSet(String node, Document read) {
        String value = "v" + sequence.incrementAndGet();
        String xml = CHANGE.formatted(read.epoch(), value);
        long start = System.nanoTime();
        OperationType type = switch (run(node, "cibadmin", "-M", "-X", xml).exit()) {
            case 0 -> OperationType.WRITE;
            case OUTDATED -> OperationType.REFUSED_WRITE;
            default -> OperationType.UNKNOWN_WRITE;
        };
        if (ownsEpoch || type != OperationType.REFUSED_WRITE) {
            history.add(new RegisterOperation(type, start, System.nanoTime(), read.value(), value));
        }
    }

    private Programs.Ended run(String node, String... words) {
        return bed.command(LIMIT, node, List.of(words));
    }

    /** From now on, commands change the epoch too, so a refusal says nothing about the register. */
    void expectOtherChanges() {
        ownsEpoch = false;
    }

    Map<OperationType, Long> counts() {
        return List.copyOf(history).stream()
                .collect(Collectors.groupingBy(RegisterOperation::type, TreeMap::new, Collectors.counting()));
    }

    /** Call it after the clients have stopped: a read can be recorded before the write that it saw. */
    Optional<String> violation() {
        return counts().keySet().containsAll(List.of(OperationType.READ, OperationType.WRITE))
                ? LinearizabilityChecker.violation(INITIAL, List.copyOf(history))
                : Optional.of("the clients did not get through: " + counts());
    }
}
