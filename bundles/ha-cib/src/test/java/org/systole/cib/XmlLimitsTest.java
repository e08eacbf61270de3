package org.systole.cib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The limits of the platform do not apply, because they differ between versions of Java. */
@Isolated
class XmlLimitsTest {
    private static final Map<String, String> JAVA_25 = Map.of(
            "jdk.xml.entityExpansionLimit", "2500",
            "jdk.xml.entityReplacementLimit", "100000",
            "jdk.xml.maxGeneralEntitySizeLimit", "100000",
            "jdk.xml.maxParameterEntitySizeLimit", "15000",
            "jdk.xml.totalEntitySizeLimit", "100000",
            "jdk.xml.maxElementDepth", "100",
            "jdk.xml.elementAttributeLimit", "200",
            "jdk.xml.maxXMLNameLimit", "1000");

    @BeforeEach
    void imposeLimits() {
        JAVA_25.forEach(System::setProperty);
    }

    @AfterEach
    void removeLimits() {
        JAVA_25.keySet().forEach(System::clearProperty);
    }

    private static Element withAttributes(int count) {
        Map<String, String> attributes = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            attributes.put("a" + i, "");
        }
        return Element.of("e", attributes, List.of(), Element.Location.NONE);
    }

    @Test
    void escapedCharactersAreNotCounted() throws Xml.Malformed {
        String text = Xml.compact(Element.of("e", "value", "\"&<>\n".repeat(40_000)));

        assertThat(Xml.compact(Xml.parseStored("snapshot", text)).equals(text)).isTrue();
        assertThat(Xml.compact(Xml.parse("input", text)).equals(text)).isTrue();
    }

    @Test
    void inputHasTheSameLimitsOnEveryJava() throws Xml.Malformed {
        assertThat(Xml.parse("input", Xml.compact(withAttributes(201))).attributes())
                .hasSize(201);
        assertThat(Xml.parse("input", "<a>".repeat(256) + "</a>".repeat(256))).isNotNull();
        assertThatThrownBy(() -> Xml.parse("input", "<" + "n".repeat(1001) + "/>"))
                .isInstanceOf(Xml.Malformed.class);
    }

    @Test
    void storedDocumentsMayExceedTheLimitsOfInput() throws Xml.Malformed {
        Element large = withAttributes(10_001).and(Element.of("n".repeat(1001)));

        assertThat(Xml.parseStored("snapshot", Xml.compact(large)).attributes()).hasSize(10_001);
        assertThat(Xml.parseStored("snapshot", "<a xmlns:x='urn:x' x:b='1'/>").attributes())
                .containsKey("x:b");
    }

    @Test
    void withoutLimitsEntitiesStillCannotBeDefined() {
        assertThatThrownBy(() -> Xml.parseStored("snapshot", "<!DOCTYPE a [<!ENTITY e 'x'>]><a b='&e;'/>"))
                .isInstanceOf(Xml.Malformed.class);
    }
}
