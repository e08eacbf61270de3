package org.systole.agent.ipaddr;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.systole.api.linux.ProcessTable;
import org.systole.api.process.CommandRunner;

/**
 * The network namespace that an address belongs in.
 *
 * @param name as {@code ip netns} knows it; empty for that of the node
 */
record NetworkNamespace(String name) {
    private static final Path NAMES = Path.of("/var/run/netns");

    /** Runs these commands in the namespace. */
    CommandRunner enter(CommandRunner commands) {
        return name.isEmpty()
                ? commands
                : (command, limit) -> commands.run(command.behind("ip", "netns", "exec", name), limit);
    }

    boolean isMissing() {
        return !name.isEmpty() && Files.notExists(NAMES.resolve(name));
    }

    /** A namespace outlives its name as long as a process is in it: finds a process whose namespace has the address. */
    static Optional<Long> processWith(Address address) {
        ProcessTable processes = ProcessTable.local();
        Set<String> seen = new TreeSet<>();
        return processes.pids().stream()
                .filter(pid -> processes.link(pid, "ns/net").filter(seen::add).isPresent())
                .filter(pid -> {
                    Path net = Path.of("/proc", pid.toString(), "net");
                    return new Glance(net.resolve("fib_trie"), net.resolve("if_inet6")).isHere(address);
                })
                .findFirst();
    }
}
