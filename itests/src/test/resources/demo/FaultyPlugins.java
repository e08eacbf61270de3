package demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.osgi.service.component.annotations.Component;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.notify.Notifier;

/** An agent, a driver and a notifier that misbehave while the file /var/tmp/fault.CALL.FAULT exists. */
public final class FaultyPlugins {
    private FaultyPlugins() {}

    static void enter(String call) {
        for (String fault : List.of("HANG", "ERROR", "HEAP", "EXIT", "LEAK", "HALT")) {
            Path flag = Path.of("/var/tmp/fault." + call + "." + fault);
            if (Files.exists(flag)) {
                note("entered");
                misbehave(fault, flag);
            }
        }
        note("completed." + call);
    }

    private static void note(String name) {
        try {
            Files.writeString(Path.of("/var/tmp/" + name), "x", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void misbehave(String fault, Path flag) {
        switch (fault) {
            case "HANG" -> waitWhile(flag);
            case "ERROR" -> throw new AssertionError("a bug");
            case "EXIT" -> System.exit(0);
            case "HALT" -> Runtime.getRuntime().halt(1);
            case "LEAK" -> {
                for (int i = 0; i < 80 && Thread.activeCount() < 500; i++) {
                    new Thread(() -> waitWhile(flag)).start();
                }
            }
            default -> {
                List<byte[]> all = new ArrayList<>();
                while (all.size() < Integer.MAX_VALUE) {
                    all.add(new byte[16 << 20]);
                }
            }
        }
    }

    /** Ignores interrupts, as a read from a socket does. */
    private static void waitWhile(Path flag) {
        while (Files.exists(flag)) {
            Thread.interrupted();
            LockSupport.parkNanos(1_000_000_000L);
        }
    }

    @Component(property = ResourceAgent.TYPE + "=ocf:demo:Faulty")
    public static final class Agent implements ResourceAgent {
        private volatile boolean running;

        @Override
        public ResourceAgent.Metadata metadata() {
            return new ResourceAgent.Metadata("faulty", List.of(), Map.of());
        }

        @Override
        public Result run(ResourceAgent.Request request) {
            enter(request.probe() ? "probe" : request.operation().key());
            if (request.operation() == Operation.START || request.operation() == Operation.STOP) {
                running = request.operation() == Operation.START;
            }
            return request.operation() != Operation.MONITOR || running ? Result.ok() : new Result(Status.NOT_RUNNING, "");
        }
    }

    @Component(property = FencingDriver.TYPE + "=fence_faulty")
    public static final class Driver implements FencingDriver {
        @Override
        public FencingDriver.Metadata metadata() {
            return new FencingDriver.Metadata("faulty", List.of());
        }

        @Override
        public Outcome fence(FencingDriver.Request request) {
            if (request.kind() == Kind.MONITOR) {
                enter("check");
            }
            TreeMap<String, PowerState> plugs = new TreeMap<>();
            request.plugs().forEach(plug -> plugs.put(plug, PowerState.ON));
            return new Outcome.Confirmed(plugs, List.of());
        }
    }

    @Component(property = Notifier.TYPE + "=faulty")
    public static final class Pager implements Notifier {
        @Override
        public List<ResourceAgent.Parameter> parameters() {
            return List.of();
        }

        @Override
        public Delivery deliver(Notifier.Request request) {
            enter("deliver");
            return new Delivery.Delivered();
        }
    }
}
