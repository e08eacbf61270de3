package org.systole.cib.change;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.systole.cib.Element;
import org.systole.cib.IdScope;
import org.systole.cib.path.Place;
import org.systole.cib.path.Selector;

/** Finds what a request is about. */
final class Finder {
    private Finder() {}

    /** The place of the object with the payload's name and id, in the configuration; containers by name. */
    static Optional<Place> sameObject(Element cib, Element payload) {
        if (Sections.isContainer(payload.name())) {
            return Sections.place(cib, payload.name());
        }
        return inConfiguration(cib, e -> e.name().equals(payload.name()) && e.id().equals(payload.id())).stream()
                .findFirst();
    }

    /** The places of the objects with the payload's name and all its attributes, in the configuration. */
    static List<Place> matching(Element cib, Element payload) {
        return inConfiguration(cib, element -> matches(element, payload));
    }

    private static boolean matches(Element element, Element payload) {
        return element.name().equals(payload.name())
                && payload.attributes().entrySet().stream()
                        .allMatch(a -> a.getValue().equals(element.attributes().get(a.getKey())));
    }

    private static List<Place> inConfiguration(Element cib, Predicate<Element> wanted) {
        List<Place> found = new ArrayList<>();
        Sections.place(cib, "configuration").ifPresent(at -> search(at.in(cib), at, wanted, found));
        return found;
    }

    private static void search(Element element, Place at, Predicate<Element> wanted, List<Place> found) {
        if (wanted.test(element)) {
            found.add(at);
        }
        for (int i = 0; i < element.children().size(); i++) {
            // Looking ahead costs less than making a place for every element.
            if (element.children().get(i).anyMatch(wanted)) {
                search(element.children().get(i), at.child(i), wanted, found);
            }
        }
    }

    /** How many of the objects can be added, in order, before one declares an id that is taken. */
    static int countWithFreeIds(Element cib, List<Element> objects) {
        Set<String> taken = new LinkedHashSet<>(declaredIds(cib.childOrEmpty("configuration")));
        int count = 0;
        while (count < objects.size()
                && declaredIds(objects.get(count)).stream().allMatch(taken::add)) {
            count++;
        }
        return count;
    }

    private static List<String> declaredIds(Element element) {
        return element.descendants().flatMap(e -> key(e).stream()).distinct().toList();
    }

    /** The ids that the payload declares and the configuration has already. */
    static List<String> alreadyThere(Element cib, Element payload) {
        Set<String> ids = new LinkedHashSet<>(declaredIds(payload));
        Set<String> taken = new LinkedHashSet<>();
        cib.childOrEmpty("configuration")
                .descendants()
                .forEach(e -> key(e).filter(ids::contains).ifPresent(taken::add));
        return payload.descendants()
                .filter(e -> key(e).filter(taken::contains).isPresent())
                .map(Element::id)
                .distinct()
                .toList();
    }

    private static Optional<String> key(Element element) {
        return element.id().isEmpty() ? Optional.empty() : IdScope.key(element);
    }

    /** What an XPath selects outside the status section, and whether it selects something inside. */
    record Selected(List<Place> places, boolean status) {}

    /** Goes on with what the target selects. */
    static Edit select(Element cib, String target, Function<Selected, Edit> next) {
        Selector.Selection selection = Selector.select(cib, target);
        if (selection instanceof Selector.Selection.Unusable unusable) {
            return Edit.bad(unusable.sentence());
        }
        List<Place> all = ((Selector.Selection.Found) selection).places();
        List<Place> good = all.stream().filter(p -> !inStatus(cib, p)).toList();
        return next.apply(new Selected(good, good.size() < all.size()));
    }

    static boolean inStatus(Element cib, Place place) {
        return !place.isRoot()
                && cib.children().get(place.indices().get(0)).name().equals("status");
    }
}
