package org.systole.cib.path;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathFactoryConfigurationException;
import org.systole.cib.Element;
import org.w3c.dom.Attr;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/**
 * Selects elements by XPath 1.0, all of it: the document is copied into a DOM, asked, and the answers are led back to
 * places. An expression that selects attributes selects the elements that carry them, as {@code cibadmin} does.
 */
public final class Selector {
    private static final String PLACE = "place";
    private static final Pattern STEP = Pattern.compile("/([A-Za-z_][\\w-]*)(?:\\[@id='([^']*)'])?");

    private Selector() {}

    /** What an expression selects. */
    public sealed interface Selection {
        /** The places, in document order, each once; may be none. */
        record Found(List<Place> places) implements Selection {
            public Found {
                places = List.copyOf(places);
            }
        }

        /** The expression cannot be used; the sentence says why. */
        record Unusable(String sentence) implements Selection {
            public Unusable {
                Objects.requireNonNull(sentence);
            }
        }
    }

    /** Evaluates the expression from above the root, so that {@code /cib} selects the root of a CIB. */
    public static Selection select(Element root, String expression) {
        return plainPath(root, expression).orElseGet(() -> select(document(root), expression));
    }

    /** Follows a path of names and ids from the root without copying the document; empty for other expressions. */
    private static Optional<Selection> plainPath(Element root, String expression) {
        Matcher step = STEP.matcher(expression);
        List<Place> places = List.of();
        int end = 0;
        while (step.region(end, expression.length()).lookingAt()) {
            String name = step.group(1);
            Optional<String> id = Optional.ofNullable(step.group(2));
            Predicate<Element> wanted = e -> e.name().equals(name) && (id.isEmpty() || id.equals(e.attribute("id")));
            places = end > 0 ? children(root, places, wanted) : wanted.test(root) ? List.of(Place.ROOT) : List.of();
            end = step.end();
        }
        return end > 0 && end == expression.length() ? Optional.of(new Selection.Found(places)) : Optional.empty();
    }

    private static List<Place> children(Element root, List<Place> parents, Predicate<Element> wanted) {
        List<Place> found = new ArrayList<>();
        for (Place parent : parents) {
            List<Element> children = parent.in(root).children();
            for (int i = 0; i < children.size(); i++) {
                if (wanted.test(children.get(i))) {
                    found.add(parent.child(i));
                }
            }
        }
        return found;
    }

    /** Evaluates many expressions in one document, which is copied for the first of them. Used by one thread. */
    public static Function<String, Selection> over(Element root) {
        Document[] copy = new Document[1];
        return expression -> {
            copy[0] = copy[0] == null ? document(root) : copy[0];
            return select(copy[0], expression);
        };
    }

    /**
     * Why the expression cannot be used, as far as that does not depend on a document. An evaluation skips the
     * predicates that no element reaches, so each is also evaluated on its own.
     */
    public static Optional<String> defect(String expression) {
        Document empty = document(Element.of("cib"));
        if (select(empty, expression) instanceof Selection.Unusable unusable) {
            return Optional.of(unusable.sentence());
        }
        if (XPathText.hasVariable(expression)) {
            return Optional.of(invalid(expression, "it refers to a variable").sentence());
        }
        return XPathText.predicates(expression).stream()
                .distinct()
                .flatMap(predicate -> failure(empty, "/*[" + predicate + "]", new ArrayList<>()).stream())
                .findFirst()
                .map(reason -> invalid(expression, reason).sentence());
    }

    private static Selection select(Document document, String expression) {
        List<Node> nodes = new ArrayList<>();
        Optional<String> failure = failure(document, expression, nodes);
        return failure.isPresent() ? invalid(expression, failure.get()) : found(nodes, expression);
    }

    /** Adds what the expression selects to the list, or returns why it cannot be evaluated. */
    private static Optional<String> failure(Document document, String expression, List<Node> selected) {
        try {
            XPath xpath = factory().newXPath();
            for (String batch : XPathText.batches(expression)) {
                NodeList nodes = (NodeList) xpath.evaluate(batch, document, XPathConstants.NODESET);
                for (int i = 0; i < nodes.getLength(); i++) {
                    selected.add(nodes.item(i));
                }
            }
            return Optional.empty();
        } catch (XPathExpressionException | RuntimeException e) { // the JDK reports errors in predicates unchecked
            return Optional.of(reason(e));
        } catch (StackOverflowError e) {
            return Optional.of("it is nested too deeply");
        }
    }

    private static Selection.Unusable invalid(String expression, String reason) {
        return new Selection.Unusable("'" + expression + "' is not a valid XPath that selects elements: " + reason
                + ". Example: //primitive[@id='web']");
    }

    private static Selection found(List<Node> nodes, String expression) {
        TreeSet<Place> places = new TreeSet<>();
        for (Node node : nodes) {
            Node owner = node instanceof Attr attribute ? attribute.getOwnerElement() : node;
            if (!(owner.getUserData(PLACE) instanceof Place place)) {
                return new Selection.Unusable("'" + expression + "' selects the document itself; select elements,"
                        + " such as /cib or //primitive");
            }
            places.add(place);
        }
        return new Selection.Found(List.copyOf(places));
    }

    private static XPathFactory factory() {
        try {
            XPathFactory factory = XPathFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            // The defaults of 100 and 10 refuse ordinary ACLs.
            factory.setProperty("jdk.xml.xpathExprOpLimit", "2000");
            factory.setProperty("jdk.xml.xpathExprGrpLimit", "200");
            return factory;
        } catch (XPathFactoryConfigurationException e) {
            throw new IllegalStateException("this JDK has no secure XPath", e);
        }
    }

    private static Document document(Element root) {
        try {
            Document document = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .newDocument();
            document.appendChild(copy(document, root, Place.ROOT));
            return document;
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("this JDK has no DOM", e);
        }
    }

    private static Node copy(Document document, Element element, Place at) {
        org.w3c.dom.Element node = document.createElement(element.name());
        node.setUserData(PLACE, at, null);
        element.attributes().forEach(node::setAttribute);
        for (int i = 0; i < element.children().size(); i++) {
            node.appendChild(copy(document, element.children().get(i), at.child(i)));
        }
        return node;
    }

    private static String reason(Exception e) {
        String message = String.valueOf(e.getMessage()).replaceFirst("\\.$", "");
        int start = message.lastIndexOf("Exception: ");
        return start < 0 ? message : message.substring(start + "Exception: ".length());
    }

    /** The step of a path that leads to this element from its parent. */
    public static String step(Element element) {
        String id = element.id();
        if (id.isEmpty()) {
            return element.name();
        }
        String quote = id.indexOf('\'') < 0 ? "'" : "\"";
        return element.name() + "[@id=" + quote + id + quote + "]";
    }
}
