package org.systole.cib;

import java.util.List;

/**
 * Where two lists of elements differ. Most changes affect one object of many, and the others are shared, so comparing
 * them costs almost nothing.
 *
 * @param start how many elements are equal at the start
 * @param end how many more are equal at the end
 */
public record ChangedRange(int start, int end) {
    public static ChangedRange of(List<Element> one, List<Element> other) {
        int common = Math.min(one.size(), other.size());
        int start = 0;
        while (start < common && one.get(start).equals(other.get(start))) {
            start++;
        }
        int end = 0;
        while (start + end < common && one.get(one.size() - 1 - end).equals(other.get(other.size() - 1 - end))) {
            end++;
        }
        return new ChangedRange(start, end);
    }

    /** The part of either list that lies between the equal ends. */
    public List<Element> in(List<Element> list) {
        return list.subList(start, list.size() - end);
    }

    /** A {@code <configuration>} whose sections lack the objects that the other one has at the same end. */
    public static Element trimmed(Element configuration, Element other) {
        return configuration.mapChildren(section -> section.withChildren(
                of(section.children(), other.childOrEmpty(section.name()).children())
                        .in(section.children())));
    }
}
