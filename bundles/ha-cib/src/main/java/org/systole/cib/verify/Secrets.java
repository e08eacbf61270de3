package org.systole.cib.verify;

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
import org.systole.support.Redaction;
import org.systole.support.SecretNames;
import org.systole.support.SecretRule;

/** Applies {@link SecretRule} to documents: shows them without their secrets, and restores those when they return. */
public final class Secrets {
    /** Part of the replicated state, so they must not change. */
    private static final Pattern DIGEST_NAMES =
            Pattern.compile("(?i)passw|passphrase|secret|community|token|authkey|\\Apass\\z");

    private static final Set<String> DIGEST_PREFIXES = Set.of("file:", "lrm://", "@", "env:", "secret:");

    /** What is shown in place of a secret. */
    public static final String STARS = SecretRule.STARS;

    private static final Set<String> SETS = Set.of("instance_attributes", "meta_attributes", "utilization");

    /** The attributes that hold free text. All others hold names, numbers or keywords. */
    private static final List<String> TEXTS = List.of("value", "description", "options", "run-command");

    private Secrets() {}

    /** Whether a pair of name and value holds a secret itself, and not only says where one is. */
    public static boolean inClear(String name, String value) {

        return SecretRule.isSecret(name, value);
    }

    /** The value as it may be shown. */
    public static String shown(String name, String value) {
        return SecretRule.shown(name, value);
    }

    /** What an agent has said, without the secrets that it was given.  */
    public static String redact(String text, Map<String, String> configured, Map<String, String> revealed) {
        return text.isEmpty()
                ? text
                : Redaction.ofParameters(configured, revealed).text(text);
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

    /** The element with stars for the secrets in its own attributes; the same object if it has none. */
    public static Element covered(Element element) {
        Element covered = element;
        for (String attribute : TEXTS) {
            String text = element.attribute(attribute, "");
            String shown = text.isEmpty() ? text : shown(nameOf(element, attribute), text);
            covered = shown.equals(text) ? covered : covered.with(attribute, shown);
        }
        return covered;
    }

    /** The given element with the stored one's attributes, where it has just their masked form. */
    public static Element uncovered(Element stored, Element given) {
        Element covered = covered(stored);
        Element result = given;
        for (String attribute : TEXTS) {
            if (isCovered(given, attribute) && given.attribute(attribute).equals(covered.attribute(attribute))) {
                result = result.with(attribute, stored.attribute(attribute, ""));
            }
        }
        return result;
    }

    /** The name by which the rule judges an attribute. */
    private static String nameOf(Element element, String attribute) {
        return switch (attribute.equals("value") ? element.name() : "") {
            case "nvpair" -> element.attribute("name", "");
            case "recipient" -> SecretRule.RECIPIENT;
            default -> "";
        };
    }

    private static boolean isCovered(Element element) {
        return TEXTS.stream().anyMatch(attribute -> isCovered(element, attribute));
    }

    private static boolean isCovered(Element element, String attribute) {
        return SecretRule.hasStars(nameOf(element, attribute), element.attribute(attribute, ""));
    }

    /** Whether an agent would get stars in place of a secret, also of one from the secret store. */
    public static boolean anyMasked(Map<String, String> parameters) {
        return parameters.entrySet().stream().anyMatch(p -> isMasked(p.getKey(), p.getValue()));
    }

    /** Whether the value, or a secret inside it, is replaced by stars. */
    public static boolean isMasked(String name, String value) {
        return value.equals(STARS) || SecretRule.hasStars(name, value);
    }

    /** Whether the secret store can take the value: it is complete, and does not only say where a secret is. */
    public static boolean isStorable(String name, String value) {
        return SecretRule.isLiteral(value) && !isMasked(name, value);
    }

    /** Whether there are stars in place of a part of a value. */
    public static boolean hasStarsInsideValues(Element element) {
        return element.anyMatch(
                part -> isCovered(part) && !part.attribute("value", "").equals(STARS));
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

    /** The places of a text. A parameter has two: in its set, which tools may rename, and in its object. */
    private static List<String> places(String object, Element parent, Element element, String attribute) {
        if (!element.name().equals("nvpair")) {
            String owner = element.id().isEmpty() ? object : element.id();
            return List.of(String.join("\0", "", element.name(), owner, attribute));
        }
        String name = element.attribute("name", "") + "\0" + attribute;
        return List.of(object + "\0" + parent.id() + "\0" + name, object + "\0" + name);
    }

    private static String object(Element element, String around) {
        return SETS.contains(element.name()) ? around : element.name() + " " + element.id();
    }

    private static void collect(Element element, String around, Map<String, String> values) {
        String object = object(element, around);
        for (Element child : element.children()) {
            for (String attribute : TEXTS) {
                String text = child.attribute(attribute, "");
                if (text.equals("lrm://") || SecretRule.containsSecret(nameOf(child, attribute), text)) {
                    places(object, element, child, attribute).forEach(place -> values.putIfAbsent(place, text));
                }
            }
            collect(child, object, values);
        }
    }

    private static Element restored(Element element, String around, Map<String, String> values) {
        String object = object(element, around);
        return element.mapChildren(child -> {
            Element result = child;
            for (String attribute : TEXTS) {
                if (isCovered(child, attribute)) {
                    String given = child.attribute(attribute, "");
                    Optional<String> stored = places(object, element, child, attribute).stream()
                            .filter(values::containsKey)
                            .map(values::get)
                            .findFirst();
                    Optional<String> text = given.equals(STARS)
                            ? stored
                            : stored.flatMap(old -> SecretRule.restored(nameOf(child, attribute), old, given));
                    result = result.with(attribute, text.orElse(given));
                }
            }
            return restored(result, object, values);
        });
    }

    /** The name of a parameter or element that has come to have stars for which no secret is stored. */
    public static Optional<String> lost(Element stored, Element document) {
        return document.descendants()
                .filter(Secrets::isCovered)
                .filter(e -> stored.descendants().noneMatch(e::equals))
                .map(e -> e.attribute("name", e.name()) + " (" + e.id() + ")")
                .findFirst();
    }
}
