package org.systole.core.settings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.text.FileText;
import org.systole.core.model.Times;
import org.systole.core.settings.HaCf.Medium;
import org.systole.support.Booleans;

/** Takes {@code ha.cf} line by line. Collects every problem before it refuses. One thread, one file. */
final class HaCfParser {
    /** Heartbeat's own port, {@code ha-cluster} in {@code /etc/services}. */
    private static final int DEFAULT_PORT = 694;

    private static final int MAX_WORKER_BASE_PORT = 65_235;

    private final String file;
    private final List<String> problems = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<NodeId> nodes = new ArrayList<>();
    private final MediaLines media = new MediaLines(this::problem, notes::add);
    private final List<String> physical = new ArrayList<>();
    private final List<String> voters = new ArrayList<>();
    private boolean allPhysical;
    private final Map<String, Duration> times = new LinkedHashMap<>();
    private final List<String> unsupported = new ArrayList<>();
    private int port = DEFAULT_PORT;
    private HaCf.Watchdog watchdog;
    private String where = "";

    HaCfParser(String file) {
        this.file = file;
    }

    void line(int number, String text) {
        where = file + ":" + number + ": ";
        List<String> words = NodeLines.words(text);
        if (!words.stream().allMatch(FileText::isIntact)) {
            problem("the line " + FileText.NOT_TEXT);
        } else if (!words.isEmpty()) {
            directive(words.get(0), words.subList(1, words.size()));
        }
    }

    private void directive(String name, List<String> values) {
        switch (name) {
            case "node" -> node(values);
            case "voters" -> voters(values);
            case "mcast" -> multicast(values);
            case "ucast" -> unicast(values);
            case "bcast" -> broadcast(values);
            case "udpport" -> number(name, values, 0, 1, 65535).ifPresent(n -> port = n);
            case "keepalive", "deadtime", "initdead" -> time(name, values);
            case "watchdog" -> watchdog(values);
            case "physical" -> physical(values);
            case "autojoin" -> autojoin(values);
            case "crm", "pacemaker" -> crm(name, values);
            default -> other(name, values);
        }
    }

    private void node(List<String> names) {
        if (names.isEmpty()) {
            problem("node needs at least one name; write: node NAME [NAME...]");
        }
        for (String name : names) {
            if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
                problem("'" + name + "' is not a valid host name; use the name that 'uname -n' prints on that node");
            } else if (nodes.contains(new NodeId(name))) {
                problem("node " + name + " is listed twice; remove one");
            } else {
                // Earlier versions accepted such a pair, and their clusters must still start.
                nodes.stream()
                        .filter(other -> other.value().equalsIgnoreCase(name))
                        .forEach(other -> notes.add(where + name + " differs from the node " + other
                                + " only in letter case, which constraints and fence devices ignore; rename one"));
                nodes.add(new NodeId(name));
            }
        }
    }

    private void voters(List<String> addresses) {
        if (addresses.isEmpty()) {
            problem("voters needs at least one IP address; write: voters ADDRESS [ADDRESS...]");
        }
        for (String address : addresses) {
            Addresses.unicastProblem(address)
                    .ifPresentOrElse(
                            this::problem,
                            () -> voters.add(Addresses.plain(
                                    address.replaceFirst("%.*", ""), address.replaceFirst("[^%]*%?", ""))));
        }
    }

    private void multicast(List<String> values) {
        if (values.size() != 5) {
            problem("mcast takes DEVICE GROUP PORT TTL LOOP, as in 'mcast eth0 239.192.0.1 3335 1 0', but has "
                    + values.size() + " arguments");
            return;
        }
        Optional<Integer> groupPort = number("mcast", values, 2, 1, 65535);
        Optional<Integer> ttl = number("mcast", values, 3, 0, 255);
        Optional<String> wrong = Addresses.multicastProblem(values.get(1));
        wrong.ifPresent(this::problem);
        if (groupPort.isPresent() && ttl.isPresent() && wrong.isEmpty()) {
            media.multicast(values.get(0), Addresses.plain(values.get(1), values.get(0)), groupPort.get(), ttl.get());
        }
    }

    private void unicast(List<String> values) {
        if (values.size() != 2) {
            problem("ucast takes DEVICE ADDRESS, as in 'ucast eth0 10.0.0.2', but has " + values.size() + " arguments");
            return;
        }
        Optional<String> wrong = Addresses.unicastProblem(values.get(1));
        wrong.ifPresent(this::problem);
        if (wrong.isEmpty()) {
            media.unicast(values.get(0), Addresses.plain(values.get(1), values.get(0)), port);
        }
    }

    private void broadcast(List<String> devices) {
        if (devices.isEmpty()) {
            problem("bcast takes DEVICE, as in 'bcast eth0', but has no argument");
            return;
        }
        media.broadcast(where, devices, port);
    }

    private Optional<Integer> number(String name, List<String> values, int index, int min, int max) {
        String text = index < values.size() ? values.get(index) : "";
        if (text.matches("\\d{1,9}")) {
            int value = Integer.parseInt(text);
            if (value >= min && value <= max) {
                return Optional.of(value);
            }
        }
        problem(name + ": '" + text + "' is not a number from " + min + " to " + max);
        return Optional.empty();
    }

    private void time(String name, List<String> values) {
        String text = values.size() == 1 ? values.get(0) : String.join(" ", values);
        Optional<Duration> time = Times.parse(text);
        if (time.isEmpty() || time.get().isZero()) {
            problem(
                    name + " '" + text
                            + "' is not a valid duration; use seconds, such as '2' or '1.5', or milliseconds, such as '1500ms'");
        } else if (times.put(name, time.get()) != null) {
            notes.add(where + name + " is specified more than once; the last value is used");
        }
    }

    private void watchdog(List<String> values) {
        if (values.isEmpty() || values.size() > 2 || !values.get(0).startsWith("/")) {
            problem("watchdog takes DEVICE [SECONDS], as in 'watchdog /dev/watchdog 10', but has '"
                    + String.join(" ", values) + "'");
            return;
        }
        Optional<Integer> seconds = values.size() == 2 ? number("watchdog", values, 1, 1, 3600) : Optional.empty();
        watchdog = new HaCf.Watchdog(values.get(0), seconds.map(Duration::ofSeconds));
    }

    private void physical(List<String> names) {
        physical.addAll(names);
        allPhysical |= names.isEmpty();
    }

    /** Who is a machine of its own; the nodes may be named below the line that says so. */
    private Set<NodeId> machines() {
        Set<NodeId> machines = new TreeSet<>(allPhysical ? nodes : List.of());
        for (String name : physical) {
            Optional<NodeId> node =
                    nodes.stream().filter(n -> n.value().equals(name)).findFirst();
            node.ifPresent(machines::add);
            if (node.isEmpty()) {
                problem("physical lists " + name + ", which is not one of the nodes " + nodes);
            }
        }
        return machines;
    }

    private void autojoin(List<String> values) {
        if (!values.equals(List.of("none"))) {
            problem("autojoin " + String.join(" ", values)
                    + " is not supported, because quorum needs a known set of nodes; remove the line and list every"
                    + " node with: node NAME");
        }
    }

    private void crm(String name, List<String> values) {
        if (values.stream().anyMatch(v -> !Booleans.parse(v, true))) {
            notes.add(where + name + " " + values.get(0)
                    + " is ignored: Systole always works from the CIB and never reads" + " haresources");
        }
    }

    private void other(String name, List<String> values) {
        Optional<String> ignored = HaCfDirectives.ignored(name);
        if (ignored.isPresent()) {
            if (HaCfDirectives.isMedium(name)) {
                unsupported.add(where + name + " " + String.join(" ", values));
            }
            notes.add(where + name + " is ignored: " + ignored.get());
        } else {
            problem("unknown directive '" + name + "'"
                    + HaCfDirectives.nearest(name)
                            .map(n -> "; did you mean '" + n + "'?")
                            .orElse("; remove the line"));
        }
    }

    private void problem(String sentence) {
        problems.add(where + sentence);
    }

    HaCf end() throws BadSettings {
        where = file + ": ";
        if (nodes.isEmpty() && voters.isEmpty() && problems.isEmpty()) {
            problem("no node is listed; add a line: node NAME [NAME...]");
        }
        List<Medium> all = media.media(nodes.size());
        if (!voters.isEmpty()) {
            if (!nodes.isEmpty() || !all.isEmpty()) {
                problem(
                        "the voters line makes this node a worker, which has no node, ucast or mcast lines; remove those, or the voters line");
            }
            if (port > MAX_WORKER_BASE_PORT) {
                problem("workers connect to udpport + 300, so udpport must be at most " + MAX_WORKER_BASE_PORT);
            }
            all = List.of(new Medium.Unicast("", voters, port));
        }
        if (all.isEmpty() && problems.isEmpty()) {
            problem((unsupported.isEmpty()
                            ? "no cluster network is configured"
                            : "none of the configured media is supported (" + String.join(", ", unsupported) + ")")
                    + "; add a line such as: mcast eth0 239.192.0.1 3335 1 0");
        }
        Set<NodeId> machines = machines();
        Duration keepalive = times.getOrDefault("keepalive", HaCf.KEEPALIVE);
        Duration deadtime = times.getOrDefault("deadtime", HaCf.DEADTIME);
        Duration initdead = times.getOrDefault("initdead", HaCf.INITDEAD);
        judge(keepalive, deadtime, initdead);
        if (!problems.isEmpty()) {
            throw new BadSettings(problems);
        }
        return new HaCf(nodes, all, machines, keepalive, deadtime, initdead, Optional.ofNullable(watchdog), notes);
    }

    private void judge(Duration keepalive, Duration deadtime, Duration initdead) {
        if (deadtime.compareTo(keepalive) <= 0) {
            problem("deadtime " + Times.format(deadtime) + " is not longer than keepalive " + Times.format(keepalive)
                    + ", so every node would be considered lost immediately; set deadtime to "
                    + Times.format(keepalive.multipliedBy(4)) + " or more");
        } else if (deadtime.compareTo(keepalive.multipliedBy(2)) < 0) {
            notes.add(where + "deadtime " + Times.format(deadtime) + " is less than twice keepalive "
                    + Times.format(keepalive)
                    + ": one lost packet can get a healthy node fenced; four times keepalive is recommended");
        }
        if (initdead.compareTo(deadtime.multipliedBy(2)) < 0) {
            notes.add(where + "initdead " + Times.format(initdead) + " is less than twice deadtime "
                    + Times.format(deadtime) + ": nodes that boot slowly may be fenced at a cold start");
        }
    }
}
