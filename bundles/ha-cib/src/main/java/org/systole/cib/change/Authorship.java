package org.systole.cib.change;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.settings.AgentRecords;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.ReturningServices;
import org.systole.cib.view.Turns;

/**
 * Tells who wrote an {@code nvpair} or a constraint. The answer depends only on the document, so it is the same for
 * a cluster, a stored version and a file of any release (decision 0052).
 */
public final class Authorship {
    /** Ends the id of a pair that an agent has written. */
    public static final String AGENT_SUFFIX = AgentRecords.SUFFIX;

    static final Set<String> SETS =
            Set.of("cluster_property_set", "instance_attributes", "meta_attributes", "utilization");

    private static final String DATA_STATUS = "-data-status";
    private static final String PROMOTION_SCORE = "master-";

    /** The groups of settings that a replaced configuration treats differently. */
    public enum Kind {
        /** Written by a user, with a command or a file. */
        USER,
        /** An option that Systole sets for a new cluster. */
        INITIAL_OPTION,
        /** One of the {@link Holds}. It is exported, and a file ends it by stating another value. */
        HOLD,
        /** What the end of a hold has left, and has no effect. It is not exported, or it would end the next hold. */
        RELEASE,

        /** A move, a ban, an acknowledgement or a promotion score. It is not exported, but a file may set it. */
        TEMPORARY,
        /** What an agent, a fence handler or Systole has observed. It is not exported, and no file changes it. */
        RECORD,
        /** A running drill or reboot. It is a record that not even a replacement with Pacemaker's tools changes. */
        TURN;

        boolean isRecord() {
            return this == RECORD || this == TURN;
        }
    }

    private final List<Element> configurations;
    // Read on first use: few pairs need them, and they cost a walk over all resources.
    private Set<String> resources;
    private Set<String> inheritedNames;

    /** Takes the {@code <configuration>} elements whose settings will be classified. */
    Authorship(Element... configurations) {
        this.configurations = List.of(configurations);
    }

    private boolean isResource(String id) {
        if (resources == null) {
            resources = new TreeSet<>();
            configurations.stream()
                    .flatMap(configuration ->
                            configuration.childOrEmpty("resources").descendants())
                    .filter(element -> element.name().equals("primitive"))
                    .forEach(primitive -> resources.add(primitive.id()));
        }
        return resources.contains(id);
    }

    private boolean inherits(Element owner, String name) {
        if (inheritedNames == null) {
            inheritedNames = new TreeSet<>();
            configurations.stream().map(Holds::inheritedNames).forEach(inheritedNames::addAll);
        }
        return inheritedNames.contains(owner.id() + " " + name);
    }

    Kind ofPair(Element owner, Element set, Element pair) {
        String name = pair.attribute("name", "");
        if (pair.id().endsWith(AGENT_SUFFIX)) {
            return Kind.RECORD;
        }
        if (Holds.isHold(owner, set, pair)) {
            return Kind.HOLD;
        }
        if (Holds.isRelease(owner, set, pair) && !overrides(owner, set, name)) {
            return Kind.RELEASE;
        }
        return switch (owner.name()) {
            case "crm_config" -> ofProperty(name);
            case "node" -> ofNodeAttribute(name);
            default -> Kind.USER;
        };
    }

    private boolean overrides(Element owner, Element set, String name) {
        return owner.name().equals("template")
                || (!owner.name().equals("node") && inherits(owner, name))
                || owner.children(set.name())
                        .filter(other -> !other.id().equals(set.id()))
                        .anyMatch(other -> other.attribute("id-ref").isPresent()
                                || other.anyMatch(
                                        pair -> pair.attribute("name", "").equals(name)));
    }

    private static Kind ofProperty(String name) {
        return switch (name) {
            case "two-node", "no-quorum-grace", "failure-retry" -> Kind.INITIAL_OPTION;

            case "acknowledged-problems" -> Kind.TEMPORARY;
            case "plugin-crashes" -> Kind.RECORD;
            default -> AgentRecords.isProperty(name) ? Kind.RECORD : Kind.USER;
        };
    }

    private Kind ofNodeAttribute(String name) {
        if (name.equals(RebootTurn.ATTRIBUTE) || name.equals(ReturningServices.ATTRIBUTE)) {
            return Kind.TURN;
        }
        if (name.endsWith(DATA_STATUS) && isResource(name.substring(0, name.lastIndexOf(DATA_STATUS)))) {
            return Kind.RECORD;
        }
        return name.startsWith(PROMOTION_SCORE) && isResource(name.substring(PROMOTION_SCORE.length()))
                ? Kind.TEMPORARY
                : Kind.USER;
    }

    static Kind ofConstraint(Element constraint) {
        if (constraint.id().startsWith(Turns.DRILL_PREFIX)) {
            return Kind.TURN;
        }
        if (constraint.id().startsWith("drbd-fence-by-handler-")) {
            return Kind.RECORD;
        }
        return Stream.of("cli-prefer-", "cli-ban-", "cli-standby-").anyMatch(constraint.id()::startsWith)
                ? Kind.TEMPORARY
                : Kind.USER;
    }

    /** The part of a {@code <configuration>} that belongs in a file. */
    public static Element exported(Element configuration) {
        return new Authorship(configuration)
                .withPairs(configuration, kind -> isExported(kind) && kind != Kind.RELEASE, set -> null)
                .mapChildren(section -> section.name().equals("constraints")
                        ? section.mapChildren(constraint -> isExported(ofConstraint(constraint)) ? constraint : null)
                        : section);
    }

    /** The {@code <configuration>} with all its sets, but without the pairs whose ids a file must not take. */
    public static Element withExportedPairs(Element configuration) {
        return new Authorship(configuration).withPairs(configuration, Authorship::isExported, set -> set);
    }

    private Element withPairs(Element owner, Predicate<Kind> wanted, UnaryOperator<Element> ifEmptied) {
        return owner.mapChildren(child -> {
            if (!SETS.contains(child.name())) {
                return withPairs(child, wanted, ifEmptied);
            }
            List<Element> rest = child.children().stream()
                    .filter(pair -> wanted.test(ofPair(owner, child, pair)))
                    .toList();
            Element set = child.withChildren(rest);
            return rest.isEmpty() && !child.children().isEmpty() ? ifEmptied.apply(set) : set;
        });
    }

    private static boolean isExported(Kind kind) {
        return kind != Kind.TEMPORARY && !kind.isRecord();
    }
}
