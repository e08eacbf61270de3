package org.systole.agent.ocf;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.osgi.service.component.ComponentContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent;
import org.systole.support.DaemonThreads;
import org.systole.support.FileWatch;

/**
 * Keeps one service per script on this machine: directories are looked at when the bundle starts, and when they
 * change. A script goes before a native agent of its name; where the settings keep the name for the native agent, the
 * script is set aside, and does not answer either when that agent is missing: what one has started is not for the
 * other.
 */
@Component(service = {})
public final class ScriptCatalogue {
    private static final Logger log = LoggerFactory.getLogger(ScriptCatalogue.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** A native agent has none, which is 0. */
    private static final int BEFORE_NATIVE = 10;

    /** Before the name of a script that is set aside; what begins so is shown by the commands, and never called. */
    private static final String SET_ASIDE = "systole:native:";

    private final Services services;
    private final Surroundings surroundings;
    private final SortedMap<String, Registered> registered = new TreeMap<>();
    private final FileWatch changes = new FileWatch("systole-scripts", this::paths, INTERVAL, this::look);
    private Settings settings = Settings.defaults();
    private boolean closed;

    /** Where services are made: the framework, or a test. */
    interface Services {
        /** @return takes the service away again; may wait for the calls in it */
        Runnable register(ResourceAgent agent, Dictionary<String, Object> properties);
    }

    private record Registered(Path file, List<String> as, Runnable remove) {}

    /** Registers them itself: a component each would cost a node a tenth of its start. */
    @Activate
    public ScriptCatalogue(ComponentContext context) {
        this(
                (agent, properties) ->
                        context.getBundleContext().registerService(ResourceAgent.class, agent, properties)::unregister,
                Surroundings.local(directory(context, "systole.home"), directory(context, "systole.base")));
        watch();
    }

    /** Looks once. */
    ScriptCatalogue(Services services, Surroundings surroundings) {
        this.services = services;
        this.surroundings = surroundings;
        look();
    }

    private static Path directory(ComponentContext context, String property) {
        return Path.of(Objects.requireNonNullElse(context.getBundleContext().getProperty(property), ""));
    }

    @Deactivate
    public synchronized void close() {
        closed = true;
        changes.close();
        registered.values().forEach(old -> old.remove().run());
        registered.clear();
    }

    void watch() {
        changes.start();
    }

    private synchronized List<Path> paths() {
        return Stream.concat(settingsFiles().stream(), new ScriptFinder(settings).directories().stream())
                .toList();
    }

    /** Makes the services equal to what is there. */
    synchronized void look() {
        if (closed) {
            return;
        }
        takeSettings();
        SortedMap<String, Script> found = new ScriptFinder(settings).find();
        List<String> gone = new ArrayList<>(registered.keySet());
        gone.removeAll(found.keySet());
        gone.forEach(type -> retire(registered.remove(type)));
        List<String> came = new ArrayList<>();
        for (Script script : found.values()) {
            List<String> as = ScriptFinder.types(script, found.keySet()).stream()
                    .map(type -> settings.nativeTypes().contains(type) ? SET_ASIDE + type : type)
                    .toList();
            Registered before = registered.get(script.type());
            if (before == null
                    || !before.file().equals(script.file())
                    || !before.as().equals(as)) {
                registered.put(script.type(), register(script, as));
                came.add(script.type());
                if (before != null) {
                    retire(before);
                }
            }
        }
        tell(came, gone);
    }

    private List<Path> settingsFiles() {
        List<Path> candidates = new ArrayList<>();
        if (surroundings.hasBase()) {
            candidates.add(surroundings.base().resolve(Settings.FILE));
        }
        candidates.add(surroundings.home().resolve("etc").resolve(Settings.FILE));
        return candidates;
    }

    private void takeSettings() {
        Settings now = Settings.read(settingsFiles());
        if (!now.problems().equals(settings.problems())) {
            now.problems().forEach(problem -> log.warn("SY-1415 {}", problem));
        }
        boolean elsewhere = !now.ocfRoot().equals(settings.ocfRoot())
                || !now.systemctl().equals(settings.systemctl())
                || !now.systemdRuntime().equals(settings.systemdRuntime());
        settings = now;
        if (elsewhere) {
            new TreeSet<>(registered.keySet()).forEach(type -> retire(registered.remove(type)));
        }
    }

    private Registered register(Script script, List<String> as) {
        Dictionary<String, Object> properties = new Hashtable<>();
        properties.put(ResourceAgent.TYPE, as.size() == 1 ? as.get(0) : as.toArray(String[]::new));
        properties.put(ResourceAgent.SOURCE, script.file().toString());
        properties.put("service.ranking", BEFORE_NATIVE);
        return new Registered(script.file(), as, services.register(agent(script), properties));
    }

    private ResourceAgent agent(Script script) {
        if (script.type().startsWith("ocf:")) {
            return new OcfAgent(script, settings.ocfRoot(), surroundings);
        }
        if (script.type().startsWith("lsb:")) {
            return new LsbAgent(
                    script, new ScriptFinder(settings).unitsCount() ? settings.systemctl() : "", surroundings);
        }
        String unit = script.file().getFileName().toString();
        return new SystemdAgent(unit, settings.systemctl(), settings.systemdRuntime(), surroundings);
    }

    /** Taking a service away waits for the calls in it, which may take minutes. */
    private static void retire(Registered old) {
        DaemonThreads.start(old.remove(), "systole-script-gone");
    }

    private void tell(List<String> came, List<String> gone) {
        if (!came.isEmpty()) {
            log.info("Added agents for {} scripts and units: {}", came.size(), shown(came));
        }
        if (!gone.isEmpty()) {
            log.info("Removed agents for {} scripts and units: {}", gone.size(), shown(gone));
        }
    }

    private static String shown(List<String> types) {
        int most = 5;
        return String.join(", ", types.subList(0, Math.min(most, types.size()))) + (types.size() > most ? ", ..." : "");
    }
}
