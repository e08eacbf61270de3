package org.systole.cib.verify;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.cib.ChangedRange;
import org.systole.cib.Element;

/**
 * A CIB before and after a change, without the resources and constraints that have nothing to do with the change. Their
 * findings are the same on both sides, and they influence no other finding. A rule that relates objects in a new way
 * needs a key in {@link ObjectLinks}; {@code ChangeExcerptTest} compares the result with that of the whole documents.
 */
record ChangeExcerpt(Element before, Element after) {
    private static final List<String> REDUCED = List.of("resources", "constraints");

    /** Each round follows the links one step. A longer chain is likely to reach most objects. */
    private static final int MAX_ROUNDS = 12;

    /** Empty if the change can affect any object. */
    static Optional<ChangeExcerpt> of(Element before, Element after) {
        if (!names(before).equals(names(after))
                || before.children("configuration").count() != 1) {
            return Optional.empty();
        }
        Element old = before.childOrEmpty("configuration");
        Element now = after.childOrEmpty("configuration");
        if (!hasSameFrame(old, now)) {
            return Optional.empty();
        }
        Set<String> keys = new LinkedHashSet<>();
        List<Section> sections = new ArrayList<>();
        for (Element section : old.children()) {
            sections.add(new Section(section, now.childOrEmpty(section.name()), keys));
        }
        if (sections.stream().anyMatch(Section::changesSpecialResource) || !followLinks(sections)) {
            return Optional.empty();
        }
        return Optional.of(new ChangeExcerpt(
                before.replacing(old.withChildren(
                        sections.stream().map(s -> s.kept(s.old)).toList())),
                after.replacing(now.withChildren(
                        sections.stream().map(s -> s.kept(s.now)).toList()))));
    }

    private static boolean followLinks(List<Section> sections) {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            boolean grown = false;
            for (Section section : sections) {
                grown |= section.keepLinked();
            }
            if (!grown) {
                return true;
            }
        }
        return false;
    }

    /** Whether only resources, constraints, cluster options and attributes of nodes differ. */
    private static boolean hasSameFrame(Element old, Element now) {
        List<String> names = names(old);
        List<Element> nodes = nodes(old);
        return names.equals(names(now))
                && names.stream().distinct().count() == names.size()
                && nodes.equals(nodes(now))
                // Without a list of nodes, those that constraints name take its place.
                && nodes.stream().anyMatch(ChangeExcerpt::isMember)
                && names.stream()
                        .filter(name -> !REDUCED.contains(name) && !name.equals("crm_config") && !name.equals("nodes"))
                        .allMatch(name -> old.child(name).equals(now.child(name)));
    }

    private static boolean isMember(Element node) {
        return node.attribute("uname").isPresent() && !List.of("ping", "remote").contains(node.attribute("type", ""));
    }

    private static List<String> names(Element parent) {
        return parent.children().stream().map(Element::name).toList();
    }

    private static List<Element> nodes(Element configuration) {
        return configuration
                .childOrEmpty("nodes")
                .children("node")
                .map(node -> node.withChildren(List.of()))
                .toList();
    }

    /** One section on both sides, and which of its unchanged objects are kept. */
    private static final class Section {
        private final Element old;
        private final Element now;
        private final ChangedRange range;
        private final Set<String> keys;

        /** By the position in the old section. */
        private final BitSet kept = new BitSet();

        Section(Element old, Element now, Set<String> keys) {
            this.old = old;
            this.now = now;
            this.range = ChangedRange.of(old.children(), now.children());
            this.keys = keys;
            range.in(now.children()).forEach(object -> keys.addAll(links(object).keys()));
            boolean reduced = REDUCED.contains(old.name());
            int size = old.children().size();
            // One resource stays, because some rules ask whether there is any.
            boolean needsOne = old.name().equals("resources");
            for (int i = 0; i < size; i++) {
                Element object = old.children().get(i);
                boolean changed = i >= range.start() && i < size - range.end();
                if (!reduced || changed || !links(object).plain()) {
                    keep(i);
                } else if (needsOne && Document.RESOURCE_TAGS.contains(object.name())) {
                    needsOne = object.id().isEmpty();
                    keep(i);
                }
            }
        }

        private ObjectLinks links(Element object) {
            return ObjectLinks.of(old.name(), object);
        }

        private void keep(int position) {
            kept.set(position);
            keys.addAll(links(old.children().get(position)).keys());
        }

        /** Such a resource may define a node, which any constraint can name. */
        boolean changesSpecialResource() {
            return old.name().equals("resources")
                    && List.of(old, now).stream()
                            .flatMap(side -> range.in(side.children()).stream())
                            .anyMatch(object -> !links(object).plain());
        }

        /** Keeps the objects that share a key with a kept one, and returns whether there were any. */
        boolean keepLinked() {
            boolean grown = false;
            for (int i = kept.nextClearBit(0); i < old.children().size(); i = kept.nextClearBit(i + 1)) {
                if (isLinked(links(old.children().get(i)).keys())) {
                    keep(i);
                    grown = true;
                }
            }
            return grown;
        }

        private boolean isLinked(List<String> own) {
            for (int i = 0; i < own.size(); i++) {
                if (keys.contains(own.get(i))) {
                    return true;
                }
            }
            return false;
        }

        Element kept(Element side) {
            List<Element> all = side.children();
            int shift = all.size() - old.children().size();
            List<Element> objects = new ArrayList<>();
            kept.stream().filter(i -> i < range.start()).forEach(i -> objects.add(all.get(i)));
            objects.addAll(range.in(all));
            kept.stream()
                    .filter(i -> i >= old.children().size() - range.end())
                    .forEach(i -> objects.add(all.get(i + shift)));
            return side.withChildren(objects);
        }
    }
}
