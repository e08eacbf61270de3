package org.systole.management.rmi;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.systole.support.DaemonThreads;

/** Forwards a local port to another one, as {@code ssh -L} does, and records what passes. */
public final class Tunnel implements AutoCloseable {
    private final ServerSocket entry = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream traffic = new ByteArrayOutputStream();

    public Tunnel(int target) throws IOException {
        DaemonThreads.create(() -> accept(target), "tunnel").start();
    }

    public int port() {
        return entry.getLocalPort();
    }

    /** Both directions. */
    public String traffic() {
        return traffic.toString(StandardCharsets.ISO_8859_1);
    }

    private void accept(int target) {
        try {
            while (true) {
                Socket client = entry.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                sockets.addAll(List.of(client, server));
                DaemonThreads.create(() -> copy(client, server), "tunnel-in").start();
                DaemonThreads.create(() -> copy(server, client), "tunnel-out").start();
            }
        } catch (IOException e) {
            sockets.clear(); // the tunnel was closed
        }
    }

    private void copy(Socket from, Socket to) {
        try (from;
                to) {
            byte[] buffer = new byte[8192];
            for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                traffic.write(buffer, 0, count);
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException e) {
            sockets.remove(from); // the other direction has ended
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        entry.close();
    }
}
