package org.systole.simulator.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.simulator.generate.StoryGenerator;

class StoryTest {
    private static final List<String> EVENTS = List.of(
            "wait 30",
            "power-cut node1 node10",
            "pause node1 2500",
            "set-clock node1 -3600",
            "join node10 witness",
            "join node10 node1",
            "copy node1 same",
            "fail node1 r0 start 2",
            "repair-devices",
            "root@node1$ systole resource update r0 'description=a: b'",
            "alice@node1$ systole batch <<< resource stop r0 ;; resource start r0");
    private static final List<String> INSERTIONS =
            List.of("", " ", "#", ":", ": ", "'", "$", "@", "-", "x", "9", "99999999999999999999", "node9", "\t");

    private static <T> T pick(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static Timing timing(Random random) {
        Timing.Trigger trigger = pick(random, List.of(Timing.Trigger.values()));
        return trigger == Timing.Trigger.IDLE
                ? Timing.IDLE
                : new Timing(trigger, 1 + random.nextInt(3), random.nextInt(3) * 50L);
    }

    private static Story draw(long seed) {
        Random random = new Random(seed);
        StoryGenerator generator = new StoryGenerator(seed);
        List<Step> steps = Stream.generate(() -> new Step(timing(random), pick(random, EVENTS)))
                .limit(20)
                .toList();
        return new Story(generator.setup(), generator.configuration(), steps);
    }

    private static List<String> lines(Story story) {
        return story.toString().lines().toList();
    }

    @Test
    void aPrintedStoryIsParsedAsItWas() {
        for (long seed = 1; seed <= 100; seed++) {
            Story story = draw(seed);

            assertThat(Story.parse(lines(story))).isEqualTo(story);
        }
    }

    @Test
    void aMutatedLineIsParsedOrRefusedWithALineNumber() {
        int refused = 0;
        for (long seed = 1; seed <= 1000; seed++) {
            Random random = new Random(seed);
            List<String> lines = new ArrayList<>(lines(draw(seed)));
            int index = random.nextInt(lines.size());
            String before = lines.get(index);
            int from = random.nextInt(before.length());
            lines.set(
                    index,
                    new StringBuilder(before)
                            .replace(from, from + random.nextInt(6), pick(random, INSERTIONS))
                            .toString());
            try {
                Story story = Story.parse(lines);
                assertThat(Story.parse(lines(story))).as("seed %d", seed).isEqualTo(story);
            } catch (IllegalArgumentException e) {
                // Without its machines, a later step is the one that is wrong.
                String number = before.matches("setup (voters|spares) .*") ? "\\d+" : String.valueOf(index + 1);
                assertThat(e).as("seed %d: %s", seed, lines.get(index)).hasMessageMatching("line " + number + ": .+");
                refused++;
            }
        }
        assertThat(refused).isBetween(100, 900);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
                    setup voter 3; there is no setting 'voter'
                    idle +30ms: wait 1; takes no number and no delay
                    idle: fail node1 web halfstop 1; 'halfstop' is not valid
                    setup voters many; voters must be a number from 1 to 5
                    setup voters 0; voters must be a number from 1 to 5
                    setup workers 5; workers must be a number from 0 to 4
                    setup agent-ms 0; agent-ms must be a number
                    setup watchdog-s 10s; watchdog-s must be a number
                    seed one; expected 'seed NUMBER'
                    soon: wait 1; 'soon' is not a timing
                    idle: explode node1; 'explode' is neither a command
                    idle: pause node1; expected 'pause NODE MILLISECONDS'
                    idle: pause node1 long; 'long' is not valid for MILLISECONDS
                    idle: wait -1; '-1' is not valid for SECONDS
                    idle: crash node1 r0 99999999999; is not valid for TIMES
                    idle: power-cut node1 node4; the setup has [node1, node2, node3]
                    idle: join node1 guest; 'guest' is not valid
                    idle: break-device power melted; 'melted' is not valid
                    idle: root@node4$ systole status; there is no node4
                    idle: root@node1$  <<< status; the command is missing
                    """)
    void whatARunCannotPlayIsRefused(String line, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Story.parse(List.of("# a comment", line)))
                .withMessageStartingWith("line 2: ")
                .withMessageContaining(reason);
    }

    @Test
    void aSettingMayFollowTheStepThatNeedsIt() {
        Story story = Story.parse(List.of("idle: kill node6", "setup workers 1"));

        assertThat(story.isPlayable()).isTrue();
        assertThat(new Story(story.setup().without("workers"), List.of(), story.steps()).isPlayable())
                .isFalse();
    }
}
