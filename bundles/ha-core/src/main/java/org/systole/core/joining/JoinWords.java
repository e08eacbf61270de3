package org.systole.core.joining;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.core.joining.Join.Stop;

/**
 * What {@code systole join} was told.
 *
 * @param token as written: itself, {@code -} or {@code @FILE}
 * @param node a name other than the machine's own
 * @param again whether the machine may have been a node, whose settings are set aside
 * @param devices by which names this machine has the devices of the cluster's nodes
 */
record JoinWords(String token, Path base, Optional<String> node, boolean again, Map<String, String> devices) {
    static final int USAGE = 64;
    static final int CANNOT_READ = 66;
    static final int NO_ANSWER = 69;
    static final int CANNOT_WRITE = 73;
    static final int REFUSED = 77;

    static final Path BASE = Path.of("/var/lib/systole");

    static final String HELP =
            """
            systole join TOKEN [--base DIR] [--node NAME] [--again] [--interface THEIRS=OURS]
            Adds this machine to a running cluster. Run 'systole invite' on a cluster node to get the TOKEN, which is valid
            for one machine and one hour. The clock, name, version and ports are checked first; if a check fails, nothing
            is changed.

              TOKEN                     the token; @FILE reads it from a file, - from standard input
              --base DIR                the node's directory (default: /var/lib/systole)
              --node NAME               the node's name (default: the output of 'uname -n')
              --again                   join although this machine was a node before, possibly with another name or
                                        address; its old ha.cf and Raft log are moved to a backup
              --interface THEIRS=OURS   the network device named THEIRS on the other nodes is named OURS here; needed for
                                        a second network whose devices have different names
            Example: systole join 10.0.0.1:3535/2Q7AB3CD4EF5GH6JK7MN8PQ9RS2TV3WX4
            Exit codes: 0 success; 64 invalid arguments; 66 the token cannot be read; 69 no response, or the token is no
                        longer valid; 73 DIR cannot be written or already belongs to a node; 77 the cluster rejected this
                        machine
            """;

    static JoinWords parse(List<String> words) throws Stop {
        Deque<String> left = new ArrayDeque<>(words);
        String token = "";
        String given = System.getenv("SYSTOLE_BASE");
        Path base = given == null || given.isEmpty() ? BASE : Path.of(given);
        Optional<String> node = Optional.empty();
        boolean again = false;
        Map<String, String> devices = new LinkedHashMap<>();
        while (!left.isEmpty()) {
            String word = left.pop();
            switch (word) {
                case "--base" -> base =
                        Path.of(value(word, left)).toAbsolutePath().normalize();
                case "--node" -> node = Optional.of(value(word, left));
                case "--again" -> again = true;
                case "--interface" -> {
                    String[] names = value(word, left).split("=", -1);
                    if (names.length != 2 || names[0].isEmpty() || names[1].isEmpty()) {
                        throw wrong("--interface takes THEIRS=OURS, such as eth1=ens4");
                    }
                    devices.put(names[0], names[1]);
                }
                default -> {
                    if (word.startsWith("--") || !token.isEmpty()) {
                        throw wrong("'" + word + "' is an unexpected argument");
                    }
                    token = word;
                }
            }
        }
        if (token.isEmpty()) {
            throw wrong("the token is missing");
        }
        return new JoinWords(token, base, node, again, devices);
    }

    private static String value(String option, Deque<String> left) throws Stop {
        if (left.isEmpty()) {
            throw wrong(option + " needs a value");
        }
        return left.pop();
    }

    private static Stop wrong(String why) {
        return new Stop(USAGE, why + "; see: systole join --help");
    }
}
