package org.systole.core.state.outage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.core.state.LogLevel;
import org.systole.core.state.StateBuilder;

/** The parts of the clone all are srv on n1 and web on n2. Its instances on both nodes are the checks. */
class CompositeOutagesTest {
    private final OutageStory story = composite(new OutageStory());
    private final StateBuilder cluster = story.cluster;

    private static OutageStory composite(OutageStory story) {
        return story.change("resources", "", CompositeOutagesTest::withParts)
                .monitor("every", "n1", 0)
                .monitor("every", "n2", 0);
    }

    private static Element withParts(Element element) {
        String id = element.id();
        return id.matches("srv|web")
                ? element.withChildren(List.of(Element.of("meta_attributes", "id", id + "-m")
                        .and(Element.of("nvpair", "id", id + "-p", "name", "part-of", "value", "other,all"))))
                : element.mapChildren(CompositeOutagesTest::withParts);
    }

    @Test
    void aMoveOfOnePartIsAPlannedOutageOfTheWhole() {
        story.stopApp("n1").monitor("every", "n1", 1).monitor("every", "n1", 0).startApp("n3");

        assertThat(story.outages("all")).containsExactly("planned move n1>n3 stopped=100 starting=400 recovered=600");
    }

    @Test
    void overlappingOutagesOfPartsAreOne() {
        story.monitor("srv", "n1", 7).run("stop", "web", "n2", 100).run("stop", "srv", "n1", 100);
        story.run("start", "srv", "n1", 100).run("start", "web", "n2", 100);

        assertThat(story.outages("all")).singleElement().asString().matches("unplanned failure .* recovered=400");
    }

    @Test
    void itIsDownWhileNoCheckPassesAndOneFails() {
        story.monitor("every", "n1", 1);
        assertThat(story.outages("all")).isEmpty();

        story.monitor("every", "n2", 1);
        cluster.after(5000);
        story.run("stop", "every", "n1", 0).run("stop", "every", "n2", 0).run("start", "every", "n3", 0);
        cluster.after(5000);
        story.monitor("every", "n3", 0);

        assertThat(story.outages("all")).containsExactly("unplanned failure n2>n3 detected=0 recovered=10000");
    }

    @Test
    void aCheckThatCannotRunIsNoOutageAndHidesNone() {
        story.run("stop", "every", "n2", 100).monitor("every", "n1", 190).run("start", "every", "n2", 100);
        assertThat(story.outages("all")).isEmpty();

        story.monitor("every", "n2", 1);
        assertThat(story.outages("all")).singleElement().asString().endsWith("open");
    }

    @Test
    void aFailedCheckMakesNoMoveUnplanned() {
        story.monitor("every", "n1", 1).stopApp("n1");

        assertThat(story.outages("app")).singleElement().asString().startsWith("planned move");
    }

    @Test
    void aDisabledPartIsAnOutageUntilTheWholeIsDisabled() {
        story.role("ip", "Stopped", "").stopApp("n1");
        assertThat(story.outages("all")).singleElement().asString().endsWith("open");

        story.role("every", "Stopped", "");
        assertThat(story.outages("all")).singleElement().asString().endsWith("disabled=200");
    }

    @Test
    void thePreviousLevelKnowsNoParts() {
        assertThat(composite(new OutageStory(LogLevel.OLDEST_PEER))
                        .stopApp("n1")
                        .outages("all"))
                .isEmpty();
    }
}
