package org.systole.cib.change;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.change.Authorship.Kind;

/**
 * Carries the settings that no user wrote from a {@code <configuration>} into the one that replaces it. They keep their
 * positions, so a repeated replacement changes nothing. They are removed with their resource or node. It also carries
 * the {@link ProtectiveOptions} and the {@link Holds}.
 */
public final class SettingRetention {
    private static final int MAX_NAMED = 12;

    /** Where the new configuration comes from, which decides what is retained. */
    public enum Source {
        /** A file, which says nothing about what it omits. */
        FILE,
        /** The edited XML of a version, from which a user may have deleted a move or a hold. */
        EDITOR,
        /** A stored version, which undoes all that users have done since, but ends no hold, ACLs or fencing. */
        HISTORY,
        /** Pacemaker's tools, which agents and fence handlers use too, and which do not know Systole's options. */
        CIBADMIN,
        /** The same with a copy of the current version, from which a user may have deleted a hold. */
        CIBADMIN_COPY,
        /** A request that replaces one object or set. */
        OBJECT,
        /** Any other request that changes less than a section. */
        PART;

        private Set<Kind> retained() {
            return switch (this) {
                case FILE ->
                    EnumSet.of(Kind.INITIAL_OPTION, Kind.HOLD, Kind.RELEASE, Kind.TEMPORARY, Kind.RECORD, Kind.TURN);
                case EDITOR -> EnumSet.of(Kind.INITIAL_OPTION, Kind.RECORD, Kind.TURN);
                case HISTORY -> EnumSet.of(Kind.HOLD, Kind.INITIAL_OPTION, Kind.RECORD, Kind.TURN);
                case CIBADMIN -> EnumSet.of(Kind.HOLD, Kind.INITIAL_OPTION, Kind.TURN);
                case CIBADMIN_COPY -> EnumSet.of(Kind.INITIAL_OPTION, Kind.TURN);
                case OBJECT -> EnumSet.of(Kind.HOLD);
                case PART -> EnumSet.noneOf(Kind.class);
            };
        }
    }

    private final Source source;
    private final Set<Kind> retained;
    private final Authorship authorship;
    private final SortedSet<String> protection;
    private final Map<String, Element> currentOwners = new TreeMap<>();
    private final Element wantedConfiguration;
    private final boolean hasSameResources;
    private final SortedSet<String> kept = new TreeSet<>();
    private final SortedSet<String> ignored = new TreeSet<>();
    private final SortedSet<String> holds = new TreeSet<>();
    private final Element configuration;
    private Set<String> targets;
    private int holdPairs;

    /** Takes two {@code <configuration>} elements. */
    public SettingRetention(Element current, Element wanted, Source source) {
        this.source = source;
        this.retained = source.retained();
        this.authorship = new Authorship(current, wanted);
        this.protection = source == Source.HISTORY
                ? ProtectiveOptions.ended(current, wanted)
                : ProtectiveOptions.omitted(current, wanted);
        this.wantedConfiguration = wanted;
        // A stored version loses the pairs that contradict a hold, even in resources that are the same.
        this.hasSameResources = source != Source.HISTORY
                && current.children("resources")
                        .toList()
                        .equals(wanted.children("resources").toList());
        current.mapChildren(section -> isUnchanged(section) ? null : section)
                .descendants()
                .filter(element -> element.name().equals("constraints")
                        || sets(element).findAny().isPresent())
                .forEach(owner -> currentOwners.put(key(owner), owner));
        Element result = retain(withDefaultsSection(withoutProtectiveOptions(wanted)));
        Element stated = source == Source.HISTORY ? Element.of("configuration") : wanted;
        this.configuration = retained.contains(Kind.HOLD)
                ? Holds.followingPrimitives(current, stated, result, this::noteHold)
                : result;
    }

    /** The section is optional, so the holds in it may lack their owner. */
    private Element withDefaultsSection(Element wanted) {
        Element empty = Element.of("rsc_defaults");
        Element defaults = currentOwners.getOrDefault(key(empty), empty);
        boolean isNeeded = retained.contains(Kind.HOLD)
                && wanted.child(empty.name()).isEmpty()
                && sets(defaults)
                        .anyMatch(set -> set.children("nvpair").anyMatch(pair -> Holds.isHold(defaults, set, pair)));
        return isNeeded ? wanted.and(empty) : wanted;
    }

    private Element withoutProtectiveOptions(Element wanted) {
        if (protection.isEmpty()) {
            return wanted;
        }
        return wanted.replacing(wanted.childOrEmpty("crm_config")
                .mapChildren(set -> set.mapChildren(pair -> {
                    String name = pair.attribute("name", "");
                    if (!protection.contains(name)) {
                        return pair;
                    }
                    noteKept(name);
                    return null;
                })));
    }

    /** The wanted configuration with the retained settings. */
    public Element configuration() {
        return configuration;
    }

    /** One line that says where the result differs from what was wanted; empty if it does not. */
    public Optional<String> summary() {
        List<String> sentences = new ArrayList<>();
        if (!kept.isEmpty()) {
            sentences.add("Kept, because only an explicit command removes them: " + names(kept) + ".");
        }
        protection.stream()
                .filter(name -> kept.contains(name))
                .forEach(name ->
                        sentences.add("To switch " + name + " off, run: systole property set " + name + "=false."));
        if (!holds.isEmpty()) {
            sentences.add("These holds stay: " + names(holds) + ". To end one, set its value, or use systole resource"
                    + " enable, resource manage, maintenance off or online.");
        }
        if (!ignored.isEmpty()) {
            sentences.add("Not written, because an agent, a fence handler or Systole maintains them: " + names(ignored)
                    + ".");
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    private static String names(SortedSet<String> names) {
        return names.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
    }

    private boolean isUnchanged(Element section) {
        return hasSameResources && section.name().equals("resources");
    }

    private Element retain(Element wanted) {
        if (wanted.name().equals("nvpair") || isUnchanged(wanted)) {
            return wanted;
        }
        Element current = currentOwners.getOrDefault(key(wanted), Element.of(wanted.name()));
        if (wanted.name().equals("constraints")) {
            return retainConstraints(current, wanted);
        }
        int earlier = holdPairs;
        Element result = retainPairs(current, withoutChangedRecords(current, wanted.mapChildren(this::retain)));
        // YAML has no empty sets and no order of sets, so an object that lacked only a hold can differ in those.
        boolean isSame = source == Source.FILE
                && holdPairs > earlier
                && !current.children().isEmpty()
                && normalized(result).equals(normalized(current));
        return isSame ? current : result;
    }

    private Element retainConstraints(Element current, Element wanted) {
        List<Element> result = new ArrayList<>();
        for (Element constraint : wanted.children()) {
            Kind kind = Authorship.ofConstraint(constraint);
            boolean stored = retained.contains(kind) && current.children().contains(constraint);
            if (isRecord(kind) && !stored) {
                ignored.add(constraint.id());
            } else if (!stored || hasTarget(constraint)) {
                result.add(constraint);
            }
        }
        for (int index = 0; index < current.children().size(); index++) {
            Element constraint = current.children().get(index);
            if (retained.contains(Authorship.ofConstraint(constraint))
                    && hasTarget(constraint)
                    && result.stream().noneMatch(other -> other.id().equals(constraint.id()))) {
                result.add(Math.min(index, result.size()), constraint);
                noteKept(constraint.id());
            }
        }
        return wanted.withChildren(result);
    }

    private boolean hasTarget(Element constraint) {
        if (targets == null) {
            targets = new TreeSet<>();
            Stream.of("resources", "tags")
                    .flatMap(
                            section -> wantedConfiguration.childOrEmpty(section).descendants())
                    .forEach(element -> targets.add(element.id()));
        }
        return constraint.attribute("rsc").map(targets::contains).orElse(true);
    }

    private Element withoutChangedRecords(Element current, Element wanted) {
        return wanted.mapChildren(set -> {
            if (!Authorship.SETS.contains(set.name())) {
                return set;
            }
            Element rest = set.mapChildren(pair -> changesRecord(current, set, pair) ? null : pair);
            boolean emptied = rest.children().isEmpty() && !set.children().isEmpty();
            return emptied && indexOf(current, set) < 0 ? null : rest;
        });
    }

    private boolean changesRecord(Element current, Element set, Element pair) {
        List<Element> stored = namesakes(current, set, pair).toList();
        boolean changes = !stored.contains(pair)
                && Stream.concat(Stream.of(pair), stored.stream())
                        .anyMatch(candidate -> isRecord(authorship.ofPair(current, set, candidate)));
        if (changes
                && stored.stream().noneMatch(other -> other.attribute("value").equals(pair.attribute("value")))) {
            ignored.add(pair.attribute("name", pair.id()));
        }
        return changes;
    }

    private Element retainPairs(Element current, Element wanted) {
        Element result = wanted;
        for (Element set : sets(current).toList()) {
            for (Element pair : set.children()) {
                Kind kind = authorship.ofPair(current, set, pair);
                boolean protects =
                        current.name().equals("crm_config") && protection.contains(pair.attribute("name", ""));
                if (retained.contains(kind) && (kind == Kind.HOLD || kind == Kind.RELEASE)) {
                    result = retainHoldPair(current, set, pair, result);
                    holdPairs++;
                } else if ((protects || retained.contains(kind))
                        && namesakes(wanted, set, pair).noneMatch(given -> !kind.isRecord() || given.equals(pair))) {
                    result = insert(result, indexOf(current, set), set, pair);
                    noteKept(pair.attribute("name", pair.id()));
                }
            }
        }
        return result;
    }

    /** A stored version states nothing about a hold that began later, even if it has another value. */
    private Element retainHoldPair(Element current, Element set, Element pair, Element wanted) {
        Predicate<Element> isPlain =
                other -> other.name().equals(set.name()) && other.child("rule").isEmpty();
        Predicate<Element> isNamesake = other -> other.attribute("name").equals(pair.attribute("name"));
        Element rest = source != Source.HISTORY
                ? wanted
                : wanted.mapChildren(other -> isPlain.test(other)
                        ? other.mapChildren(
                                given -> isNamesake.test(given) && !Holds.isHold(wanted, other, given) ? null : given)
                        : other);
        boolean isHold = Holds.isHold(current, set, pair);
        boolean isStated = rest.children(set.name())
                .filter(other -> !isHold || isPlain.test(other))
                .flatMap(other -> other.children("nvpair"))
                .anyMatch(isNamesake);
        if (isStated) {
            return rest;
        }
        if (isHold) {
            noteHold(current, pair);
        }
        return insert(rest, indexOf(current, set), set, pair);
    }

    private void noteHold(Element owner, Element pair) {
        String name = owner.attribute("uname", owner.attribute("id", owner.name()));
        holds.add(pair.attribute("name", "") + "=" + pair.attribute("value", "")
                + (owner.name().equals("crm_config") ? "" : " of " + name));
    }

    /** Without empty sets, and without the order of children that have different names. */
    private static Element normalized(Element element) {
        return element.withChildren(element.children().stream()
                .filter(child -> !Authorship.SETS.contains(child.name())
                        || !child.children().isEmpty()
                        || child.attribute("id-ref").isPresent())
                .sorted(Comparator.comparing(child ->
                        child.name().equals("nvpair") ? "nvpair " + child.attribute("name", "") : child.name()))
                .map(SettingRetention::normalized)
                .toList());
    }

    private void noteKept(String name) {
        if (!ignored.contains(name)) {
            kept.add(name);
        }
    }

    private static Element insert(Element owner, int position, Element set, Element pair) {
        List<Element> children = new ArrayList<>(owner.children());
        int index = indexOf(owner, set);
        if (index < 0) {
            index = Math.min(position, children.size());
            children.add(index, set.withChildren(set.children("rule").toList()));
        }
        List<Element> pairs = new ArrayList<>(children.get(index).children());
        pairs.add(Math.min(set.children().indexOf(pair), pairs.size()), pair);
        children.set(index, children.get(index).withChildren(pairs));
        return owner.withChildren(children);
    }

    private boolean isRecord(Kind kind) {
        return kind.isRecord() && retained.contains(kind);
    }

    private static Stream<Element> sets(Element owner) {
        return owner.children().stream().filter(child -> Authorship.SETS.contains(child.name()));
    }

    /** The pairs of the owner that set the same thing as the given one. */
    private static Stream<Element> namesakes(Element owner, Element set, Element pair) {
        return owner.children(set.name())
                .flatMap(other -> other.children("nvpair"))
                .filter(other -> other.attribute("name").equals(pair.attribute("name")));
    }

    private static int indexOf(Element owner, Element set) {
        return owner.children().stream().map(SettingRetention::key).toList().indexOf(key(set));
    }

    private static String key(Element element) {
        return element.name() + " " + element.attribute("uname", element.id());
    }
}
