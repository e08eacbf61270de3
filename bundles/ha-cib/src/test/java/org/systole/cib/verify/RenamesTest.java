package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;

class RenamesTest {
    private static Element primitive(String id, String type, String host, String password) {
        return Element.of("primitive", "id", id, "class", "ocf", "provider", "x", "type", type)
                .and(Element.of("instance_attributes", "id", id + "-set")
                        .and(Element.of("nvpair", "id", id + "-host", "name", "host", "value", host))
                        .and(Element.of("nvpair", "id", id + "-password", "name", "password", "value", password)));
    }

    private static Element primitive(String id, String host) {
        return primitive(id, "Y", host, "lrm://");
    }

    private static Element configuration(Element... resources) {
        return Element.of("configuration").and(Element.of("resources").withChildren(List.of(resources)));
    }

    @Test
    void pairsObjectsByAgentAndParameters() {
        assertThat(Renames.between(
                        configuration(primitive("a", "one"), primitive("b", "two"), primitive("kept", "one")),
                        configuration(primitive("x", "two"), primitive("y", "one"), primitive("kept", "one"))))
                .isEqualTo(Map.of("a", "y", "b", "x"));
    }

    @Test
    void findsARenameAtEveryPositionAmongUnchangedObjects() {
        Element one = primitive("kept1", "one");
        Element two = primitive("kept2", "one");
        Element old = primitive("a", "one");
        Element next = primitive("x", "one");
        for (Element before :
                List.of(configuration(old, one, two), configuration(one, old, two), configuration(one, two, old))) {
            for (Element after : List.of(
                    configuration(next, one, two), configuration(one, next, two), configuration(two, one, next))) {
                assertThat(Renames.between(before, after)).isEqualTo(Map.of("a", "x"));
            }
            assertThat(Renames.between(before, configuration(one, two))).isEmpty();
            assertThat(Renames.between(before, before)).isEmpty();
        }
    }

    @Test
    void anotherServerOrAgentAndAnAmbiguityAreNoRename() {
        Element before = configuration(primitive("a", "one"));
        assertThat(Renames.between(before, configuration(primitive("x", "two"))))
                .isEmpty();
        assertThat(Renames.between(before, configuration(primitive("x", "Z", "one", "lrm://"))))
                .isEmpty();
        assertThat(Renames.between(before, configuration(primitive("a", "one"), primitive("x", "one"))))
                .isEmpty();
        Element twins = configuration(primitive("x", "one"), primitive("y", "one"));
        assertThat(Renames.between(before, twins)).isEmpty();
        assertThat(Renames.between(twins, before)).isEmpty();
    }

    @Test
    void aMaskedValueFollowsTheRename() {
        Element stored = configuration(primitive("a", "Y", "one", "s3cret"));
        assertThat(Secrets.restored(stored, configuration(primitive("x", "Y", "one", "***"))))
                .isEqualTo(configuration(primitive("x", "Y", "one", "s3cret")));
        Element elsewhere = configuration(primitive("x", "Y", "two", "***"));
        assertThat(Secrets.restored(stored, elsewhere)).isEqualTo(elsewhere);
    }

    @Test
    void anObjectCanTakeTheNameOfAnotherThatIsRenamed() {
        Element before = configuration(primitive("a", "one"), primitive("b", "two"));
        assertThat(Renames.between(before, configuration(primitive("b", "one"), primitive("a", "two"))))
                .isEqualTo(Map.of("a", "b", "b", "a"));
        assertThat(Renames.between(before, configuration(primitive("b", "one"), primitive("c", "two"))))
                .isEqualTo(Map.of("a", "b", "b", "c"));
        assertThat(Renames.between(before, configuration(primitive("a", "two"), primitive("b", "three"))))
                .isEmpty();
    }
}
