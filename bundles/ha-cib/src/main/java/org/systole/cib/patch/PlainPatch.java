package org.systole.cib.patch;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.systole.cib.Element;

/**
 * A patch as Pacemaker's {@code crm_diff} writes it: without what we need to be strict about it, deletions first, then
 * all else in the order of the document that comes out.
 */
public final class PlainPatch {
    private static final List<String> VERSION = List.of("admin_epoch", "epoch", "num_updates");

    private final Map<String, Element> modifications = new LinkedHashMap<>();
    private final Map<String, Element> moves = new LinkedHashMap<>();
    private final Map<String, Element> creations = new LinkedHashMap<>();
    private final Map<String, Element> deletions = new LinkedHashMap<>();
    private final List<Element> changes = new ArrayList<>();

    private PlainPatch() {}

    /**
     * The patch that leads from one document to the other; without any change where they are alike.
     *
     * @param versions whether the versions of the documents count and stand in it
     * @throws IllegalArgumentException where the roots differ in name, or have children of the same name and id
     */
    public static Element between(Element before, Element after, boolean versions) {
        Element to = versions ? after : versionOf(before, after);
        Element strict = CibPatch.between(before, to);
        PlainPatch plain = new PlainPatch();
        strict.children("change").forEach(plain::sort);
        plain.deletions("/" + Steps.key(before), before);
        plain.inOrder("/" + Steps.key(to), to);
        List<Element> parts = new ArrayList<>(plain.changes);
        if (versions) {
            strict.child("version").ifPresent(v -> parts.add(0, v));
        }
        return Element.of("diff", "format", "2").withChildren(parts);
    }

    /** The document with the version of another one. */
    private static Element versionOf(Element other, Element document) {
        Element out = document;
        for (String part : VERSION) {
            out = other.attribute(part).isPresent() ? out.with(part, other.attribute(part, "")) : out.without(part);
        }
        return out;
    }

    private void sort(Element change) {
        Element plain = change.without(CibPatch.WAS);
        String path = change.attribute("path", "");
        switch (change.attribute("operation", "")) {
            case "modify" -> modifications.put(path, plain);
            case "move" -> moves.put(path, plain);
            case "create" ->
                creations.put(path + "/" + Steps.key(change.children().get(0)), plain);
            default -> deletions.put(path, plain);
        }
    }

    private void deletions(String path, Element element) {
        if (deletions.containsKey(path)) {
            changes.add(deletions.get(path));
        } else {
            element.children().forEach(c -> deletions(path + "/" + Steps.key(c), c));
        }
    }

    private void inOrder(String path, Element element) {
        if (creations.containsKey(path)) {
            changes.add(creations.get(path));
            return;
        }
        if (modifications.containsKey(path)) {
            changes.add(modifications.get(path));
        }
        element.children().forEach(c -> inOrder(path + "/" + Steps.key(c), c));
        if (moves.containsKey(path)) {
            changes.add(moves.get(path));
        }
    }
}
