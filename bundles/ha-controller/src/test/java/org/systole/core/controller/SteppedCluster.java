package org.systole.core.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.controller.planning.Planning;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.operation.Intent;

/** Three members whose coordinator plans only when the test asks it to. */
public final class SteppedCluster {
    public final Members members;
    public final List<Intent> proposed = new ArrayList<>();
    private final Planning planning;

    public SteppedCluster(String resources, String constraints) {
        members = new Members(
                "<crm_config/><nodes/><resources>" + resources
                        + "<primitive id='power' class='stonith' type='x'/></resources><constraints>" + constraints
                        + "</constraints>",
                "ocf:x:Y",
                "stonith:x",
                "systole:node",
                LogLevel.WORD + LogLevel.NEWEST);
        planning = new Planning(members.known);
    }

    public static String primitive(String id, String content) {
        return "<primitive id='" + id + "' class='ocf' provider='x' type='Y'>" + content + "</primitive>";
    }

    public static String meta(String id, String name, String value) {
        return "<meta_attributes id='%s'><nvpair id='%s-v' name='%s' value='%s'/></meta_attributes>"
                .formatted(id, id, name, value);
    }

    public void set(NodeId node, String attribute, String value) {
        members.apply(new Entry.SetAttribute(node, attribute, Optional.of(value), 100));
    }

    /** Plans once, and begins what is due. */
    public List<String> step() {
        planning.askAgain();
        planning.made(members.plan(planning));
        List<Intent> due = planning.announced(planning.intents());
        if (!due.isEmpty()) {
            members.apply(new Entry.Intents(1, due, 100));
        }
        proposed.addAll(due);
        return due.stream()
                .filter(intent -> !intent.resource().value().equals("power"))
                .map(intent ->
                        intent.notice()
                                        .map(notice -> notice.when() + "-" + notice.about())
                                        .orElse(intent.operation()) + " " + intent.resource() + " " + intent.node())
                .toList();
    }

    /** Lets operations succeed one at a time, with a plan before each, until none is left. Returns what began. */
    public List<String> settle() {
        List<String> begun = new ArrayList<>();
        for (int round = 0; round < 100; round++) {
            begun.addAll(step());
            begun.addAll(step());
            var next = members.known.state.nodes().values().stream()
                    .filter(node -> node.online())
                    .flatMap(node -> node.resources().values().stream())
                    .flatMap(record -> record.pending().stream())
                    .findFirst();
            if (next.isEmpty()) {
                return begun;
            }
            Intent intent = next.get().intent();
            members.apply(new Entry.Results(
                    intent.node(), intent.incarnation(), List.of(Members.result(next.get(), intent.targetRc())), 101));
        }
        throw new AssertionError("the cluster does not settle: " + begun);
    }
}
