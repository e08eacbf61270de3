package org.systole.simulator.generate;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.simulator.cluster.Machine;
import org.systole.simulator.cluster.ObservedCluster;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.story.Step;
import org.systole.simulator.story.Story;
import org.systole.simulator.story.Timing;

/** The generator of stories for real nodes, without the nodes. */
class RealStoriesTest {
    private static final String CONFIGURATION = """
            <configuration><resources>
              <group id="server0"><primitive id="server0_daemon" class="ocf" provider="external" type="PVFS2"/></group>
              <primitive id="flag" class="ocf" provider="demo" type="Flag"/>
              <primitive id="n1" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="a">
                <nvpair id="a-ip" name="ip" value="192.168.77.144"/></instance_attributes></primitive>
            </resources></configuration>""";

    /** It is no {@link SimulatedCluster}, so an event that needs one fails. */
    private static ObservedCluster standingStill(Setup setup, Element configuration) {
        SimulatedCluster machines = new SimulatedCluster(setup, _ -> {}, Optional.empty());
        for (String id : List.of("server0_daemon", "flag")) {
            machines.machine(Setup.node(1)).services.put(id, new Machine.Service(new TreeMap<>()));
        }
        Map<String, Object> answers = Map.ofEntries(
                Map.entry("configuration", configuration),
                Map.entry("nodes", setup.members()),
                Map.entry("leader", Optional.of(Setup.node(1))),
                Map.entry("isRunning", true),
                Map.entry("isBusy", true));
        return (ObservedCluster) Proxy.newProxyInstance(
                ObservedCluster.class.getClassLoader(),
                new Class<?>[] {ObservedCluster.class},
                (_, method, arguments) -> answers.containsKey(method.getName())
                        ? answers.get(method.getName())
                        : method.invoke(machines, arguments));
    }

    @Test
    void everyStoryCanBeReplayedAndEveryFaultIsDrawn() throws Xml.Malformed {
        Element configuration = Xml.parse("test", CONFIGURATION);
        Set<String> drawn = new TreeSet<>();
        for (int seed = 1; seed <= 200; seed++) {
            StoryGenerator generator = StoryGenerator.forRealNodes(seed);
            ObservedCluster cluster = standingStill(generator.setup(), configuration);
            List<Step> steps = new ArrayList<>();
            for (Optional<Timing> next = generator.nextTiming(); next.isPresent(); next = generator.nextTiming()) {
                steps.add(new Step(next.get(), generator.nextEvent(cluster)));
            }
            Story story = new Story(generator.setup(), generator.configuration(), steps);
            assertThat(Story.parse(story.toString().lines().toList())).isEqualTo(story);
            steps.forEach(step -> drawn.add(step.words().get(0)));
        }
        assertThat(drawn)
                .contains(("power-cut reset kill shut-down pause isolate set-clock repair crash remove-program hang"
                                + " no-threads thread-death restore disk-hang disk-stall full-disk large-changes"
                                + " packet-loss large-packet-loss degraded-network link one-way-link flapping-link"
                                + " bridge ring escape-sequence missing-agent update-plug-in systole cibadmin")
                        .split(" "));
    }
}
