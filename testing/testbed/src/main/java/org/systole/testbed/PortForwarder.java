package org.systole.testbed;

import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.OptionalLong;

/**
 * Forwards a port of this machine's loopback address to the same service on a node. It stays with one node for as long
 * as that accepts connections, because a JMX session spans several of them.
 */
public final class PortForwarder implements AutoCloseable {
    /** Java cannot enter a network namespace. The first byte reports that the connection is established. */
    private static final String RELAY = "exec 3<>/dev/tcp/127.0.0.1/$0 || exit; printf +; cat <&0 >&3 & exec cat <&3";

    private final Bed bed;
    private final int nodePort;
    private final ServerSocket listener;
    private volatile int current;

    /** Listens on the node's port number, or on a free one if that is in use. */
    public PortForwarder(Bed bed, int nodePort) throws IOException {
        this.bed = bed;
        this.nodePort = nodePort;
        this.listener = listen(nodePort);
        background(this::accept);
    }

    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private static ServerSocket listen(int port) throws IOException {
        try {
            return new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        } catch (BindException e) {
            return new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        }
    }

    private void accept() throws IOException {
        while (!listener.isClosed()) {
            Socket client = listener.accept();
            background(() -> serve(client));
        }
    }

    private void serve(Socket client) throws IOException {
        try (client) {
            client.setTcpNoDelay(true);
            int first = current;
            for (int attempt = 0; attempt < bed.nodes().size(); attempt++) {
                if (relay(client, (first + attempt) % bed.nodes().size())) {
                    return;
                }
            }
        }
    }

    /** Returns false if the node is off or does not listen. */
    private boolean relay(Socket client, int node) throws IOException {
        OptionalLong init = bed.pid1(bed.nodes().get(node));
        if (init.isEmpty()) {
            return false;
        }
        Process relay = new ProcessBuilder(
                        "nsenter",
                        "-n",
                        "-t",
                        Long.toString(init.getAsLong()),
                        "bash",
                        "-c",
                        RELAY,
                        Integer.toString(nodePort))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (relay.getInputStream().read() < 0) {
                return false;
            }
            current = node;
            background(() -> upload(client, relay));
            relay.getInputStream().transferTo(client.getOutputStream());
            return true;
        } finally {
            relay.destroy();
        }
    }

    private static void upload(Socket client, Process relay) throws IOException {
        try {
            byte[] buffer = new byte[8192];
            InputStream input = client.getInputStream();
            for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
                relay.getOutputStream().write(buffer, 0, count);
                relay.getOutputStream().flush();
            }
        } finally {
            relay.destroy();
        }
    }

    private interface Transfer {
        void run() throws IOException;
    }

    private static void background(Transfer transfer) {
        Thread thread = new Thread(
                () -> {
                    try {
                        transfer.run();
                    } catch (IOException e) {
                        System.getLogger(PortForwarder.class.getName())
                                .log(System.Logger.Level.DEBUG, "A socket was closed", e);
                    }
                },
                "port-forwarder");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
