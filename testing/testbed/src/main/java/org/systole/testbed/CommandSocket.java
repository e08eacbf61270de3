package org.systole.testbed;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Gives a node a command over the socket that its own programs use: the same words, checks and exit codes, but without
 * a
 * JVM for each. Commands that read or write files of the caller are refused here; give the text as a word.
 */
final class CommandSocket {
    /** What the programs answer when no node takes their command. */
    static final int NOT_CONNECTED = 102;

    private static final byte PROTOCOL = 1;

    /** The kinds of message, in the order that numbers them. */
    private enum Kind {
        CALL,
        OUT,
        ERR,
        READ,
        WRITE,
        CONTENT,
        FAILED,
        AGAIN,
        EXIT
    }

    private final StringBuilder out = new StringBuilder();
    private final StringBuilder err = new StringBuilder();

    private CommandSocket() {}

    /**
     * Runs one command line.
     *
     * @param base the node's directory, as this JVM sees it
     */
    static Programs.Ended ask(Path base, Duration limit, List<String> words) {
        CommandSocket said = new CommandSocket();
        int exit;
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            CompletableFuture<Void> end = CompletableFuture.runAsync(
                    () -> close(channel),
                    CompletableFuture.delayedExecutor(
                            limit.toMillis(),
                            TimeUnit.MILLISECONDS,
                            Thread.ofPlatform().daemon()::start));
            channel.connect(UnixDomainSocketAddress.of(base.resolve("run").resolve("control.sock")));
            exit = said.converse(channel, words);
            end.cancel(false);
        } catch (IOException e) {
            exit = NOT_CONNECTED;
            said.err
                    .append("no answer of the node at ")
                    .append(base)
                    .append(": ")
                    .append(e);
        }
        return new Programs.Ended(exit, said.out.toString(), said.err.toString());
    }

    private static void close(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            throw new BedException("cannot end a command whose time is over: " + e.getMessage(), e);
        }
    }

    private int converse(SocketChannel channel, List<String> words) throws IOException {
        DataInputStream in = new DataInputStream(Channels.newInputStream(channel));
        DataOutputStream to = new DataOutputStream(Channels.newOutputStream(channel));
        send(to, Kind.CALL, call(words));
        while (true) {
            Kind kind = Kind.values()[in.readUnsignedByte()];
            byte[] content = in.readNBytes(in.readInt());
            switch (kind) {
                case OUT -> out.append(new String(content, StandardCharsets.UTF_8));
                case ERR -> err.append(new String(content, StandardCharsets.UTF_8));
                case READ, WRITE -> send(to, Kind.FAILED, "no files here".getBytes(StandardCharsets.UTF_8));
                case EXIT -> {
                    return ByteBuffer.wrap(content).getInt();
                }
                case AGAIN -> err.append("(wants to be asked again)");
                case CALL, CONTENT, FAILED -> throw new IOException("the node said " + kind);
            }
        }
    }

    private static byte[] call(List<String> words) {
        List<byte[]> encoded =
                words.stream().map(w -> w.getBytes(StandardCharsets.UTF_8)).toList();
        ByteBuffer call = ByteBuffer.allocate(
                        1 + encoded.stream().mapToInt(w -> 4 + w.length).sum())
                .put(PROTOCOL);
        encoded.forEach(word -> call.putInt(word.length).put(word));
        return call.array();
    }

    private static void send(DataOutputStream to, Kind kind, byte[] content) throws IOException {
        byte[] frame = ByteBuffer.allocate(5 + content.length)
                .put((byte) kind.ordinal())
                .putInt(content.length)
                .put(content)
                .array();
        to.write(frame);
        to.flush();
    }
}
