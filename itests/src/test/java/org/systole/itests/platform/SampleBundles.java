package org.systole.itests.platform;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds small plug-ins from fragments of Java. The bundle of a name is called {@code demo.NAME}. */
public final class SampleBundles {
    /** Never returns, even if the thread is interrupted. */
    static final String HANG = "new java.util.concurrent.Semaphore(0).acquireUninterruptibly();";

    static final String THROW =
            "if (true) throw new IllegalStateException(\"outer\", new java.io.IOException(\"no license file\"));";

    private static final String IMPORTS = """
            package demo;
            import java.util.*;
            import org.osgi.framework.*;
            import org.osgi.service.component.annotations.*;
            import org.systole.api.agent.ResourceAgent;
            import org.systole.api.fencing.FencingDriver;
            import org.systole.api.notify.Notifier;
            """;

    private static final String NOTIFIER_METHODS = """
            public List<ResourceAgent.Parameter> parameters() { return List.of(); }
            public Delivery deliver(Request request) { return new Delivery.Delivered(); }
            """;

    private final PlugInBuilder builder;

    /** Builds in the directory, against the plug-in API, the OSGi API and the libraries. */
    public SampleBundles(Path directory, Path... libraries) {
        List<Path> all = new ArrayList<>(List.of(libraries));
        all.add(Shipped.home().resolve("lib/org.apache.felix.framework.jar"));
        builder = new PlugInBuilder(directory, all);
    }

    /** A bundle of the class {@code demo.Sample}. */
    Path of(String name, String version, String source, Map<String, String> instructions) {
        return builder.build("demo." + name, version, "demo/Sample.java", IMPORTS + source, instructions);
    }

    /** The bundle {@code demo.lib}, which exports {@code demo.lib.Library.get()} with these statements. */
    public Path library(String version, String statements) {
        return builder.build(
                "demo.lib",
                version,
                "demo/lib/Library.java",
                "package demo.lib; public class Library { public static String get() { " + statements + " } }",
                Map.of("Private-Package", "", "Export-Package", "demo.lib;version=" + version));
    }

    /** A notifier of the type NAME whose {@code toString()} is its version. */
    public Path notifier(String name, String version) {
        return notifier(name, version, "", "", Map.of());
    }

    /**
     * @param attributes of the annotation {@code Component}, each followed by a comma
     * @param members of the class, which may set the field {@code text} that {@code toString()} returns
     */
    Path notifier(String name, String version, String attributes, String members, Map<String, String> instructions) {
        String source = """
                @Component(%s property = Notifier.TYPE + "=%s")
                public class Sample implements Notifier {
                    volatile String text = "%s";
                    public String toString() { return text; }
                    %s
                    %s
                }
                """;
        return of(name, version, source.formatted(attributes, name, version, NOTIFIER_METHODS, members), instructions);
    }

    /** A notifier whose constructor executes the statements. */
    Path constructor(String name, String version, String statements) {
        return notifier(name, version, "", "public Sample() throws Exception { " + statements + " }", Map.of());
    }

    /** A bundle activator that registers itself as a notifier, and then executes statements with {@code context}. */
    Path activator(String name, String version, String onStart, String onStop) {
        String source = """
                public class Sample implements BundleActivator, Notifier {
                    public void start(BundleContext context) throws Exception {
                        context.registerService(Notifier.class, this, new Hashtable<>(Map.of(Notifier.TYPE, "%s")));
                        %s
                    }
                    public void stop(BundleContext context) throws Exception { %s }
                    public String toString() { return "%s"; }
                    %s
                }
                """;
        return of(
                name,
                version,
                source.formatted(name, onStart, onStop, version, NOTIFIER_METHODS),
                Map.of("Bundle-Activator", "demo.Sample"));
    }

    /** An agent of the type NAME whose {@code toString()} is its version. */
    public Path agent(String name, String version) {
        String source = """
                @Component(property = ResourceAgent.TYPE + "=%s")
                public class Sample implements ResourceAgent {
                    public Metadata metadata() { return new Metadata("sample", List.of(), Map.of()); }
                    public Result run(Request request) { return Result.ok(); }
                    public String toString() { return "%s"; }
                }
                """;
        return of(name, version, source.formatted(name, version), Map.of());
    }

    /** A fencing driver of the type NAME whose {@code toString()} is its version. */
    public Path driver(String name, String version) {
        String source = """
                @Component(property = FencingDriver.TYPE + "=%s")
                public class Sample implements FencingDriver {
                    public Metadata metadata() { return new Metadata("sample", List.of()); }
                    public Outcome fence(Request request) { return new Outcome.Failed("sample", List.of()); }
                    public String toString() { return "%s"; }
                }
                """;
        return of(name, version, source.formatted(name, version), Map.of());
    }

    /** A fencing driver of the type NAME that passes its device checks, but hangs before it switches a node off. */
    public Path hangingDriver(String name) {
        String source = """
                @Component(property = FencingDriver.TYPE + "=%s")
                public class Sample implements FencingDriver {
                    public Metadata metadata() { return new Metadata("sample", List.of()); }
                    public java.time.Duration timeLimit(Request request) {
                        if (request.kind() == Kind.OFF) { %s }
                        return request.timeout();
                    }
                    public Outcome fence(Request request) {
                        var states = new TreeMap<String, PowerState>();
                        request.plugs().forEach(plug -> states.put(plug, PowerState.ON));
                        return new Outcome.Confirmed(states, List.of());
                    }
                }
                """;
        return of(name, "1.0.0", source.formatted(name, HANG), Map.of());
    }

    /**
     * The agent {@code ocf:demo:Counter}. Its resource is a server on the loopback device, inside the node's process,
     * that sends each client the number of monitor operations so far.
     */
    Path counterAgent(int port) {
        String source = """
                @Component(property = ResourceAgent.TYPE + "=ocf:demo:Counter")
                public class Sample implements ResourceAgent {
                    private volatile java.net.ServerSocket server;
                    private volatile int monitors;

                    public Metadata metadata() {
                        var limit = java.time.Duration.ofSeconds(20);
                        return new Metadata("counter", List.of(),
                                Map.of(Operation.START, limit, Operation.STOP, limit, Operation.MONITOR, limit));
                    }

                    public Result run(Request request) {
                        try {
                            if (request.operation() == Operation.START) {
                                var socket = new java.net.ServerSocket(%d, 50, java.net.InetAddress.getLoopbackAddress());
                                server = socket;
                                new Thread(() -> serve(socket)).start();
                            } else if (request.operation() == Operation.STOP) {
                                close();
                            } else if (request.operation() == Operation.MONITOR) {
                                monitors++;
                                return server == null ? Result.notRunning("closed") : Result.ok();
                            }
                            return Result.ok();
                        } catch (java.io.IOException e) {
                            return Result.failed(e.toString());
                        }
                    }

                    private void serve(java.net.ServerSocket socket) {
                        while (!socket.isClosed()) {
                            try (var client = socket.accept()) {
                                new java.io.DataOutputStream(client.getOutputStream()).writeInt(monitors);
                            } catch (java.io.IOException e) {
                                continue;
                            }
                        }
                    }

                    @Deactivate
                    void close() throws java.io.IOException {
                        if (server != null) server.close();
                        server = null;
                    }
                }
                """;
        return of("counter", "1.0.0", source.formatted(port), Map.of());
    }
}
