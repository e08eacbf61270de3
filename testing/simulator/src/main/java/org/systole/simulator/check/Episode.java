package org.systole.simulator.check;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.story.Step;

/** What has happened since the cluster last settled. */
public final class Episode {
    public final List<Step> steps = new ArrayList<>();
    public final List<Observation> observations = new ArrayList<>();

    /** The versions that the configuration has had, beginning with the one at the start. */
    public final List<Configured> configurations = new ArrayList<>();

    /** Whether the cluster had quorum at the start, and nothing was left that could cause an action by itself. */
    public final boolean beganCalm;

    private final IdentityHashMap<Step, Shell.Result> results = new IdentityHashMap<>();

    Episode(Configured configured, boolean beganCalm) {
        configurations.add(configured);
        this.beganCalm = beganCalm;
    }

    public void finished(Step command, Shell.Result result) {
        results.put(command, result);
    }

    /** Empty for a fault, and for a command that is still running. */
    public Optional<Shell.Result> result(Step step) {
        return Optional.ofNullable(results.get(step));
    }

    public boolean succeeded(Step step) {
        return result(step).filter(Shell.Result::succeeded).isPresent();
    }

    /** The step that alone explains everything that has happened. */
    public Optional<Step> onlyCause() {
        return beganCalm && steps.size() == 1 ? Optional.of(steps.get(0)) : Optional.empty();
    }

    public Stream<Observation> seen(Observation.Kind... kinds) {
        List<Observation.Kind> wanted = List.of(kinds);
        return observations.stream().filter(seen -> wanted.contains(seen.kind()));
    }

    /** Whether a node has failed, left or been cut off. */
    public boolean hasNodeFault() {
        return seen(Observation.Kind.POWER_LOST, Observation.Kind.PROCESS_ENDED, Observation.Kind.UNREACHABLE)
                .findAny()
                .isPresent();
    }

    /**
     * The finding, if every version of the configuration that has the resource gives one. An operation may have been
     * decided under any of them.
     */
    Optional<String> inEveryVersion(String resource, BiFunction<Configured, Resource, Optional<String>> finding) {
        Optional<String> found = Optional.empty();
        for (Configured configured : configurations) {
            Optional<Resource> defined = configured.resource(resource);
            if (defined.isPresent()) {
                found = finding.apply(configured, defined.get());
                if (found.isEmpty()) {
                    return found;
                }
            }
        }
        return found;
    }
}
