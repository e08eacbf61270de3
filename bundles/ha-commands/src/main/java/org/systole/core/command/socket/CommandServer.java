package org.systole.core.command.socket;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import jdk.net.UnixDomainPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.process.CommandRunner;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.CallerEnvironment;
import org.systole.core.command.session.Masking;
import org.systole.core.request.Caller;
import org.systole.support.DaemonThreads;

/**
 * Serves commands on the node's unix socket, {@code BASE/run/control.sock}: to the node's own user, root, and to the
 * members of one group, if there is such a group. One command per connection, each on a worker thread; a connection
 * that takes too long is closed, and with all workers busy a caller is told so at once.
 */
public final class CommandServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(CommandServer.class);
    private static final List<ExitCode> REFUSALS = List.of(
            ExitCode.USAGE,
            ExitCode.UNIMPLEMENTED,
            ExitCode.NOT_ALLOWED,
            ExitCode.DATA,
            ExitCode.CONFIGURATION,
            ExitCode.UNSAFE,
            ExitCode.MULTIPLE);

    /** The longest path of a unix socket on Linux, in bytes, without the closing zero. */
    private static final int LONGEST_PATH = 107;

    /** Callers beyond the workers that are told to come back later; more are dropped. */
    private static final int WAITING_FOR_REFUSAL = 64;

    private static final long CLOSE_GRACE_SECONDS = 2;

    private final SocketPlace place;
    private final Path socket;
    private final Callers callers = new Callers(System.getProperty("user.name"), CommandRunner.local());
    private final Commands commands;
    private final Limits limits;
    private final ThreadPoolExecutor workers;
    private final ThreadPoolExecutor refusals;
    private final ScheduledThreadPoolExecutor watchdog;
    private ServerSocketChannel server;

    /**
     * What one caller may take up.
     *
     * @param workers commands at the same time
     * @param call time for the command line to arrive
     * @param command time for the whole command
     */
    public record Limits(int workers, Duration call, Duration command) {
        /** Agents of many resources may call at the same moment, and wait for the cluster together. */
        public static final Limits USUAL = new Limits(100, Duration.ofSeconds(10), Duration.ofMinutes(15));
    }

    /** For the node's own user alone. */
    public CommandServer(Path socket, Commands commands, Limits limits) {
        this(socket, "", commands, limits);
    }

    /** @param group whose members may connect; without such a group nobody else can */
    public CommandServer(Path socket, String group, Commands commands, Limits limits) {
        this(socket, group, commands, limits, DaemonThreads.numberedFactory("systole-command-"));
    }

    CommandServer(Path socket, String group, Commands commands, Limits limits, ThreadFactory workerThreads) {
        this.socket = socket.toAbsolutePath();
        this.place = new SocketPlace(this.socket, group);
        this.commands = commands;
        this.limits = limits;
        this.workers = new ThreadPoolExecutor(
                0, limits.workers(), 10, TimeUnit.SECONDS, new SynchronousQueue<>(), workerThreads);
        this.refusals = new ThreadPoolExecutor(
                0,
                1,
                10,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING_FOR_REFUSAL),
                DaemonThreads.numberedFactory("systole-command-busy-"));
        // A caller that comes while this closes is closed with it, so its watch is not needed any more.
        this.watchdog = new ScheduledThreadPoolExecutor(
                1, DaemonThreads.numberedFactory("systole-command-watchdog-"), new ThreadPoolExecutor.DiscardPolicy());
        this.watchdog.setRemoveOnCancelPolicy(true);
    }

    /**
     * Opens the socket and serves from now on.
     *
     * @throws IOException with a sentence when it cannot, for example because another node serves there
     */
    public void start() throws IOException {
        int length = socket.toString().getBytes(StandardCharsets.UTF_8).length;
        if (length > LONGEST_PATH) {
            throw new IOException("The path of the command socket, " + socket + ", has " + length
                    + " bytes; Linux allows " + LONGEST_PATH + ". Use a shorter base directory.");
        }
        prepareDirectory();
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket));
        place.open();
        Thread acceptor =
                DaemonThreads.numberedFactory("systole-command-accept-").newThread(this::accept);
        watchdog.prestartCoreThread();
        acceptor.start();
        log.debug("serving commands socket={}", socket);
    }

    private void prepareDirectory() throws IOException {
        place.prepare();
        if (Files.exists(socket)) {
            if (answers()) {
                throw new IOException("Another node is already listening on " + socket
                        + "; stop it, or use a different base directory for this node.");
            }
            Files.delete(socket);
        }
    }

    private boolean answers() {
        try (SocketChannel probe = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return probe.isConnected();
        } catch (IOException e) {
            log.debug("found a stale socket from a previous run socket={} reason={}", socket, e.getMessage());
            return false;
        }
    }

    private void accept() {
        while (server.isOpen()) {
            try {
                take(server.accept());
            } catch (AsynchronousCloseException e) {
                log.debug("no longer accepting commands socket={}", socket);
                return;
            } catch (IOException e) {
                log.warn("SY-1702 cannot accept a command connection socket={} reason={}", socket, e.getMessage());
            }
        }
    }

    private void take(SocketChannel client) throws IOException {
        try {
            workers.execute(() -> serve(client));
        } catch (RejectedExecutionException e) {
            refuse(client);
        } catch (OutOfMemoryError noThread) {
            drop(client, noThread);
        }
    }

    /** Another thread says no, for a caller that is slow to ask must not hold up the others. */
    private void refuse(SocketChannel client) throws IOException {
        try {
            refusals.execute(() -> sayBusy(client));
        } catch (RejectedExecutionException e) {
            log.warn("SY-1703 too many waiting clients; a connection was dropped socket={}", socket);
            client.close();
        } catch (OutOfMemoryError noThread) {
            drop(client, noThread);
        }
    }

    private static void drop(SocketChannel client, OutOfMemoryError noThread) throws IOException {
        client.close();
        throw new IOException(noThread.getMessage(), noThread);
    }

    private void sayBusy(SocketChannel client) {
        ScheduledFuture<?> tooSlow = closeAfter(client, Duration.ofSeconds(1));
        try (client) {
            Conversation conversation = new Conversation(client);
            conversation.receive();
            conversation.send(Frame.of(
                    Frame.Kind.ERR,
                    "This node is already running " + limits.workers() + " commands; try again in a moment.\n"));
            conversation.send(Frame.exit(ExitCode.UNAVAILABLE.number()));
        } catch (IOException e) {
            log.debug("a client disconnected before the busy response socket={} reason={}", socket, e.getMessage());
        } finally {
            tooSlow.cancel(false);
        }
    }

    private void serve(SocketChannel client) {
        ScheduledFuture<?> tooSlow = closeAfter(client, limits.call());
        try (client) {
            Conversation conversation = new Conversation(client);
            UnixDomainPrincipal peer = client.getOption(ExtendedSocketOptions.SO_PEERCRED);
            Frame call = conversation.receive();
            if (call.kind() != Frame.Kind.CALL) {
                throw new Frame.Broken("the first frame must be " + Frame.Kind.CALL + ", not " + call.kind());
            }
            List<String> words = call.words();
            tooSlow.cancel(false);
            tooSlow = closeAfter(client, limits.command());
            conversation.send(Frame.exit(run(words, conversation, peer).number()));
        } catch (Frame.Broken e) {
            log.warn("SY-1704 received an invalid command request socket={} reason={}", socket, e.getMessage());
        } catch (IOException | UncheckedIOException e) {
            log.debug("a client disconnected before its command finished socket={} reason={}", socket, e.getMessage());
        } finally {
            tooSlow.cancel(false);
        }
    }

    private ExitCode run(List<String> words, Conversation conversation, UnixDomainPrincipal peer) throws IOException {
        Caller caller;
        try {
            caller = callers.of(peer);
        } catch (IOException e) {
            log.warn(
                    "SY-1705 a command was refused user={} reason={}",
                    peer.user().getName(),
                    e.getMessage());
            conversation.send(Frame.of(Frame.Kind.ERR, "Nothing was done: " + e.getMessage() + ".\n"));
            return ExitCode.NOT_ALLOWED;
        }
        RemoteTerminal terminal = new RemoteTerminal(conversation, caller);
        ExitCode code = commands.run(words, terminal);
        if (REFUSALS.contains(code) && !words.isEmpty()) {
            // Agents usually discard the standard error.
            CallerEnvironment.resource(terminal)
                    .ifPresent(resource -> log.warn(
                            "SY-2045 A call by the agent of {} was refused with exit code {}: {}",
                            printable(resource),
                            code.number(),
                            printable(Masking.line(words))));
        }
        return code;
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), 500)).replaceAll("\\p{Cntrl}", " ");
    }

    private ScheduledFuture<?> closeAfter(SocketChannel client, Duration limit) {
        return watchdog.schedule(
                () -> {
                    log.warn(
                            "SY-1706 a command timed out after {}s and was disconnected socket={}",
                            limit.toSeconds(),
                            socket);
                    client.close();
                    return null;
                },
                limit.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /** Stops serving. Running commands get a moment to finish, because one of them may have drained this node. */
    @Override
    public void close() throws IOException {
        try {
            if (server != null && server.isOpen()) {
                server.close();
                Files.deleteIfExists(socket);
            }
            workers.shutdown();
            workers.awaitTermination(CLOSE_GRACE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            watchdog.shutdownNow();
            workers.shutdownNow();
            refusals.shutdownNow();
        }
    }
}
