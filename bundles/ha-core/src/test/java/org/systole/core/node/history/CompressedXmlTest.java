package org.systole.core.node.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.Xml;

class CompressedXmlTest {
    @Test
    void everyVersionIsReadBackWhole() throws IOException {
        for (int size : List.of(3, 128, 1000)) {
            Random random = new Random(size);
            CompressedXml compressed = new CompressedXml();
            List<Element> resources = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                resources.add(Element.of("primitive", "id", "r" + i));
            }
            for (int change = 0; change < 30; change++) {
                int at = random.nextInt(resources.size());
                switch (change % 3) {
                    case 0 -> resources.add(at, Element.of("primitive", "id", "new" + change));
                    case 1 -> resources.set(at, resources.get(at).with("description", "<ä" + change));
                    default -> resources.remove(at);
                }
                Element configuration = Element.of("configuration")
                        .and(Element.of("nodes"))
                        .and(Element.of("resources").withChildren(resources))
                        .and(Element.of("constraints"));
                try (InputStream in =
                        new GZIPInputStream(new ByteArrayInputStream(compressed.of("header\n", configuration)))) {
                    assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                            .as("%d resources, change %d", size, change)
                            .isEqualTo("header\n" + Xml.compact(configuration));
                }
            }
        }
    }
}
