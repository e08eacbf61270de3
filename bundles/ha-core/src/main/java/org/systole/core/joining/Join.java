package org.systole.core.joining;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.text.FileText;
import org.systole.cib.Element;
import org.systole.cib.change.NodesChange;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.settings.Addresses;
import org.systole.core.settings.BadSettings;
import org.systole.core.settings.HaCf;
import org.systole.core.settings.LocalNetwork;
import org.systole.core.settings.NodeLines;
import org.systole.core.settings.SettingsFiles;
import org.systole.core.settings.WorkerKey;
import org.systole.core.state.LogLevel;
import org.systole.support.CommandLines;
import org.systole.support.InputLimit;

/** {@code systole join}: makes this machine a node of the cluster that has invited it. */
public final class Join {
    private static final int CONNECT_MILLIS = 10_000;
    /** Nodes are heard on their multicast group twice a second, unless that was set otherwise. */
    private static final int HEARD_MILLIS = 6000;

    private static final int DATAGRAM = 65_535;

    /** More than a jumbo frame holds, less than a socket takes without waiting. */
    private static final int LARGE = 10_000;

    private final LocalNetwork network;
    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;
    private final WitnessInstances instances;

    public Join(LocalNetwork network, InputStream in, PrintStream out, PrintStream err) {
        this(network, WitnessInstances.LOCAL, in, out, err);
    }

    Join(LocalNetwork network, WitnessInstances instances, InputStream in, PrintStream out, PrintStream err) {
        this.instances = instances;
        this.network = network;
        this.in = in;
        this.out = out;
        this.err = err;
    }

    /** Why nothing was done, in a sentence. */
    static final class Stop extends Exception {
        private static final long serialVersionUID = 1L;
        private final int code;

        Stop(int code, String why) {
            super(why);
            this.code = code;
        }
    }

    /** @return the exit code; see {@code systole join --help} */
    public int run(List<String> words) {
        if (words.contains("--help") || words.contains("-h")) {
            out.print(LocalSubcommands.JOIN.help());
            return 0;
        }
        try {
            JoinWords asked = JoinWords.parse(words, instances);
            if (asked.witness().isPresent()) {
                instances.requireNew(asked.witness().get());
            }
            for (String address : asked.addresses()) {
                if (network.deviceOf(address).isEmpty()) {
                    throw new Stop(JoinWords.USAGE, address + " is not an address of this machine; see: ip -br addr");
                }
            }
            Optional<String> unsupported = asked.workersKey() ? WorkerKey.unsupportedReason() : Optional.empty();
            if (unsupported.isPresent()) {
                throw new Stop(JoinWords.USAGE, unsupported.get() + ", or specify --cluster-key");
            }
            NewNode directory = new NewNode(asked.base(), asked.again());
            directory.refuseIfNode();
            Token token = token(asked.token());
            join(asked, token, directory);
            return 0;
        } catch (Stop e) {
            err.println("systole join: " + e.getMessage());
            return e.code;
        }
    }

    private Token token(String word) throws Stop {
        String text = word;
        try {
            if (word.equals("-")) {
                if (System.console() != null) {
                    err.print("Token: ");
                    err.flush();
                }
                text = FileText.lines(InputLimit.SECRET.readLine("the standard input", in)).stream()
                        .findFirst()
                        .orElse("");
            } else if (word.startsWith("@")) {
                text = FileText.lines(InputLimit.SECRET.read(Path.of(word.substring(1)))).stream()
                        .findFirst()
                        .orElse("");
            }
        } catch (IOException e) {
            throw new Stop(JoinWords.CANNOT_READ, "cannot read the token: " + e.getMessage());
        }
        return Token.parse(text)
                .orElseThrow(() -> new Stop(
                        JoinWords.USAGE,
                        "invalid token; run 'systole invite' on a cluster node and copy the whole token, such as"
                                + " 10.0.0.1:3535/2Q7..."));
    }

    private void join(JoinWords asked, Token token, NewNode directory) throws Stop {
        String name = asked.node().isPresent() ? asked.node().get() : hostName();
        try (Socket socket = connect(token, asked.addresses());
                SealedTalk talk = new SealedTalk(socket, token, true)) {
            tryLargeMessages(talk, token);
            Element hello = Element.of("hello", "name", name, "level", String.valueOf(LogLevel.NEWEST))
                    .with("time", String.valueOf(System.currentTimeMillis() / 1000));
            hello = asked.workersKey() ? hello.with("workers-key", "true") : hello;
            hello = asked.witness().isPresent() ? hello.with("witness", "true") : hello;
            talk.say(asked.worker() ? hello.with("worker", "true") : hello);
            Element welcome = answer(talk);
            if (asked.worker()) {
                writeWorkerFiles(asked, welcome, directory);
            } else {
                joinAsVoter(asked, socket, talk, welcome, directory);
            }
            talk.say(Element.of("done"));
        } catch (IOException e) {
            throw new Stop(
                    JoinWords.NO_ANSWER,
                    token.address() + " did not accept this machine: " + e.getMessage()
                            + ". A token is valid for one machine and a limited time; create a new one with 'systole invite'");
        }
        out.println(name + " has joined the cluster; " + asked.base() + " is ready.");
        if (asked.worker()) {
            out.println(
                    asked.workersKey()
                            ? "It has the workers' key, so administer the cluster on a voter."
                            : "It has the cluster key, so root on it is root on every node.");
            err.println(NodesChange.AddWorkers.COPY_NOTE);
        }
        out.println("Next: start the node: " + startCommand(asked));
    }

    private static String startCommand(JoinWords asked) {
        if (asked.witness().isPresent()) {
            return "systemctl enable --now "
                    + WitnessInstances.unit(asked.witness().get());
        }
        return (asked.base().equals(JoinWords.BASE)
                        ? "systemctl start systole"
                        : "systole node --base " + CommandLines.quote(asked.base()))
                + asked.node().map(name -> " --node " + name).orElse("");
    }

    private void writeWorkerFiles(JoinWords asked, Element files, NewNode directory) throws Stop {
        List<String> keys = Reception.lines(files.childOrEmpty("authkeys"));
        if (asked.workersKey() && keys.stream().noneMatch(line -> line.matches("\\d+ worker .*"))) {
            throw new Stop(
                    JoinWords.REFUSED,
                    "the workers' key needs version 0.3.0 on all voters; update them first, or specify --cluster-key");
        }
        directory.write(Reception.lines(files.childOrEmpty("ha.cf")), keys);
    }

    private void joinAsVoter(JoinWords asked, Socket socket, SealedTalk talk, Element welcome, NewNode directory)
            throws IOException, Stop {
        String own = Addresses.text(socket.getLocalAddress());
        Map<String, String> devices = devices(asked.devices(), Reception.lines(welcome), own);
        HaCf settings = parse(NodeLines.renamed(Reception.lines(welcome), devices));
        if (!asked.addresses().isEmpty()
                && settings.media().stream().anyMatch(HaCf.Medium.Multicast.class::isInstance)) {
            throw new Stop(JoinWords.USAGE, "--address needs ucast lines, but this cluster uses multicast; omit it");
        }
        List<String> addresses = addresses(settings, own, asked.addresses());
        if (asked.witness().isPresent()) {
            instances.requireFreePorts(settings, addresses);
        }
        hearTheCluster(settings);
        Doors doors = new Doors(own, welcome.attribute("ports", ""));
        Element files;
        try (DatagramSocket udp = settings.medium() instanceof HaCf.Medium.Unicast unicast
                ? UdpCheck.respond(addresses.get(0), unicast.port())
                : null) {
            Element ready = Element.of("ready", "addresses", String.join(" ", addresses));
            talk.say(udp == null ? ready : ready.with("udp-port", String.valueOf(udp.getLocalPort())));
            files = answer(talk);
        } finally {
            doors.close();
        }
        directory.write(
                NodeLines.renamed(Reception.lines(files.childOrEmpty("ha.cf")), devices),
                Reception.lines(files.childOrEmpty("authkeys")));
        if (asked.witness().isPresent() && asked.node().isPresent()) {
            directory.writeName(asked.node().get());
        }
    }

    /** Small ones have come through by now. Of the node's files nothing would, after the cluster has taken it. */
    private static void tryLargeMessages(SealedTalk talk, Token token) throws IOException, Stop {
        talk.say(Element.of("echo", "text", "x".repeat(LARGE)));
        try {
            talk.hear(CONNECT_MILLIS);
        } catch (SocketTimeoutException e) {
            throw new Stop(
                    JoinWords.REFUSED,
                    "small messages reach " + token.address() + " and return, but a message of " + LARGE
                            + " bytes does not. Configure the switches for the MTU of the network devices, or lower the"
                            + " MTU: ip link set DEVICE mtu N");
        }
    }

    private static Socket connect(Token token, List<String> from) throws IOException {
        Socket socket = new Socket();
        try {
            if (!from.isEmpty()) {
                socket.bind(new InetSocketAddress(from.get(0), 0));
            }
            socket.connect(new InetSocketAddress(token.address(), token.port()), CONNECT_MILLIS);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw new IOException("port " + token.port() + " cannot be reached (" + e.getMessage() + ")", e);
        }
    }

    private static Element answer(SealedTalk talk) throws IOException, Stop {
        Element answer = talk.hear();
        if (answer.name().equals("no")) {
            throw new Stop(JoinWords.REFUSED, answer.attribute("text", ""));
        }
        return answer;
    }

    private static String hostName() throws Stop {
        try {
            return SettingsFiles.hostName();
        } catch (BadSettings e) {
            throw new Stop(JoinWords.USAGE, e.getMessage());
        }
    }

    /** By which names this machine has the devices that the cluster's file names. */
    private Map<String, String> devices(Map<String, String> given, List<String> lines, String own) throws Stop {
        Map<String, String> devices = new LinkedHashMap<>(given);
        List<HaCf.Medium> media = parse(lines).media();
        for (HaCf.Medium medium : media) {
            boolean first = medium == media.get(0);
            if (first && !devices.containsKey(medium.device())) {
                network.deviceOf(own).ifPresent(device -> devices.put(medium.device(), device));
            }
            String here = devices.getOrDefault(medium.device(), medium.device());
            if (own(medium, here).isEmpty()) {
                throw new Stop(
                        JoinWords.USAGE,
                        "the cluster's nodes use network device " + medium.device()
                                + ", but this machine has no such device with an address; specify the local device with --interface "
                                + medium.device() + "=NAME, one of "
                                + String.join(", ", network.addresses().keySet()));
            }
        }
        return devices;
    }

    private static HaCf parse(List<String> lines) throws Stop {
        try {
            return HaCf.parse("the cluster's ha.cf", lines);
        } catch (BadSettings e) {
            throw new Stop(JoinWords.REFUSED, e.getMessage());
        }
    }

    private List<String> addresses(HaCf settings, String own, List<String> given) {
        List<String> all = new ArrayList<>();
        for (HaCf.Medium medium : settings.media()) {
            List<String> here = own(medium, medium.device());
            all.add(
                    here.contains(own)
                            ? own
                            : given.stream().filter(here::contains).findFirst().orElse(here.get(0)));
        }
        return all;
    }

    /** Addresses of a device here, of the kind that the medium uses. */
    private List<String> own(HaCf.Medium medium, String device) {
        String like = medium instanceof HaCf.Medium.Multicast multicast
                ? multicast.group()
                : ((HaCf.Medium.Unicast) medium).addresses().get(0);
        return network.addressesLike(like).getOrDefault(device, List.of()).stream()
                .map(address -> address.replaceFirst("%.*", ""))
                .toList();
    }

    /** A node that hears nobody would be given up as soon as it has come. */
    private void hearTheCluster(HaCf settings) throws Stop {
        if (!(settings.medium() instanceof HaCf.Medium.Multicast medium)) {
            return;
        }
        String where = medium.group() + ", UDP port " + medium.port() + ", on " + medium.device();
        try (MulticastSocket socket = new MulticastSocket(medium.port())) {
            socket.setSoTimeout(HEARD_MILLIS);
            socket.joinGroup(
                    new InetSocketAddress(InetAddress.getByName(medium.group()), medium.port()),
                    NetworkInterface.getByName(medium.device()));
            socket.receive(new DatagramPacket(new byte[DATAGRAM], DATAGRAM));
        } catch (SocketTimeoutException e) {
            throw new Stop(
                    JoinWords.REFUSED,
                    "no traffic from the cluster was received on " + where
                            + "; a local firewall or the switch is blocking multicast");
        } catch (IOException e) {
            throw new Stop(JoinWords.REFUSED, "cannot listen on " + where + ": " + e.getMessage());
        }
    }

    /** Listens where a node would, so that the others can see whether they reach it. */
    private static final class Doors {
        private final List<ServerSocket> open = new ArrayList<>();

        Doors(String address, String ports) throws Stop {
            for (String port : ports.split(" ")) {
                try {
                    ServerSocket door = new ServerSocket();
                    open.add(door);
                    door.setReuseAddress(true);
                    door.bind(new InetSocketAddress(address, Integer.parseInt(port)));
                } catch (IOException e) {
                    close();
                    throw new Stop(
                            JoinWords.REFUSED,
                            "a node needs TCP port " + port + " of " + address + ", which cannot be used here: "
                                    + e.getMessage());
                }
            }
        }

        void close() {
            for (ServerSocket door : open) {
                try {
                    door.close();
                } catch (IOException e) {
                    // it was only there to be reached
                    continue;
                }
            }
        }
    }
}
