package org.systole.core.report;

import java.io.IOException;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.api.linux.KernelFile;

/** What a machine is like now, for people: versions, load, memory, space, links; and this process's threads. */
public final class Machine {
    private static final int DEEPEST = 60;

    private Machine() {}

    static String text(Path base) {
        StringBuilder text = new StringBuilder();
        text.append("Java      ").append(System.getProperty("java.vm.version")).append('\n');
        line(text, "Kernel   ", "/proc/version");
        line(text, "Uptime   ", "/proc/uptime");
        line(text, "Load     ", "/proc/loadavg");
        text.append("CPUs      ")
                .append(Runtime.getRuntime().availableProcessors())
                .append('\n');
        for (String pressure : List.of("cpu", "io", "memory")) {
            line(text, "Waiting for " + pressure, "/proc/pressure/" + pressure);
        }
        text.append("\nMemory\n");
        KernelFile.text(Path.of("/proc/meminfo")).stream()
                .flatMap(String::lines)
                .limit(5)
                .forEach(l -> text.append("  ").append(l).append('\n'));
        text.append("\nSpace\n").append(space(base));
        text.append("\nLinks\n").append(links());
        return text.toString();
    }

    private static void line(StringBuilder text, String what, String file) {
        KernelFile.text(Path.of(file))
                .flatMap(t -> t.lines().findFirst())
                .ifPresent(first -> text.append(what).append(' ').append(first).append('\n'));
    }

    /** Only of local places: asking for one on a server that is away would not come back. */
    private static String space(Path base) {
        StringBuilder text = new StringBuilder();
        for (Path place : List.of(base, Path.of("/"), Path.of("/tmp"), Path.of("/var"))) {
            try {
                var store = Files.getFileStore(place);
                text.append("  %s: %d of %d MiB free (%s)%n"
                        .formatted(place, store.getUsableSpace() >> 20, store.getTotalSpace() >> 20, store.type()));
            } catch (IOException e) {
                text.append("  ").append(place).append(": ").append(e).append('\n');
            }
        }
        return text.toString();
    }

    private static String links() {
        List<NetworkInterface> all;
        try {
            all = NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparing(NetworkInterface::getName))
                    .toList();
        } catch (SocketException e) {
            return "  " + e + "\n";
        }
        StringBuilder text = new StringBuilder();
        all.forEach(link -> text.append("  ")
                .append(link.getName())
                .append(' ')
                .append(KernelFile.text(Path.of("/sys/class/net/" + link.getName() + "/operstate"))
                        .orElse("?")
                        .strip())
                .append(link.getInterfaceAddresses().stream()
                        .map(InterfaceAddress::toString)
                        .collect(Collectors.joining(" ", " ", "\n"))));
        KernelFile.text(Path.of("/proc/net/dev"))
                .ifPresent(counts -> text.append('\n').append(counts));
        return text.toString();
    }

    /** What each thread of this process does now. */
    public static String threads() {
        Map<String, String> all = new TreeMap<>();
        Thread.getAllStackTraces().forEach((thread, trace) -> {
            List<String> lines = new ArrayList<>();
            lines.add(thread.getName() + " " + thread.getState() + (thread.isDaemon() ? " daemon" : ""));
            for (int i = 0; i < Math.min(DEEPEST, trace.length); i++) {
                lines.add("    at " + trace[i]);
            }
            all.put(thread.getName() + " " + thread.threadId(), String.join("\n", lines));
        });
        return String.join("\n\n", all.values()) + "\n";
    }
}
