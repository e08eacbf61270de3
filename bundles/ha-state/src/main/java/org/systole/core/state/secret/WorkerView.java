package org.systole.core.state.secret;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Derived;
import org.systole.cib.Element;
import org.systole.cib.verify.Secrets;
import org.systole.core.state.ClusterState;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.StoredFiles;
import org.systole.core.state.operation.ResourceRecord;

/**
 * Decides which secrets of a state a worker with the workers' key may read. {@code WorkerViewCodec} sends it nothing
 * else. See docs/internals/workers.md.
 */
public final class WorkerView {
    /** Only the scheduler causes these, and only within the scope. A worker can cause a probe of any resource. */
    private static final Set<String> SCHEDULED = Set.of("start", "promote", "demote", "migrate_from");

    private static final Derived<Element> MASKED = new Derived<>(Secrets::masked);
    private static final Derived<Boolean> HAS_REFERENCE = new Derived<>(object -> object.anyMatch(part ->
            part.attribute("template").isPresent() || part.attribute("id-ref").isPresent()));

    private final ClusterState state;
    private final NodeId worker;
    /** The resources that have left the worker's scope, and that it has yet to stop. */
    private final SortedSet<ResourceId> leaving = new TreeSet<>();

    /** Computed when it is needed; threads may compute it twice. */
    private volatile Element configuration;

    /** @param previous what the worker has received last, if that is known */
    public WorkerView(ClusterState state, NodeId worker, Optional<WorkerView> previous) {
        this.state = state;
        this.worker = worker;
        state.node(worker).resources().forEach((id, record) -> {
            if (!record.certainlyInactive()
                    && !record.isFenceDevice()
                    && !isInScope(state, id, worker)
                    && (wasScheduled(record)
                            || previous.filter(view -> view.reveals(id)).isPresent())) {
                leaving.add(KeptSecrets.owner(id));
            }
        });
        previous.filter(this::hasConfigurationOf).ifPresent(view -> configuration = view.configuration);
    }

    private static boolean wasScheduled(ResourceRecord record) {
        return record.history().values().stream()
                .anyMatch(line -> line.intervalMillis() == 0 && SCHEDULED.contains(line.operation()));
    }

    /** Whether the primitive is configured, is no fence device, and may run on the node. */
    public static boolean isInScope(ClusterState state, ResourceId resource, NodeId node) {
        return state.facts().of(resource).filter(fact -> !fact.fencing()).isPresent()
                && state.view().scopes().includes(KeptSecrets.owner(resource), node);
    }

    public ClusterState state() {
        return state;
    }

    public NodeId worker() {
        return worker;
    }

    public boolean reveals(ResourceId resource) {
        return leaving.contains(KeptSecrets.owner(resource)) || isInScope(state, resource, worker);
    }

    /** Whether both have the same configuration, and reveal the same of it. */
    @SuppressWarnings("ReferenceEquality")
    public // an unchanged configuration is the same object
    boolean hasConfigurationOf(WorkerView other) {
        return state.configuration() == other.state.configuration() && leaving.equals(other.leaving);
    }

    /**
     * The other secrets have stars, so that the worker does not report them as missing. Of the earlier values, it gets
     * only those that its own instances run with.
     */
    public KeptSecrets secrets() {
        SortedMap<ResourceId, SortedMap<String, String>> all =
                new TreeMap<>(state.secrets().all());
        SortedMap<KeptSecrets.Key, KeptSecrets.Lifetime> lifetimes =
                new TreeMap<>(state.secrets().lifetimes());
        Predicate<KeptSecrets.Key> isWithheld = key -> reveals(key.owner())
                ? state.secrets().isCopyUnusedOn(key, worker)
                : state.secrets().isCopy(key);
        lifetimes.keySet().removeIf(isWithheld);
        all.replaceAll((owner, values) -> {
            SortedMap<String, String> shown = new TreeMap<>(values);
            shown.keySet().removeIf(name -> isWithheld.test(new KeptSecrets.Key(owner, name)));
            if (!reveals(owner)) {
                shown.replaceAll((name, value) -> Secrets.STARS);
            }
            return shown;
        });
        return new KeptSecrets(all, lifetimes);
    }

    /** A shared file may contain passwords. */
    public StoredFiles files() {
        return state.files().revealedTo(this::reveals);
    }

    /** The {@code <configuration>} without alerts, whose recipients can contain tokens, and with masked secrets. */
    public Element configuration() {
        if (configuration == null) {
            Set<String> referenced = new TreeSet<>();
            Element result;
            int known;
            do {
                known = referenced.size();
                result = state.configuration().mapChildren(section -> switch (section.name()) {
                    case "alerts" -> section.withChildren(List.of());
                    case "nodes" -> section;
                    default ->
                        section.mapChildren(
                                object -> maskedObject(object, section.name().endsWith("_defaults"), referenced));
                });
            } while (referenced.size() > known);
            configuration = result;
        }
        return configuration;
    }

    /** Where it can, returns an element that other workers and later versions share, with its digest. */
    @SuppressWarnings("ReferenceEquality") // masking returns an element without secrets itself
    private Element maskedObject(Element object, boolean isDefault, Set<String> referenced) {
        Element hidden = MASKED.of(object);
        if (hidden == object && !HAS_REFERENCE.of(object)) {
            return object;
        }
        if (!isDefault && !object.anyMatch(part -> referenced.contains(part.id()) || isRevealedPrimitive(part))) {
            return hidden;
        }
        Element result = masked(object, isDefault, referenced);
        return result.equals(object) ? object : result;
    }

    private boolean isRevealedPrimitive(Element element) {
        return element.name().equals("primitive") && !element.id().isEmpty() && reveals(new ResourceId(element.id()));
    }

    /** Adds the ids of the templates and shared sets that revealed elements refer to. */
    private Element masked(Element element, boolean inherited, Set<String> referenced) {
        boolean revealed = switch (element.name()) {
            case "primitive", "group", "clone", "master" -> element.anyMatch(this::isRevealedPrimitive);
            default -> inherited || referenced.contains(element.id());
        };
        if (revealed) {
            element.attribute("template").ifPresent(referenced::add);
            element.attribute("id-ref").ifPresent(referenced::add);
        }
        Element own = revealed ? element : Secrets.covered(element);
        return own.children().isEmpty() ? own : own.mapChildren(child -> masked(child, revealed, referenced));
    }
}
