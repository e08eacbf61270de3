package org.systole.core.command.socket;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.systole.support.DiskSpace;
import org.systole.support.OverflowDirectory;

/** Frames over one connection, one thread at each end. */
public final class Conversation {
    private static final int BUFFER = 16 << 10;

    private static final String SOCKET = "run/control.sock";

    private final SocketChannel channel;
    private final DataInputStream in;
    private final DataOutputStream out;

    public Conversation(SocketChannel channel) {
        this.channel = channel;
        in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel), BUFFER));
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER));
    }

    /** The socket of the node with that directory. */
    public static Path socketIn(Path base) {
        Path overflow = OverflowDirectory.of(base).resolve(SOCKET);
        return Files.exists(overflow) ? overflow : base.resolve(SOCKET);
    }

    /** Where a starting node creates its socket, which needs an inode. Removes one that would mislead clients. */
    public static Path chooseSocket(Path base) {
        Path overflow = OverflowDirectory.of(base).resolve(SOCKET);
        if (DiskSpace.lacksInodes(base.resolve("run"))) {
            return overflow;
        }
        return Files.exists(overflow) && !overflow.toFile().delete() ? overflow : base.resolve(SOCKET);
    }

    public void send(Frame frame) throws IOException {
        frame.send(out);
    }

    public Frame receive() throws IOException {
        return Frame.receive(in);
    }

    /** Whether the peer has sent something or has disconnected, within the limit. */
    boolean awaitInput(Duration limit) throws IOException {
        channel.configureBlocking(false);
        try (Selector selector = Selector.open()) {
            channel.register(selector, SelectionKey.OP_READ);
            return (limit.isZero() ? selector.selectNow() : selector.select(limit.toMillis())) > 0;
        } finally {
            channel.configureBlocking(true);
        }
    }

    void close() throws IOException {
        channel.close();
    }
}
