package org.systole.core.command.access;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.LazyStatus;
import org.systole.core.console.PluginView;
import org.systole.core.model.Leadership;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Votes;
import org.systole.core.state.secret.MissingSecrets;
import org.systole.core.status.AssumedCluster;
import org.systole.core.status.StatusModel;

/**
 * What is left of a snapshot for somebody who may read only a part of its document. With a resource that is hidden its
 * history is, too. A report of the rest is made where nothing else of the state is hidden: without a node's status, for
 * one, the node would look as if it were down.
 */
final class Excerpt {
    private static final Set<String> REPORTED = Set.of("crm_config", "nodes", "resources");

    private final Set<String> hidden;

    private Excerpt(Set<String> hidden) {
        this.hidden = hidden;
    }

    /** @param readable what the caller may read of the document */
    static Snapshot of(Snapshot whole, Element readable, String caller) {
        Set<String> hidden = resources(whole.cib());
        Set<String> visible = resources(readable);
        hidden.removeAll(visible);
        Excerpt excerpt = new Excerpt(hidden);
        Element left = excerpt.withoutTraces(readable);
        boolean sayable = excerpt.state(excerpt.withoutTraces(whole.cib())).equals(excerpt.state(left));
        // Problems, waits and the reasons for fencings may name anything.
        Problem omitted = ProblemCode.STATUS_INCOMPLETE
                .of("", caller + " may read only a part of the configuration; the rest is omitted")
                .withRemedy("Read the status as a user who may read all of it.");
        StatusModel.Input input = new StatusModel.Input(
                left,
                whole.evaluationTime(),
                sayable
                        ? whole.votes()
                        : new Votes(1, Math.max(1, AssumedCluster.members(left).size())),
                List.of(omitted),
                sayable ? whole.agents() : new TreeMap<>(),
                Optional.empty(),
                whole.outages()
                        .restrictedTo(
                                service -> sayable && isFullyReadable(whole, service, hidden),
                                id -> sayable && visible.contains(id.value().replaceFirst(":\\d+$", ""))),
                List.of());
        String refusal = "permission denied: " + caller
                + " may read only a part of the cluster's state, so a status report would"
                + " be incorrect; use systole config xml to print the readable part.";
        return new Snapshot(
                whole.self(),
                left,
                sayable ? whole.leadership() : new Leadership(whole.leadership().term(), Optional.empty(), false),
                whole.quorate(),
                sayable ? whole.present() : new TreeSet<>(Set.of(whole.self())),
                Optional.empty(),
                PluginView.NONE,
                whole.keepsResources(),
                sayable
                        ? new LazyStatus(input, excerpt.fencing(whole)).with(whole.unreachable())
                        : new LazyStatus(input, List.of(), left, Optional.of(refusal)));
    }

    /** The record of an outage can name any resource of the service. */
    private static boolean isFullyReadable(Snapshot whole, String service, Set<String> hidden) {
        return whole.cib().childOrEmpty("configuration").childOrEmpty("resources").children().stream()
                .anyMatch(top -> top.id().equals(service) && !top.anyMatch(part -> hidden.contains(part.id())));
    }

    private List<FencingRecord> fencing(Snapshot whole) {
        return whole.fencing().stream()
                .map(f -> new FencingRecord(
                        f.target(),
                        f.how(),
                        hidden.contains(f.device()) ? "" : f.device(),
                        f.executor(),
                        f.outcome(),
                        "",
                        "",
                        f.started(),
                        f.ended()))
                .toList();
    }

    private static boolean isResource(Element element) {
        return element.name().matches("primitive|group|clone|master|bundle");
    }

    private static Set<String> resources(Element cib) {
        return cib.childOrEmpty("configuration")
                .childOrEmpty("resources")
                .descendants()
                .filter(Excerpt::isResource)
                .map(Element::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Element withoutTraces(Element cib) {
        return cib.mapChildren(section -> section.name().equals("status")
                ? withoutTrace(section)
                        .without(MissingSecrets.STATUS_ATTRIBUTE)
                        .without(MissingSecrets.ADOPTED_ATTRIBUTE)
                : section);
    }

    private Element withoutTrace(Element element) {
        return element.mapChildren(child -> isTrace(child) ? null : withoutTrace(child));
    }

    private boolean isTrace(Element element) {
        return switch (element.name()) {
            case "lrm_resource" -> hidden.contains(element.id().replaceFirst(":\\d+$", ""));
            case "nvpair" ->
                hidden.contains(element.attribute("name", "")
                        .replaceFirst("^(fail-count|last-failure|master|#restart)-", "")
                        .replaceFirst("[:#].*$", ""));
            default -> false;
        };
    }

    /** What reports are made of, without parameters and what is hidden as a whole. */
    private List<Element> state(Element cib) {
        Stream<Element> sections =
                cib.childOrEmpty("configuration").children().stream().filter(s -> REPORTED.contains(s.name()));
        return Stream.concat(sections, cib.children("status"))
                .map(Secrets::masked)
                .map(s -> s.name().equals("resources") ? bare(s) : s)
                .filter(s -> !s.children().isEmpty())
                .toList();
    }

    private Element bare(Element element) {
        return element.mapChildren(c ->
                c.name().equals("instance_attributes") || isResource(c) && hidden.contains(c.id()) ? null : bare(c));
    }
}
