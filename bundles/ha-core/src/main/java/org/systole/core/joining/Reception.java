package org.systole.core.joining;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.Invitations;
import org.systole.support.DaemonThreads;

/**
 * Waits on a member for the machine that was invited: looks first whether it fits, has the cluster take it, and hands
 * it the files of a node. Lets one machine in, or none when the time is over.
 */
public final class Reception implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Reception.class);
    /** Who guesses gets no second dozen. */
    private static final int MOST_WRONG = 12;

    private static final long CLOCKS_DIFFER_SECONDS = 5;
    private static final int REACHED_MILLIS = 3000;

    private final Household household;
    private final ServerSocket door;
    private final Token token;
    private final long end;
    private final Thread thread = DaemonThreads.create(this::run, "systole-reception");

    /** What the cluster says and does. */
    public interface Household {
        /** Why a machine of this name, which knows the log up to this level, cannot come; empty if it can. */
        Optional<String> objection(NodeId name, int level);

        /** The lines of {@code ha.cf} for all nodes and this one, which is reached there. */
        List<String> haCf(NodeId name, List<String> addresses) throws IOException;

        /** The lines of {@code authkeys}. */
        List<String> authKeys() throws IOException;

        /** The lines of {@code authkeys} with the workers' key. */
        List<String> workerKey() throws Invitations.Refused;

        /** TCP ports at which the others have to reach it. */
        List<Integer> ports();

        /** Has the cluster take it; empty when that is done, else why not. */
        Optional<String> add(NodeId name, List<String> addresses, boolean witness);

        /** The same for a worker. */
        Optional<String> addWorker(NodeId name);

        /** The lines of a worker's {@code ha.cf}. */
        List<String> workerHaCf() throws IOException;
    }

    private Reception(Household household, ServerSocket door, Token token, Duration open) {
        this.household = household;
        this.door = door;
        this.token = token;
        this.end = System.nanoTime() + open.toNanos();
    }

    /**
     * Opens the door.
     *
     * @throws IOException if the port is taken
     */
    public static Reception open(Household household, String address, int port, Duration open) throws IOException {
        ServerSocket door = new ServerSocket();
        try {
            door.setReuseAddress(true);
            door.bind(new InetSocketAddress(address, port));
        } catch (IOException e) {
            door.close();
            throw new IOException("port " + port + " of " + address + " cannot be opened: " + e.getMessage(), e);
        }
        Reception reception = new Reception(household, door, Token.at(address, door.getLocalPort()), open);
        reception.thread.start();
        return reception;
    }

    public Token token() {
        return token;
    }

    private void run() {
        int wrong = 0;
        try (door) {
            while (wrong < MOST_WRONG && remaining() > 0) {
                door.setSoTimeout((int) Math.min(Integer.MAX_VALUE, remaining()));
                try (Socket socket = door.accept();
                        SealedTalk talk = new SealedTalk(socket, token, false)) {
                    if (receive(talk)) {
                        return;
                    }
                } catch (SocketException e) {
                    if (door.isClosed()) {
                        return;
                    }
                    log.info("A joining machine disconnected: {}", e.getMessage());
                } catch (IOException e) {
                    wrong += e instanceof SealedTalk.WrongSecret ? 1 : 0;
                    if (remaining() > 0) {
                        log.info("A join request was rejected: {}", e.getMessage());
                    }
                }
            }
            log.info("The invitation is closed: {} is no longer valid.", token);
        } catch (IOException e) {
            if (!door.isClosed()) {
                log.warn("SY-1120 Cannot accept join requests: {}", e.getMessage());
            }
        }
    }

    private long remaining() {
        return TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
    }

    /** Whether the machine is a node now. */
    private boolean receive(SealedTalk talk) throws IOException {
        Element hello = talk.hear();
        while (hello.name().equals("echo")) {
            talk.say(hello);
            hello = talk.hear();
        }
        String called = hello.attribute("name", "");
        Optional<String> objection = objection(hello, called);
        if (objection.isPresent()) {
            return refuse(talk, called, objection.get());
        }
        NodeId name = new NodeId(called);
        if (hello.attribute("worker").isPresent()) {
            List<String> keys;
            try {
                keys = hello.attribute("workers-key").isPresent() ? household.workerKey() : household.authKeys();
            } catch (Invitations.Refused e) {
                return refuse(
                        talk,
                        called,
                        e.getMessage() + ". To give this worker the cluster key instead, specify --cluster-key");
            }
            Optional<String> refusal = household.addWorker(name);
            return refusal.isPresent()
                    ? refuse(talk, called, refusal.get())
                    : sendFiles(talk, name, household.workerHaCf(), keys);
        }
        talk.say(lines("welcome", household.haCf(name, List.of()))
                .with(
                        "ports",
                        String.join(
                                " ",
                                household.ports().stream().map(String::valueOf).toList())));
        Element ready = talk.hear();
        List<String> addresses = List.of(ready.attribute("addresses", "").split(" "));
        Optional<String> silence = unreachable(addresses.get(0))
                .or(() -> ready.attribute("udp-port")
                        .flatMap(port -> UdpCheck.problem(addresses.get(0), Integer.parseInt(port))));
        if (silence.isEmpty()) {
            silence = household.add(name, addresses, hello.attribute("witness").isPresent());
        }
        if (silence.isPresent()) {
            return refuse(talk, called, silence.get());
        }
        return sendFiles(talk, name, household.haCf(name, addresses), household.authKeys());
    }

    private boolean sendFiles(SealedTalk talk, NodeId name, List<String> haCf, List<String> keys) throws IOException {
        talk.say(Element.of("files").and(lines("ha.cf", haCf)).and(lines("authkeys", keys)));
        talk.hear(); // that they are written; who is cut off here can be invited once more
        log.info("{} has joined and can be started.", name);
        return true;
    }

    private static boolean refuse(SealedTalk talk, String name, String why) throws IOException {
        log.info("The join request of {} was rejected: {}", name, why);
        talk.say(Element.of("no", "text", why));
        return false;
    }

    static Element lines(String name, List<String> lines) {
        return Element.of(name)
                .withChildren(lines.stream()
                        .map(line -> Element.of("line", "text", line))
                        .toList());
    }

    static List<String> lines(Element from) {
        return from.children("line").map(line -> line.attribute("text", "")).toList();
    }

    private Optional<String> objection(Element hello, String name) {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
            return Optional.of("'" + name + "' is not a valid host name; specify another with --node");
        }
        long ahead = Long.parseLong(hello.attribute("time", "0")) - System.currentTimeMillis() / 1000;
        if (Math.abs(ahead) > CLOCKS_DIFFER_SECONDS) {
            return Optional.of("its clock is " + Math.abs(ahead) + " s " + (ahead > 0 ? "ahead" : "behind")
                    + "; correct it and keep it synchronized with NTP");
        }
        return household.objection(new NodeId(name), Integer.parseInt(hello.attribute("level", "0")));
    }

    /** The machine listens there while it waits: a firewall would cut it off as soon as it is a node. */
    private Optional<String> unreachable(String address) {
        for (int port : household.ports()) {
            try (Socket probe = new Socket()) {
                probe.connect(new InetSocketAddress(address, port), REACHED_MILLIS);
            } catch (IOException e) {
                return Optional.of(
                        "TCP port " + port + " of " + address + " cannot be reached from here (" + e.getMessage()
                                + "); allow connections between the nodes on that port, see docs/reference/security.md");
            }
        }
        return Optional.empty();
    }

    /** Lets nobody in any more; the port is free again, unless somebody is just being let in. */
    @Override
    public void close() throws IOException {
        door.close();
        try {
            thread.join(REACHED_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
