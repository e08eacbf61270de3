package org.systole.cib.patch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.path.Place;
import org.systole.cib.verify.Secrets;

/**
 * Patches between documents: Pacemaker's {@code <diff format="2">}, with what we need to be strict about it. Each
 * change says in {@code was} what it found, and the diff says in {@code sha256} what must come out; Pacemaker's tools
 * ignore both. Patches without them (from Pacemaker) are held to versions and to what must exist.
 */
public final class CibPatch {
    static final String WAS = "was";
    static final String RESULT = "sha256";
    private static final String TREE_RESULT = "tree-sha256";
    private static final Set<String> VERSION = Set.of("admin_epoch", "epoch", "num_updates");

    private static final Pattern POSITION = Pattern.compile("\\d{1,9}");

    private CibPatch() {}

    /** What came of applying a patch. */
    public sealed interface Application {
        /** It fits; this is the document with the patch in it. */
        record Applied(Element document) implements Application {
            public Applied {
                Objects.requireNonNull(document);
            }
        }

        /**
         * It does not fit; nothing was changed.
         *
         * @param outdated whether the document has moved on since the patch was made, rather than the patch being bad
         */
        record Refused(boolean outdated, String sentence) implements Application {
            public Refused {
                Objects.requireNonNull(sentence);
            }
        }
    }

    /**
     * The patch that leads from one document to the other; empty of changes when they are equal.
     *
     * @throws IllegalArgumentException where the roots differ in name, or have children of the same name and id
     */
    public static Element between(Element before, Element after) {
        return changes(before, after).with(RESULT, Digest.of(after));
    }

    /** The same with a digest whose cost follows the change. Release 0.2.0 applies such a patch without that check. */
    public static Element withTreeDigest(Element before, Element after) {
        return changes(before, after).with(TREE_RESULT, TreeDigest.of(after));
    }

    /** The same without a digest of the result, which {@link #applyToObjects} would ignore. */
    public static Element changes(Element before, Element after) {
        List<Element> parts = new ArrayList<>();
        if (before.name().equals("cib")) {
            parts.add(Element.of("version").and(version("source", before)).and(version("target", after)));
        }
        parts.addAll(PatchWriter.changes(before, after));
        return Element.of("diff", "format", "2").withChildren(parts);
    }

    private static Element version(String name, Element cib) {
        CibVersion version = CibVersion.of(cib);
        return Element.of(
                name,
                "admin_epoch",
                String.valueOf(version.adminEpoch()),
                "epoch",
                String.valueOf(version.epoch()),
                "num_updates",
                String.valueOf(version.numUpdates()));
    }

    /** Whether the patch changes nothing. */
    public static boolean isEmpty(Element patch) {
        return patch.children("change").findAny().isEmpty();
    }

    /** Applies a patch to exactly the document it was made for: version, every object touched, and the result. */
    public static Application apply(Element document, Element patch) {
        Optional<String> unusable = unusable(patch);
        if (unusable.isPresent()) {
            return new Application.Refused(false, unusable.get());
        }
        Optional<Element> source = patch.child("version").flatMap(v -> v.child("source"));
        if (source.isPresent() && !CibVersion.of(source.get()).equals(CibVersion.of(document))) {
            return outdated(source.get(), document);
        }
        Application out = new Patcher(document, false).run(sorted(patch));
        return out instanceof Application.Applied applied ? checked(applied, patch) : out;
    }

    /**
     * Applies a patch to the objects it touches, whatever happened to others since it was made; the document keeps its
     * version. Where the patch does not say what it found, configuration versions must match.
     */
    public static Application applyToObjects(Element document, Element patch) {
        Optional<String> unusable = unusable(patch);
        if (unusable.isPresent()) {
            return new Application.Refused(false, unusable.get());
        }
        Optional<Element> source = patch.child("version").flatMap(v -> v.child("source"));
        if (source.isPresent() && !selfContained(patch) && !sameConfiguration(source.get(), document)) {
            return outdated(source.get(), document);
        }
        return new Patcher(document, true).run(sorted(patch));
    }

    private static Application outdated(Element source, Element document) {
        return new Application.Refused(
                true,
                "the patch was created for version " + CibVersion.of(source) + ", but the configuration is at "
                        + CibVersion.of(document) + "; recreate it from the current configuration");
    }

    private static Application checked(Application.Applied applied, Element patch) {
        String wanted = patch.attribute(RESULT, "");
        String wantedTree = patch.attribute(TREE_RESULT, "");
        return (wanted.isEmpty() || wanted.equals(Digest.of(applied.document())))
                        && (wantedTree.isEmpty() || wantedTree.equals(TreeDigest.of(applied.document())))
                ? applied
                : new Application.Refused(
                        true,
                        "the patched document does not match the digest in the patch; recreate it"
                                + " from the current configuration");
    }

    private static boolean selfContained(Element patch) {
        return patch.children("change")
                .filter(c -> Set.of("modify", "delete").contains(c.attribute("operation", "")))
                .allMatch(c -> c.attribute(WAS).isPresent());
    }

    private static boolean sameConfiguration(Element source, Element document) {
        CibVersion a = CibVersion.of(source);
        CibVersion b = CibVersion.of(document);
        return a.adminEpoch() == b.adminEpoch() && a.epoch() == b.epoch();
    }

    private static Optional<String> unusable(Element patch) {
        if (!patch.name().equals("diff")) {
            return Optional.of("<" + patch.name() + "> is not a patch; a patch is <diff format=\"2\">");
        }
        String format = patch.attribute("format", "1");
        if (!format.equals("2")) {
            return Optional.of(
                    "the patch has format " + format + ", which does not specify positions; create it with format 2");
        }
        return patch.children("version")
                .flatMap(v -> v.children().stream())
                .flatMap(v -> VERSION.stream().map(n -> v.attribute(n, "0")))
                .filter(n -> !n.matches("\\d{1,18}"))
                .findFirst()
                .map(n -> "the patch has the version part '" + n + "', which is not a number");
    }

    /** Deletions and attributes as they come, then places by rising position, as Pacemaker does it. */
    private static List<Element> sorted(Element patch) {
        List<Element> out = new ArrayList<>();
        List<Element> placed = new ArrayList<>();
        patch.children("change").forEach(c -> (places(c) ? placed : out).add(c));
        placed.sort(Comparator.comparingInt(Patcher::position));
        out.addAll(placed);
        return out;
    }

    private static boolean places(Element change) {
        return Set.of("create", "move").contains(change.attribute("operation", ""));
    }

    /** The document while changes are being applied to it. */
    private static final class Patcher {
        private static final int MAX_GROWING = 16;

        private Element document;
        private final boolean objectsOnly;

        /** Elements that gain children, and are not in the document yet: it would be copied for each of thousands. */
        private final Map<Place, Growing> growing = new TreeMap<>();

        private record Growing(List<Element> children, Set<List<String>> keys) {
            static Growing of(Element parent) {
                return new Growing(new ArrayList<>(parent.children()), new LinkedHashSet<>());
            }

            /** Searches for a single addition, and builds an index for further ones. */
            boolean has(Element added, boolean first) {
                if (first) {
                    return children.stream()
                            .anyMatch(c -> c.id().equals(added.id()) && c.name().equals(added.name()));
                }
                if (keys.isEmpty()) {
                    children.forEach(child -> keys.add(List.of(child.name(), child.id())));
                }
                return keys.contains(List.of(added.name(), added.id()));
            }

            void add(Element added, int position) {
                children.add(Math.min(position, children.size()), added);
                if (!keys.isEmpty()) {
                    keys.add(List.of(added.name(), added.id()));
                }
            }
        }

        Patcher(Element document, boolean objectsOnly) {
            this.document = document;
            this.objectsOnly = objectsOnly;
        }

        Application run(List<Element> changes) {
            for (Element change : changes) {
                Optional<String> problem = apply(change);
                if (problem.isPresent()) {
                    return new Application.Refused(true, problem.get());
                }
            }
            flush();
            return new Application.Applied(document);
        }

        private void flush() {
            growing.forEach((place, parent) ->
                    document = place.edit(document, e -> Optional.of(e.withChildren(parent.children()))));
            growing.clear();
        }

        /** Whether a creation at this place neither depends on the additions so far, nor moves their places. */
        private boolean isIndependent(Place place) {
            return growing.size() < MAX_GROWING
                    && growing.keySet().stream()
                            .allMatch(other -> other.equals(place) || !(other.within(place) || place.within(other)));
        }

        private Optional<String> apply(Element change) {
            String path = change.attribute("path", "");
            Optional<Place> place = Steps.resolve(document, path);
            boolean creates = change.attribute("operation", "").equals("create");
            if (!growing.isEmpty()
                    && !(creates && place.filter(this::isIndependent).isPresent())) {
                flush();
                place = Steps.resolve(document, path);
            }
            if (place.isEmpty()) {
                return Optional.of("the patch changes " + path + ", which does not exist");
            }
            return switch (change.attribute("operation", "")) {
                case "delete" -> delete(change, place.get());
                case "modify" -> modify(change, place.get());
                case "create" -> create(change, place.get());
                case "move" -> move(change, place.get());
                default ->
                    Optional.of("the patch has the operation '" + change.attribute("operation", "")
                            + "'; valid operations: create, modify, delete and move");
            };
        }

        private Optional<String> delete(Element change, Place place) {
            if (place.isRoot()) {
                return Optional.of("the patch deletes the whole document");
            }
            Optional<String> moved = moved(change, place.in(document), Digest::ofTree);
            if (moved.isEmpty()) {
                document = place.remove(document);
            }
            return moved;
        }

        private Optional<String> modify(Element change, Place place) {
            Element found = place.in(document);
            if (!(objectsOnly && place.isRoot())) {
                Optional<String> moved = moved(change, found, Digest::ofAttributes);
                if (moved.isPresent()) {
                    return moved;
                }
            }
            Element next = found;
            List<Element> list = change.childOrEmpty("change-list").children();
            for (Element attribute : list) {
                String name = attribute.attribute("name", "");
                if (objectsOnly && place.isRoot() && VERSION.contains(name)) {
                    continue;
                }
                next = attribute.attribute("operation", "set").equals("unset")
                        ? next.without(name)
                        : next.with(name, attribute.attribute("value", ""));
            }
            document = place.set(document, inOrderOf(change, next));
            return Optional.empty();
        }

        /** The attributes in the order of the patch's result, where it has the same ones: digests do not mind. */
        private static Element inOrderOf(Element change, Element next) {
            return change.childOrEmpty("change-result").children().stream()
                    .filter(r ->
                            r.attributes().equals(next.attributes()) && r.name().equals(next.name()))
                    .map(r -> Element.of(r.name(), r.attributes(), next.children(), next.location()))
                    .findFirst()
                    .orElse(next);
        }

        private Optional<String> create(Element change, Place parent) {

            if (change.children().size() != 1) {
                return Optional.of("the patch creates " + change.children().size() + " elements in one change at "
                        + change.attribute("path", ""));
            }
            Element added = change.children().get(0);
            boolean first = !growing.containsKey(parent);
            Growing into = growing.computeIfAbsent(parent, place -> Growing.of(place.in(document)));
            boolean there = (objectsOnly || !added.id().isEmpty()) && into.has(added, first);
            if (there) {
                return Optional.of("the patch creates " + change.attribute("path", "") + "/" + Steps.key(added)
                        + ", which already exists");
            }
            into.add(added, position(change));
            return Optional.empty();
        }

        private Optional<String> move(Element change, Place place) {
            if (place.isRoot()) {
                return Optional.of("the patch moves the whole document");
            }
            Element moved = place.in(document);
            Place parent = place.parent();
            document = place.remove(document);
            document = parent.set(document, inserted(parent.in(document), moved, position(change)));
            return Optional.empty();
        }

        private static Element inserted(Element parent, Element child, int position) {
            List<Element> children = new ArrayList<>(parent.children());
            children.add(Math.min(position, children.size()), child);
            return parent.withChildren(children);
        }

        /** Whoever made the patch may have seen stars where secrets are; what is in the log has seen all. */
        private Optional<String> moved(Element change, Element found, Function<Element, String> digest) {
            Optional<String> expected = change.attribute(WAS);
            boolean same = expected.isEmpty()
                    || expected.get().equals(digest.apply(found))
                    || objectsOnly && expected.get().equals(digest.apply(Secrets.masked(found)));
            return same ? Optional.empty() : Optional.of("a concurrent update changed " + change.attribute("path", ""));
        }

        static int position(Element change) {
            String position = change.attribute("position", "");
            return POSITION.matcher(position).matches() ? Integer.parseInt(position) : Integer.MAX_VALUE;
        }
    }
}
