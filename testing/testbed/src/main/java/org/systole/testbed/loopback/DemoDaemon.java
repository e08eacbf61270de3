package org.systole.testbed.loopback;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The service of the loopback demo: it responds to every HTTP request with its node and process ID. Each instance
 * holds a file lock, so the kernel reveals a second one however briefly both run.
 */
public final class DemoDaemon {
    /** The file in which an instance records that another one was running. */
    static final String OVERLAPS = "overlaps";

    private DemoDaemon() {}

    /** Arguments: the node name, the port, the PID file, and the directory that all nodes share. */
    public static void main(String[] arguments) throws IOException {
        String node = arguments[0];
        int port = Integer.parseInt(arguments[1]);
        Path shared = Path.of(arguments[3]);
        long pid = ProcessHandle.current().pid();
        try (FileChannel file = FileChannel.open(
                        shared.resolve(port + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = file.tryLock()) {
            if (lock == null) {
                Files.writeString(
                        shared.resolve(OVERLAPS), node + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                throw new IOException("another instance is running on port " + port);
            }
            try (ServerSocket listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress())) {
                Files.writeString(Path.of(arguments[2]), pid + "\n");
                while (!listener.isClosed()) {
                    respond(listener.accept(), node + " " + pid);
                }
            }
        }
    }

    private static void respond(Socket client, String text) {
        try (client) {
            client.setSoTimeout(1000);
            BufferedReader request = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            if (request.lines().anyMatch(String::isEmpty)) {
                client.getOutputStream()
                        .write(("HTTP/1.0 200 OK\r\nContent-Type: text/plain\r\n\r\n" + text + "\n").getBytes(UTF_8));
            }
        } catch (IOException | UncheckedIOException e) {
            System.err.println("A request failed: " + e.getMessage());
        }
    }
}
