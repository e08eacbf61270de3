package org.systole.core.command.operation;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.change.Authorship;
import org.systole.cib.change.Increment;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.SettingsTable;
import org.systole.cib.verify.Values;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.CallerEnvironment;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;

/**
 * Reads, sets and deletes one {@code nvpair} of an object or a section of the configuration.
 *
 * @param kind the element name of the sets
 * @param defaultSet the id of the set for a new pair
 */
public record PairSelection(
        Session session, Element owner, String kind, String defaultSet, String name, PairFilter filter) {
    /** A cluster option, or a default for resources or operations. */
    public static PairSelection ofSection(Session session, String section, String name, PairFilter filter) {
        Element owner = session.cib().childOrEmpty("configuration").childOrEmpty(section);
        return section.equals("crm_config")
                ? new PairSelection(session, owner, "cluster_property_set", "cib-bootstrap-options", name, filter)
                : new PairSelection(session, owner, "meta_attributes", section + "-options", name, filter);
    }

    static PairSelection ofResource(Session session, Element resource, String kind, String name, PairFilter filter) {
        return new PairSelection(session, resource, kind, resource.id() + "-" + kind, name, filter);
    }

    /** The owner's sets without a rule, or all if each has one. */
    List<Element> generalSets() {
        List<Element> general =
                owner.children(kind).filter(set -> set.child("rule").isEmpty()).toList();
        return general.isEmpty() ? owner.children(kind).toList() : general;
    }

    /** Selects the first of these sets that has the name, or else the first, so that a change adds no set. */
    PairSelection within(List<Element> sets) {
        String id = Stream.concat(
                        sets.stream().filter(set -> pairsIn(set).findAny().isPresent()), sets.stream())
                .map(Element::id)
                .findFirst()
                .filter(found -> !found.isEmpty())
                .orElse(defaultSet);
        return new PairSelection(
                session, owner, kind, id, name, new PairFilter(Optional.of(id), Optional.empty(), Optional.empty()));
    }

    public PairSelection withinGeneralSets() {
        return within(generalSets());
    }

    private Stream<Element> pairsIn(Element set) {
        return set.children("nvpair")
                .filter(pair -> pair.attribute("name", "").equals(name)
                        && filter.id().orElse(pair.id()).equals(pair.id()));
    }

    /** Each match, as its set with only the rule and that pair. */
    public List<Element> matches() {
        return owner.children(kind)
                .filter(filter::accepts)
                .flatMap(set -> pairsIn(set)
                        .map(pair ->
                                set.withChildren(set.children("rule").toList()).and(pair)))
                .toList();
    }

    private Optional<Element> match() throws Refusal {
        List<Element> matches = matches();
        if (filter.setOption().isEmpty()) {
            return matches.stream()
                    .filter(set -> filter.set().isPresent() || set.child("rule").isEmpty())
                    .findFirst();
        }
        if (matches.size() > 1) {
            throw new Refusal(
                    ExitCode.MULTIPLE,
                    "Several sets have '" + name + "'; select one with "
                            + filter.setOption().get() + ": "
                            + matches.stream().map(Element::id).collect(Collectors.joining(", ")) + ".");
        }
        return matches.stream().findFirst();
    }

    Optional<Element> pair() throws Refusal {
        return match().flatMap(set -> set.child("nvpair"));
    }

    Optional<String> value() throws Refusal {
        return pair().map(pair -> pair.attribute("value", ""));
    }

    /** For a value, the set with the pair in it, as the payload of a change. */
    Function<String, Element> setter() throws Refusal {
        Optional<Element> match = match();
        String set = match.map(Element::id).or(filter::set).orElse(defaultSet);
        String id = pair().map(Element::id)
                .or(filter::id)
                .orElseGet(() -> set + "-" + Values.toId(name) + (isRecordedByAgent() ? Authorship.AGENT_SUFFIX : ""));
        if (filter.set().isEmpty()
                && match.flatMap(found -> found.child("rule")).isPresent()) {
            session.warn("Warning: " + name + " is in the set " + set + ", which applies only while its rule holds.");
        }
        return value -> Element.of(kind, "id", set).and(Element.of("nvpair", "id", id, "name", name, "value", value));
    }

    /** Wraps a set in its owner, as the payload of a change. */
    private Element inOwner(Element set) {
        return (owner.id().isEmpty() ? Element.of(owner.name()) : Element.of(owner.name(), "id", owner.id())).and(set);
    }

    /** Sets the pair to a value, or applies an {@link Increment} to it. */
    public ExitCode set(String asked) throws Refusal {
        return updateAsAgent(asked)
                ? ExitCode.OK
                : new PairUpdate(session, Operation.MODIFY_OR_CREATE, setter().andThen(this::inOwner))
                        .submit(asked, value());
    }

    /** The payload of a change that sets the pair to exactly this value. */
    public Element payload(String value) throws Refusal {
        return inOwner(setter().apply(value));
    }

    /**
     * Deletes the pair.
     *
     * @param label what the report of the deletion calls it
     * @param absent the message if it does not exist
     */
    public ExitCode delete(String label, String absent) throws Refusal {
        Optional<Element> pair = pair();
        if (pair.isEmpty()) {
            return session.unchanged(absent + "; nothing to do.");
        }
        session.delete("nvpair", pair.get().id());
        session.done("Deleted " + label + ": id=" + pair.get().id() + " name=" + name);
        return ExitCode.OK;
    }

    /**
     * If an agent changes a pair that is not marked as an agent's yet, sets the value and marks the pair.
     *
     * @return whether it has done so; otherwise the caller must set the value
     */
    boolean updateAsAgent(String value) throws Refusal {
        Optional<Element> unmarked = pair().filter(pair -> !pair.id().endsWith(Authorship.AGENT_SUFFIX)
                && !pair.attribute("value", value).equals(value));
        if (unmarked.isEmpty() || Increment.parse(value).isPresent() || !isRecordedByAgent()) {
            return false;
        }
        String id = unmarked.get().id();
        if (session.cib()
                .childOrEmpty("configuration")
                .descendants()
                .anyMatch(element -> element.attribute("id-ref", element.attribute("reference", ""))
                        .equals(id))) {
            return false;
        }
        // The agent on another node may have marked the pair meanwhile.
        String marked = id + Authorship.AGENT_SUFFIX;
        session.change(
                Operation.REPLACE,
                "/cib/configuration//nvpair[@id='" + id + "' or @id='" + marked + "']",
                Optional.of(unmarked.get().with("id", marked).with("value", value)));
        return true;
    }

    /** Options, meta attributes, standby and maintenance instruct the cluster, also when an agent sets them. */
    private boolean isRecordedByAgent() {
        boolean instruction = kind.equals("meta_attributes")
                || (owner.name().equals("node") && name.matches("standby|maintenance"))
                || (kind.equals("cluster_property_set")
                        && SettingsTable.find(Scope.CLUSTER, name).isPresent());
        return !instruction
                && filter.id().isEmpty()
                && CallerEnvironment.resource(session.terminal()).isPresent();
    }
}
