package org.systole.core.state.secret;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.verify.Renames;
import org.systole.cib.verify.Secrets;
import org.systole.cib.view.Configuration;
import org.systole.core.state.KeptSecrets;

/**
 * Finds the secrets for a rollback. It follows each owner of the earlier version through the later ones, across renames
 * and deletions, because its name alone may now belong to another server.
 */
public final class RollbackSecrets {
    private final KeptSecrets stored;
    private final List<Trail> trails;
    private final Element restored;
    private Version last;

    private record Version(CibVersion number, Element configuration, SortedMap<ResourceId, Element> owners) {
        Version(CibVersion number, Element configuration) {
            this(number, configuration, SecretReferences.owners(configuration));
        }
    }

    /** Starts at the version to restore. */
    public RollbackSecrets(KeptSecrets stored, CibVersion version, Element configuration) {
        this.stored = stored;
        this.restored = configuration;
        this.last = new Version(version, configuration);
        this.trails = last.owners().entrySet().stream()
                .flatMap(owner -> SecretReferences.in(owner.getValue())
                        .map(pair -> new KeptSecrets.Key(owner.getKey(), pair.attribute("name", ""))))
                .distinct()
                .map(Trail::new)
                .toList();
    }

    /** Whether the version refers to no secret. */
    public boolean isEmpty() {
        return trails.isEmpty();
    }

    /** Continues with a later {@code <configuration>}. The last call must give the current one. */
    public void advance(CibVersion version, Element configuration) {
        Version next = new Version(version, configuration);
        Map<String, String> renames = Renames.between(last.configuration(), configuration);
        trails.forEach(trail -> trail.advance(next, renames));
        last = next;
    }

    /** Those that the rollback must store. */
    public KeptSecrets values() {
        KeptSecrets values = KeptSecrets.NONE;
        for (Trail trail : trails) {
            if (trail.replaced.isPresent() || !(trail.isInPlace() && stored.has(trail.wanted))) {
                values = values.with(trail.wanted.owner(), trail.wanted.name(), trail.value());
            }
        }
        return values;
    }

    /** A secret whose owner's name belongs to another object now. One of the two would get the other's value. */
    public Optional<KeptSecrets.Key> conflict() {
        Map<String, String> renames = Renames.between(last.configuration(), restored);
        return trails.stream()
                .filter(trail -> last.owners().containsKey(trail.wanted.owner()) && !trail.isInPlace())
                .filter(trail -> !(trail.exists && trail.wanted.owner().value().equals(renames.get(trail.id.value()))))
                .filter(trail -> trail.value().isPresent() || stored.has(trail.wanted))
                .map(trail -> trail.wanted)
                .findFirst();
    }

    /** What has become of the owner of one secret. */
    private final class Trail {
        private final KeptSecrets.Key wanted;

        /** Under each of its names. An object that is created with one of them is the same owner. */
        private final Map<ResourceId, Set<String>> definitions = new TreeMap<>();

        private final String wantedDefinition;

        /** The value that the wanted definition had, if a later change has replaced both. */
        private Optional<String> replaced = Optional.empty();

        private ResourceId id;
        private boolean exists = true;
        private boolean isNameTaken;
        private Optional<String> retained = Optional.empty();

        Trail(KeptSecrets.Key wanted) {
            this.wanted = wanted;
            this.id = wanted.owner();
            this.wantedDefinition = Renames.definition(last.owners().get(id));
        }

        void advance(Version next, Map<String, String> renames) {
            if (exists) {
                definitions
                        .computeIfAbsent(id, any -> new TreeSet<>())
                        .add(Renames.definition(last.owners().get(id)));
                if (renames.containsKey(id.value())) {
                    id = new ResourceId(renames.get(id.value()));
                    return;
                }
                stored.replaced(new KeptSecrets.Key(id, wanted.name()), last.number(), next.number())
                        .ifPresent(value -> replace(value, next.owners().get(id)));
            }
            // This also reveals a deletion in a version that the node has not stored.
            Optional<String> ended = isNameTaken
                    ? Optional.empty()
                    : stored.retained(new KeptSecrets.Key(id, wanted.name()), last.number(), next.number());
            retained = ended.or(() -> retained);
            if (!exists || ended.isPresent() || !next.owners().containsKey(id)) {
                Optional<ResourceId> again = definitions.keySet().stream()
                        .filter(name -> next.owners().containsKey(name)
                                && definitions
                                        .get(name)
                                        .contains(
                                                Renames.definition(next.owners().get(name))))
                        .findFirst();
                exists = again.isPresent();
                id = again.orElse(id);
                isNameTaken = !exists && (isNameTaken || next.owners().containsKey(id));
            }
        }

        /** A change that returns to the wanted definition brings the latest secret for it. */
        private void replace(String previous, Element next) {
            boolean returns = next != null
                    && Renames.definition(next).equals(wantedDefinition)
                    && !Renames.definition(last.owners().get(id)).equals(wantedDefinition);
            replaced = returns ? Optional.empty() : replaced.or(() -> Optional.of(previous));
        }

        boolean isInPlace() {
            return exists && id.equals(wanted.owner());
        }

        Optional<String> value() {
            return replaced.or(() -> isNameTaken
                    ? retained
                    : stored.value(id, wanted.name()).or(this::configured).or(() -> retained));
        }

        /** The value may have been moved from the store into the configuration. */
        private Optional<String> configured() {
            return Configuration.of(Element.of("cib").and(last.configuration()))
                    .primitive(id)
                    .filter(primitive -> !primitive.parametersVary())
                    .map(primitive -> primitive.parameters().get(wanted.name()))
                    .filter(value -> Secrets.isStorable(wanted.name(), value));
        }
    }
}
