package org.systole.core.command.socket;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalLong;
import org.systole.core.command.session.Terminal;
import org.systole.core.request.Caller;

/** The terminal of a client at the other end of the socket: its files are read and written by itself. */
final class RemoteTerminal implements Terminal {
    private static final int CHUNK = 256 << 10;

    private final Conversation conversation;
    private final Caller caller;

    RemoteTerminal(Conversation conversation, Caller caller) {
        this.conversation = conversation;
        this.caller = caller;
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public String way() {
        return "socket";
    }

    @Override
    public void out(String text) {
        print(Frame.Kind.OUT, text);
    }

    @Override
    public void err(String text) {
        print(Frame.Kind.ERR, text);
    }

    private void print(Frame.Kind kind, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        for (int from = 0; from < bytes.length; from += CHUNK) {
            say(new Frame(kind, Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + CHUNK))));
        }
    }

    /** A client that went away ends its command; {@link CommandServer} takes it from there. */
    private void say(Frame frame) {
        try {
            conversation.send(frame);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public byte[] read(String path) throws IOException {
        conversation.send(Frame.of(Frame.Kind.READ, path));
        return answer();
    }

    @Override
    public byte[] read(String path, Duration limit) throws IOException {
        conversation.send(Frame.of(Frame.Kind.READ, path));
        if (!conversation.awaitInput(limit)) {
            conversation.close();
            throw new IOException("The caller did not respond within " + limit.toSeconds() + " s.");
        }
        return answer();
    }

    @Override
    public Input open(String path) throws IOException {
        String size = new String(read(OPEN + path), StandardCharsets.US_ASCII);
        return new Input(
                new Parts(), size.matches("\\d{1,18}") ? OptionalLong.of(Long.parseLong(size)) : OptionalLong.empty());
    }

    /** Asks for the next part of the open file when the last one is used up. */
    private final class Parts extends InputStream {
        private ByteArrayInputStream part = new ByteArrayInputStream(new byte[0]);
        private boolean ended;

        private InputStream part() throws IOException {
            if (part.available() == 0 && !ended) {
                part = new ByteArrayInputStream(RemoteTerminal.this.read(MORE));
                ended = part.available() == 0;
            }
            return part;
        }

        @Override
        public int read() throws IOException {
            return part().read();
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            return length == 0 ? 0 : part().read(to, offset, length);
        }
    }

    /** A client sends nothing unless it is asked, so any input is the end of the stream. */
    @Override
    public boolean isConnected() {
        try {
            return !conversation.awaitInput(Duration.ZERO);
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void write(String path, byte[] content) throws IOException {
        conversation.send(Frame.write(path, content));
        answer();
    }

    private byte[] answer() throws IOException {
        Frame frame = conversation.receive();
        return switch (frame.kind()) {
            case CONTENT -> frame.content();
            case FAILED -> throw new IOException(frame.text());
            case CALL, OUT, ERR, READ, WRITE, AGAIN, EXIT ->
                throw new Frame.Broken("the client sent " + frame.kind() + " in response to a file request");
        };
    }

    @Override
    public void again(long millis) {
        say(Frame.again(millis));
    }
}
