package org.systole.testbed.loopback;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.testbed.Programs;

/**
 * Loopback nodes that run one daemon, and a power strip whose outlets kill and restart their processes. Everything
 * is in a private temporary directory, which the script {@code demo} removes when this process exits for any reason.
 */
public final class LoopbackCluster implements AutoCloseable {
    public static final String USER = "demo";

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** A node also uses the cluster port plus 100. */
    private static final List<Integer> CLUSTER_PORT_OFFSETS = List.of(0, 100);

    private final Path directory;
    private final SortedMap<String, ManagementPorts> management = new TreeMap<>();
    private final String key = randomText();
    private final int clusterPort;
    private final int servicePort;
    private final int stripPort;
    private final Process supervisor;

    private LoopbackCluster(int nodes, String stripClassPath) throws IOException {
        FreePorts ports = new FreePorts();
        clusterPort = ports.take(13335, CLUSTER_PORT_OFFSETS);
        servicePort = ports.take(8080);
        stripPort = ports.take(16100);
        for (int node = 1; node <= nodes; node++) {
            management.put("node" + node, ManagementPorts.take(ports));
        }
        directory = Files.createTempDirectory("systole-demo-").toRealPath();
        write("demo", resource("demo.sh"), "rwx------");
        Files.createSymbolicLink(directory.resolve("java"), Path.of(System.getProperty("java.home"), "bin/java"));
        supervisor = startSupervisor(stripClassPath);
    }

    /** Returns while the nodes start. */
    public static LoopbackCluster start(int nodes, Path distribution, String stripClassPath) throws IOException {
        LoopbackCluster cluster = new LoopbackCluster(nodes, stripClassPath);
        try {
            cluster.install(distribution);
            for (String node : cluster.nodes()) {
                cluster.configure(node);
            }
            cluster.nodes().forEach(node -> cluster.control("start", node));
            return cluster;
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** The community is in an argument file, because other users of this machine can read command lines. */
    private Process startSupervisor(String stripClassPath) throws IOException {
        String community = randomText();
        write("community", community, "rw-------");
        write("strip.arguments", """
                -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData org.systole.powerstrip.PowerStrip
                --listen 127.0.0.1:%s --write-community %s --hook "%s outlet"
                """.formatted(stripPort, community, script()), "rw-------");
        return new ProcessBuilder(
                        "setsid",
                        script(),
                        "supervise",
                        directory + "/java",
                        "-cp",
                        stripClassPath,
                        "@" + directory + "/strip.arguments")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private void install(Path distribution) throws IOException {
        Files.createSymbolicLink(directory.resolve("systole"), distribution.toAbsolutePath());
        String classes = DemoDaemon.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString();
        Files.createSymbolicLink(directory.resolve("classes"), Path.of(URI.create(classes)));
        write("ocf/resource.d/demo/Daemon", resource("daemon-agent.sh"), "rwx------");

        write(
                "env",
                "export SYSTOLE_HOME=%1$s/systole SYSTOLE_BASE=%1$s/node1 PATH=\"%1$s/systole/bin:$PATH\"\n"
                        .formatted(directory),
                "rw-------");
    }

    private void configure(String node) throws IOException {
        String addresses = nodes().stream()
                .map(name -> "ucast lo 127.0.0." + outlet(name) + "\n")
                .collect(Collectors.joining());
        write(
                node + "/ha.cf",
                "udpport %s\n%snode %s\n".formatted(clusterPort, addresses, String.join(" ", nodes())),
                "rw-------");
        write(node + "/authkeys", "auth 1\n1 sha1 " + key + "\n", "rw-------");
        write(node + "/management.conf", management(node).settings(management.values()), "rw-------");
        write(node + "/agent-ocf.conf", "ocf_root = " + directory + "/ocf\nsystemctl =\n", "rw-------");
        String outlets = nodes().stream().map(name -> name + ":" + outlet(name)).collect(Collectors.joining(";"));
        String cib = resource("cib.xml")
                .replace("@SERVICE_PORT@", Integer.toString(servicePort))
                .replace("@STRIP_PORT@", Integer.toString(stripPort))
                .replace("@DIRECTORY@", directory.toString())
                .replace("@OUTLETS@", outlets);
        write(node + "/cib.xml", cib, "rw-------");
    }

    private void write(String path, String text, String mode) throws IOException {
        Path file = directory.resolve(path);
        Files.createDirectories(
                file.getParent(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString(mode));
    }

    private static String resource(String name) throws IOException {
        try (InputStream content = LoopbackCluster.class.getResourceAsStream(name)) {
            return new String(content.readAllBytes(), UTF_8);
        }
    }

    private static String randomText() {
        return UUID.randomUUID().toString().replace("-", "");
    }

    private int outlet(String node) {
        return nodes().indexOf(node) + 1;
    }

    public List<String> nodes() {
        return List.copyOf(management.keySet());
    }

    public Path directory() {
        return directory;
    }

    /** The path of the script that controls this cluster. */
    public String script() {
        return directory.resolve("demo").toString();
    }

    public ManagementPorts management(String node) {
        return management.get(node);
    }

    public String serviceUrl() {
        return "http://127.0.0.1:" + servicePort + "/";
    }

    /** Creates the administrator {@link #USER}, and returns the password. Needs quorum. */
    public String createUser() {
        String password = randomText();
        Programs.require(List.of(script(), "on", "node1", "systole", "user", "add", USER, "administrator"), password);
        return password;
    }

    /** Applies {@code cut}, {@code freeze} or {@code start} to a node. */
    public void control(String action, String node) {
        Programs.require(List.of(script(), action, node));
    }

    /** Runs a command against a node. */
    public Programs.Ended command(String node, String... arguments) {
        return Programs.run(Stream.concat(Stream.of(script(), "on", node), Stream.of(arguments))
                .toList());
    }

    /** How often the power strip has switched the node off. */
    public long fencings(String node) {
        return lines("power-strip.log").stream()
                .filter(line -> line.contains("hook off " + outlet(node) + " exit 0"))
                .count();
    }

    /** The nodes that started the daemon while another instance was running. */
    public List<String> overlaps() {
        return lines(DemoDaemon.OVERLAPS);
    }

    /** The messages of all nodes and of the power strip. */
    public String logs() {
        return Stream.concat(nodes().stream().map(node -> node + "/console.log"), Stream.of("power-strip.log"))
                .map(file -> "--- " + file + "\n" + String.join("\n", lines(file)))
                .collect(Collectors.joining("\n"));
    }

    private List<String> lines(String path) {
        try {
            Path file = directory.resolve(path);
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            supervisor.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        supervisor.onExit().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }
}
