package org.systole.support;

import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Creates every XML parser of the product, with limits that depend neither on the version of Java nor on its settings.
 * Nodes must all accept the same Raft log entries, and each must read the snapshots that it wrote.
 *
 * <p>Document types are not processed, so no entity can be defined and a document cannot grow while it is read. The
 * limits on entities would only count escaped characters such as quotation marks. Callers limit the size of the input.
 */
public final class XmlParsers {
    private static final int UNLIMITED = 0;

    private static final Map<String, Integer> LIMITS = Map.of(
            "jdk.xml.entityExpansionLimit", UNLIMITED,
            "jdk.xml.entityReplacementLimit", UNLIMITED,
            "jdk.xml.maxGeneralEntitySizeLimit", UNLIMITED,
            "jdk.xml.maxParameterEntitySizeLimit", UNLIMITED,
            "jdk.xml.totalEntitySizeLimit", UNLIMITED,
            "jdk.xml.maxOccurLimit", UNLIMITED,
            "jdk.xml.maxElementDepth", UNLIMITED,
            "jdk.xml.elementAttributeLimit", UNLIMITED,
            "jdk.xml.maxXMLNameLimit", UNLIMITED);

    /** The parser needs quadratic time for the attributes of one element. */
    private static final Map<String, Integer> INPUT_LIMITS =
            Map.of("jdk.xml.elementAttributeLimit", 10_000, "jdk.xml.maxXMLNameLimit", 1000);

    private static final int METADATA_DEPTH = 256;
    private static final int DECLARATION_BYTES = 4096;

    private XmlParsers() {}

    /** For a document that a node wrote: no limit at all. */
    public static XMLStreamReader forStored(String text) throws XMLStreamException {
        return factory().createXMLStreamReader(new StringReader(text));
    }

    /** For a user's document. The caller limits the depth. */
    public static XMLStreamReader forInput(String text) throws XMLStreamException {
        return inputFactory().createXMLStreamReader(new StringReader(text));
    }

    /** The encoding that the parser finds in the first bytes of a document: UTF-8, unless they state another. */
    public static Charset encoding(byte[] document) throws XMLStreamException {
        byte[] start = Arrays.copyOf(document, Math.min(document.length, DECLARATION_BYTES));
        // The parser reads ahead, and would fail on a comment. After a byte order mark, a declaration is ASCII.
        for (int i = 4; i < start.length; i++) {
            start[i] = start[i] < 0 ? (byte) '?' : start[i];
        }
        return Charset.forName(inputFactory()
                .createXMLStreamReader(new ByteArrayInputStream(start))
                .getEncoding());
    }

    /** For the metadata that an agent prints. */
    static XMLStreamReader forMetadata(String text) throws XMLStreamException {
        XMLInputFactory factory = inputFactory();
        factory.setProperty("jdk.xml.maxElementDepth", METADATA_DEPTH);
        return factory.createXMLStreamReader(new StringReader(text));
    }

    private static XMLInputFactory inputFactory() {
        XMLInputFactory factory = factory();
        INPUT_LIMITS.forEach(factory::setProperty);
        return factory;
    }

    private static XMLInputFactory factory() {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        LIMITS.forEach(factory::setProperty);
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        return factory;
    }
}
