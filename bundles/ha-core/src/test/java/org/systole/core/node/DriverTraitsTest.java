package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.service.SteppedTimer;
import org.systole.core.registry.Offers;
import org.systole.core.state.Capabilities;

class DriverTraitsTest {

    private final Offers<FencingDriver> drivers = new Offers<>("Fencing driver", FencingDriver.TYPE);
    private final FencingWorker worker = new FencingWorker(drivers);
    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicInteger news = new AtomicInteger();
    private volatile Element configuration = Element.of("configuration");
    private volatile SortedSet<String> disks = new TreeSet<>();
    private volatile Supplier<Set<Trait>> declared = () -> Set.of(Trait.UNFENCES, Trait.ON_TARGET, Trait.OFF_ONLY);
    private final DriverTraits traits =
            new DriverTraits(worker, () -> configuration, () -> disks, news::incrementAndGet);

    private final SteppedTimer timer = new SteppedTimer();
    private final NodeServices services = new NodeServices(new NodeId("n1"), timer);

    @BeforeEach
    void start() {
        services.add(traits);
        services.start(null);
        timer.advance(DriverTraits.RETRY);
    }

    @AfterEach
    void close() {
        services.close();
        worker.close();
    }

    private void deploy() {
        drivers.add(
                new FencingDriver() {
                    @Override
                    public Metadata metadata() {
                        asked.incrementAndGet();
                        return new Metadata("test", List.of(), declared.get());
                    }

                    @Override
                    public Outcome fence(Request request) {
                        return new Outcome.Failed("a test", List.of());
                    }
                },
                Map.of(FencingDriver.TYPE, "fence_scsi"));
    }

    private void configureAndDeploy() throws Xml.Malformed {
        configuration = Xml.parse(
                "test",
                "<configuration><resources><primitive id='a' class='stonith' type='fence_scsi'/>"
                        + "</resources></configuration>");
        deploy();
    }

    private void step() {
        services.stepped();
        timer.advance(DriverTraits.CHANGE_DELAY);
    }

    @Test
    void nothingIsDueWithoutAFenceDevice() {
        step();
        services.stepped();

        assertThat(timer.pending()).isZero();
    }

    /** An agent whose metadata times out on a busy machine counts as a fabric device, but only for that time. */
    @Test
    void followsMetadataThatChanges() throws Xml.Malformed {
        declared = () -> Set.of(Trait.OFF_ONLY);
        configureAndDeploy();
        step();
        assertThat(traits.words()).containsExactly(Capabilities.word(Trait.OFF_ONLY, "fence_scsi"));

        declared = Set::of;
        timer.advance(DriverTraits.REFRESH);

        assertThat(traits.words()).isEmpty();
        assertThat(news).hasValue(2);
    }

    @Test
    void retriesADriverThatThrows() throws Xml.Malformed {
        declared = () -> {
            throw new IllegalStateException("not ready");
        };
        configureAndDeploy();
        step();

        declared = () -> Set.of(Trait.UNFENCES);
        timer.advance(DriverTraits.REFRESH);

        assertThat(traits.words()).containsExactly(Capabilities.word(Trait.UNFENCES, "fence_scsi"));
    }

    @Test
    void saysOnWhichDisksSbdWatchesThisNodeWhereADeviceUsesIt() throws Xml.Malformed {
        disks = new TreeSet<>(Set.of("boot:45fb"));
        configuration = Xml.parse(
                "test",
                "<configuration><resources><primitive id='a' class='stonith' type='fence_sbd'/></resources></configuration>");

        step();
        assertThat(traits.words()).containsExactly(Capabilities.SBD + "boot:45fb");
        disks = new TreeSet<>();
        timer.advance(DriverTraits.SBD_INTERVAL);
        assertThat(traits.words()).isEmpty();
        assertThat(news).hasValue(2);
    }

    @Test
    void asksDriversOfConfiguredDevicesOnceAlsoThoseThatComeLater() throws Xml.Malformed {
        configuration = Xml.parse(
                "test",
                "<configuration><resources><primitive id='a' class='stonith' type='fence_scsi'/></resources></configuration>");
        step();
        assertThat(traits.words()).isEmpty();

        deploy();
        timer.advance(DriverTraits.RETRY.multipliedBy(3));

        assertThat(news).hasValue(1);
        assertThat(traits.words())
                .containsExactly(
                        Capabilities.word(Trait.OFF_ONLY, "fence_scsi"),
                        Capabilities.word(Trait.ON_TARGET, "fence_scsi"),
                        Capabilities.word(Trait.UNFENCES, "fence_scsi"));
        assertThat(asked).hasValue(1);
    }

    @Test
    void followsAConfigurationChangeWithoutThePeriodicCheck() throws Xml.Malformed {
        configureAndDeploy();

        step();

        assertThat(news).hasValue(1);
        assertThat(traits.words()).contains(Capabilities.word(Trait.UNFENCES, "fence_scsi"));
    }
}
