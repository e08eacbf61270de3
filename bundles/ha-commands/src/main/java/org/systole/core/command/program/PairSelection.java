package org.systole.core.command.program;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.change.Authorship;
import org.systole.cib.change.Increment;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.SettingsTable;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.CallerEnvironment;
import org.systole.core.command.session.Pairs;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;

/**
 * The {@code nvpair} of an object that a command means, given its name, {@code --set-name} and an XML id.
 *
 * @param kind the element name of the sets
 * @param defaultSet the id of the set for a new pair
 */
record PairSelection(Session session, Element owner, String kind, String defaultSet, String name) {
    private Optional<String> setName() {
        return session.words().value("set-name");
    }

    private Optional<String> pairId() {
        return session.words().value("nvpair").or(() -> session.words().value("id"));
    }

    /** Each match, as its set with only the rule and that pair. */
    List<Element> matches() {
        return owner.children(kind)
                .filter(set -> setName().orElse(set.id()).equals(set.id()))
                .flatMap(set -> set.children("nvpair")
                        .filter(pair -> pair.attribute("name", "").equals(name)
                                && pairId().orElse(pair.id()).equals(pair.id()))
                        .map(pair ->
                                set.withChildren(set.children("rule").toList()).and(pair)))
                .toList();
    }

    private Optional<Element> match() throws Refusal {
        List<Element> matches = matches();
        // systole commands, MBeans and the console cannot name a set, and mean the one that always applies.
        if (session.program().equals("systole") || !session.terminal().way().matches("socket|file")) {
            return matches.stream()
                    .filter(set -> setName().isPresent() || set.child("rule").isEmpty())
                    .findFirst();
        }
        if (matches.size() > 1) {
            throw new Refusal(
                    ExitCode.MULTIPLE,
                    "Several sets have '" + name + "'; select one with "
                            + (session.program().equals("crm_resource") ? "crm_resource" : "crm_attribute")
                            + " --set-name: "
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
        String set = match.map(Element::id).or(this::setName).orElse(defaultSet);
        String id = pair().map(Element::id)
                .or(this::pairId)
                .orElseGet(() -> set + "-" + Pairs.xmlId(name) + (isRecordedByAgent() ? Authorship.AGENT_SUFFIX : ""));
        if (setName().isEmpty() && match.flatMap(found -> found.child("rule")).isPresent()) {
            session.warn("Warning: " + name + " is in the set " + set + ", which applies only while its rule holds.");
        }
        return value -> Element.of(kind, "id", set).and(Element.of("nvpair", "id", id, "name", name, "value", value));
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
        if (session.cib().childOrEmpty("configuration").descendants().anyMatch(element -> element.attribute(
                        "id-ref", element.attribute("reference", ""))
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
                && pairId().isEmpty()
                && CallerEnvironment.resource(session.terminal()).isPresent();
    }
}
