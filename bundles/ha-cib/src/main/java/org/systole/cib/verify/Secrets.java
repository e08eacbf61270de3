package org.systole.cib.verify;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.systole.cib.ChangedRange;
import org.systole.cib.Element;
import org.systole.support.SecretNames;

/** Which parameters hold secrets, by their names, and how to show them without. */
public final class Secrets {
    /** Part of the replicated state, so they must not change. */
    private static final Pattern DIGEST_NAMES =
            Pattern.compile("(?i)passw|passphrase|secret|community|token|authkey|\\Apass\\z");

    private static final Set<String> DIGEST_PREFIXES = Set.of("file:", "lrm://", "@", "env:", "secret:");

    /** What is shown in place of a secret. */
    public static final String STARS = "***";

    private static final Set<String> SETS = Set.of("instance_attributes", "meta_attributes", "utilization");

    private Secrets() {}

    /** Whether a pair of name and value holds a secret itself, and not only says where one is. */
    public static boolean inClear(String name, String value) {

        return (SecretNames.holdsSecret(name) || SecretNames.isDeclared(name))
                && !value.isBlank()
                && !value.startsWith("file:/")
                && !value.equals("lrm://");
    }

    /** The value as it may be shown. */
    public static String shown(String name, String value) {
        return inClear(name, value) ? STARS : value;
    }

    /** What an agent has said, without the secrets that it was given. Very short ones would match ordinary words. */
    public static String redact(String text, Map<String, String> configured, Map<String, String> revealed) {
        return text.isEmpty()
                ? text
                : revealed.entrySet().stream()
                        .filter(p -> inClear(p.getKey(), p.getValue())
                                || !p.getValue().equals(configured.get(p.getKey())))
                        .map(Map.Entry::getValue)
                        .filter(value -> value.length() > 3)
                        .sorted(Comparator.comparing(String::length).reversed())
                        .reduce(text, (rest, secret) -> rest.replace(secret, STARS));
    }

    /** The parameters but for those that hold a secret. Every node computes the same, so declared names stay in. */
    public static SortedMap<String, String> without(SortedMap<String, String> parameters) {
        SortedMap<String, String> open = new TreeMap<>(parameters);
        open.entrySet()
                .removeIf(p -> SecretNames.holdsSecret(p.getKey())
                        && DIGEST_NAMES.matcher(p.getKey()).find()
                        && !p.getValue().isBlank()
                        && DIGEST_PREFIXES.stream().noneMatch(p.getValue().toLowerCase(Locale.ROOT)::startsWith));
        return open;
    }

    /** The element with the value of every secret in it replaced by stars. */
    public static Element masked(Element element) {
        Element covered = covered(element);
        List<Element> children =
                covered.children().stream().map(Secrets::masked).toList();
        // Most of a document has no secrets, and is shared.
        for (int i = 0; i < children.size(); i++) {
            if (children.get(i) != covered.children().get(i)) {
                return covered.withChildren(children);
            }
        }
        return covered;
    }

    /** The element, and with stars for its own value if that is secret. */
    public static Element covered(Element element) {
        return isSecret(element) ? element.with("value", STARS) : element;
    }

    private static boolean isSecret(Element element) {
        return element.name().equals("nvpair")
                && inClear(element.attribute("name", ""), element.attribute("value", ""));
    }

    private static boolean isCovered(Element element) {
        return element.attribute("value", "").equals(STARS) && isSecret(element);
    }

    /** Whether there are stars in place of a secret. */
    public static boolean hasStars(Element element) {
        return element.anyMatch(Secrets::isCovered);
    }

    /** The same, without looking at the parts that the stored document has too. */
    public static boolean addsStars(Element stored, Element given) {
        ChangedRange range = ChangedRange.of(stored.children(), given.children());
        List<Element> old = range.in(stored.children());
        List<Element> changed = range.in(given.children());
        return isCovered(given)
                || (old.size() == 1 && changed.size() == 1
                        ? addsStars(old.get(0), changed.get(0))
                        : changed.stream().anyMatch(Secrets::hasStars));
    }

    /**
     * The document with the values that are stored where it has stars, as one has that was read, edited and written
     * back. They also stand for a reference to the secret store. Stars stay where the object has no value of that name.
     */
    public static Element restored(Element stored, Element given) {
        if (!addsStars(stored, given)) {
            return given;
        }
        Map<String, String> values = new TreeMap<>();
        collect(Renames.applied(stored, given), "", values);
        return restored(given, "", values);
    }

    /** The names of a parameter: in its set, which tools may name anew, and in its object. */
    private static List<String> names(String object, Element set, Element pair) {
        String name = pair.attribute("name", "");
        return List.of(object + "\0" + set.id() + "\0" + name, object + "\0" + name);
    }

    private static String object(Element element, String around) {
        return SETS.contains(element.name()) ? around : element.name() + " " + element.id();
    }

    private static void collect(Element element, String around, Map<String, String> values) {
        String object = object(element, around);
        for (Element child : element.children()) {
            if (isSecret(child) || child.attribute("value", "").equals("lrm://")) {
                names(object, element, child).forEach(n -> values.putIfAbsent(n, child.attribute("value", "")));
            }
            collect(child, object, values);
        }
    }

    private static Element restored(Element element, String around, Map<String, String> values) {
        String object = object(element, around);
        return element.mapChildren(child -> {
            Optional<String> value = isCovered(child)
                    ? names(object, element, child).stream()
                            .filter(values::containsKey)
                            .map(values::get)
                            .findFirst()
                    : Optional.empty();
            return restored(value.map(v -> child.with("value", v)).orElse(child), object, values);
        });
    }

    /** The name of a parameter that has come to have stars for its value and nothing else. */
    public static Optional<String> lost(Element stored, Element document) {
        return document.descendants()
                .filter(Secrets::isCovered)
                .filter(e -> stored.descendants().noneMatch(e::equals))
                .map(e -> e.attribute("name", "") + " (" + e.id() + ")")
                .findFirst();
    }
}
