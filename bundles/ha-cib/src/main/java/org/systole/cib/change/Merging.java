package org.systole.cib.change;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.cib.Element;
import org.systole.cib.view.rule.Score;

/**
 * Merges a payload into an element: attributes are set, children with the same name and id are merged in turn, others
 * are added. A value {@code name++} or {@code name+=N} of the attribute {@code name} counts up from the old value.
 */
final class Merging {
    private static final Pattern COUNTING = Pattern.compile("([A-Za-z_-]+)(?:(\\+\\+)|\\+=([+-]?(?:\\d+|INFINITY)))");
    private static final BigInteger INFINITY = BigInteger.valueOf(1_000_000);

    private Merging() {}

    /** A value that cannot be counted up; carried out of the recursion. */
    static final class NotANumber extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NotANumber(String message) {
            super(message);
        }
    }

    static Element merge(Element into, Element payload) {
        Element out = into;
        for (Map.Entry<String, String> attribute : payload.attributes().entrySet()) {
            String name = attribute.getKey();
            out = out.with(name, counted(name, attribute.getValue(), into));
        }
        List<Element> children = new ArrayList<>(out.children());
        Set<String> ids = new LinkedHashSet<>();
        children.forEach(child -> ids.add(child.id()));
        for (Element child : payload.children()) {
            // Thousands of new objects need no search.
            int index = ids.add(child.id()) && !child.id().isEmpty() ? -1 : indexOf(children, child);
            if (index < 0) {
                children.add(merge(Element.of(child.name()), child));
            } else {
                children.set(index, merge(children.get(index), child));
            }
        }
        return out.withChildren(children);
    }

    /** The payload as a new object, whose increments count from 0. */
    static Element created(Element payload) {
        Element out = payload.mapChildren(Merging::created);
        Element empty = Element.of(payload.name());
        for (Map.Entry<String, String> attribute : payload.attributes().entrySet()) {
            out = out.with(attribute.getKey(), counted(attribute.getKey(), attribute.getValue(), empty));
        }
        return out;
    }

    private static int indexOf(List<Element> children, Element wanted) {
        for (int i = 0; i < children.size(); i++) {
            Element child = children.get(i);
            boolean same = child.name().equals(wanted.name())
                    && (wanted.id().isEmpty() || child.id().equals(wanted.id()))
                    && (wanted.attribute("id-ref").isEmpty()
                            || wanted.attribute("id-ref").equals(child.attribute("id-ref")));
            if (same) {
                return i;
            }
        }
        return -1;
    }

    private static String counted(String name, String value, Element old) {
        Matcher matcher = COUNTING.matcher(value);
        if (!matcher.matches() || !matcher.group(1).equals(name)) {
            return value;
        }
        String from = old.attribute(name, "0");
        if (!Increment.isNumber(from)) {
            throw new NotANumber("<" + old.name() + " id=\"" + old.id() + "\"> has " + name + "=\"" + from
                    + "\", which cannot be incremented; specify the new value");
        }
        String by = matcher.group(2) != null ? "1" : matcher.group(3);
        if (old.name().equals("cib")) {
            return number(from).add(number(by)).toString(); // scores end at infinity; version parts do not
        }
        return Score.text(Score.add(score(from), score(by)));
    }

    private static int score(String text) {
        return number(text).min(INFINITY).max(INFINITY.negate()).intValue();
    }

    private static BigInteger number(String text) {
        String digits = text.startsWith("+") ? text.substring(1) : text;
        if (digits.endsWith("INFINITY")) {
            return digits.startsWith("-") ? INFINITY.negate() : INFINITY;
        }
        return new BigInteger(digits);
    }
}
