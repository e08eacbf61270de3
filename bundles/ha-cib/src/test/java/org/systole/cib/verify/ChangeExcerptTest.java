package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.RandomConfigurations;
import org.systole.cib.Samples;

class ChangeExcerptTest {
    private static final int SEEDS = Integer.getInteger("excerpt.seeds", 25);
    private static final int CHANGES = 20;

    private static List<Finding> addedInWhole(Element before, Element after) {
        List<Finding> old = Verifier.verify(before);
        return Verifier.verify(after).stream()
                .filter(f ->
                        f.severity() != Finding.Severity.INFO && old.stream().noneMatch(f::sameAs))
                .toList();
    }

    private static List<String> withoutRemedies(List<Finding> findings) {
        return findings.stream().map(f -> f.code() + " " + f.sentence()).toList();
    }

    @Test
    void aChangeAddsTheSameFindingsAsInTheWholeConfiguration() {
        Set<String> codes = new TreeSet<>();
        int smaller = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            RandomConfigurations random = new RandomConfigurations(seed);
            Element before = random.first();
            for (int change = 0; change < CHANGES; change++) {
                Element after = random.next(before);
                List<Finding> expected = addedInWhole(before, after);
                assertThat(Verifier.addedBy(before, after))
                        .as("seed %d, change %d", seed, change)
                        .isEqualTo(expected);
                Optional<ChangeExcerpt> excerpt = ChangeExcerpt.of(before, after);
                if (excerpt.isPresent() && !excerpt.get().after().equals(after)) {
                    smaller++;
                    assertThat(withoutRemedies(Verifier.addedIn(excerpt.get(), new ChangeExcerpt(before, after))))
                            .as("seed %d, change %d", seed, change)
                            .isEqualTo(withoutRemedies(expected));
                    expected.forEach(finding -> codes.add(finding.code()));
                }
                before = after;
            }
        }
        assertThat(smaller).isGreaterThan(SEEDS * CHANGES / 4);
        assertThat(codes).contains("duplicate-id", "dangling-reference", "duplicate-address", "duplicate-device");
    }

    @Test
    void storedErrorsAreFoundAsInTheWholeConfiguration() {
        int found = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            RandomConfigurations random = new RandomConfigurations(seed);
            Element cib = random.first();
            for (int change = 0; change < CHANGES; change++) {
                cib = random.next(cib);
                Element configuration = cib.childOrEmpty("configuration");
                assertThat(Verifier.settingErrors(configuration))
                        .as("seed %d, change %d", seed, change)
                        .isEqualTo(Verifier.errors(configuration, List.of(new SettingRule(), new AliasRule())));
                assertThat(Verifier.expressionErrors(configuration))
                        .as("seed %d, change %d", seed, change)
                        .isEqualTo(Verifier.errors(configuration, List.of(new ExpressionRule())));
                found += Verifier.settingErrors(configuration).size();
            }
        }
        assertThat(found).isPositive();
    }

    private static Element withResources(int nodes, int count) {
        return Samples.cib(
                "",
                IntStream.range(0, nodes)
                        .mapToObj(n -> "<node id='%d' uname='n%d'/>".formatted(n, n))
                        .collect(Collectors.joining()),
                IntStream.range(0, count)
                        .mapToObj(
                                n -> "<primitive id='r%d' class='ocf' provider='heartbeat' type='Dummy'/>".formatted(n))
                        .collect(Collectors.joining()),
                "",
                "");
    }

    @Test
    void unrelatedResourcesAreLeftOut() {
        Element excerpt = ChangeExcerpt.of(withResources(3, 200), withResources(3, 201))
                .orElseThrow()
                .after();

        assertThat(excerpt.childOrEmpty("configuration")
                        .childOrEmpty("resources")
                        .children())
                .extracting(Element::id)
                .containsExactly("r0", "r200");
    }

    @Test
    void probesAreCountedInTheWholeConfiguration() {
        assertThat(Verifier.addedBy(withResources(100, 200), withResources(100, 201)))
                .extracting(Finding::code)
                .contains("too-many-probes");
    }
}
