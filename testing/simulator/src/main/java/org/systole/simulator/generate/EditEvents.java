package org.systole.simulator.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.simulator.check.Resource;
import org.systole.simulator.cluster.SimulatedAgent;

/** The commands that edit or replace the configuration, and Pacemaker's commands that no other generator has. */
final class EditEvents {
    private EditEvents() {}

    static List<EventKind> events() {
        return List.of(
                EventKind.of(moment -> moment.change("systole " + edit(moment))).times(3),
                EventKind.of(moment -> moment.change("systole batch" + moment.dice.maybe(0.3, " --force")) + " <<< "
                                + Stream.generate(() -> edit(moment))
                                        .limit(moment.dice.between(2, 4))
                                        .collect(Collectors.joining(" ;; "))
                                + moment.dice.maybe(0.2, " ;; resource delete absent"))
                        .times(2),
                EventKind.of(EditEvents::apply).times(3).inSequence(),
                EventKind.of(moment ->
                                moment.dice.chance(0.5) ? rollback(moment) : moment.change("systole " + edit(moment)))
                        .times(3),
                EventKind.ifPossible(moment -> moment.primitive().map(id -> pacemaker(moment, id)))
                        .times(2),
                EventKind.of(moment -> moment.command(attribute(moment))));
    }

    /** A line for a batch. */
    private static String edit(Moment moment) {
        List<String> lines = new ArrayList<>();
        settings(moment, lines);
        moment.primitive().ifPresent(id -> primitives(moment, id, lines));
        containers(moment, lines);
        alerts(moment, lines);
        return moment.dice.pick(lines);
    }

    private static void settings(Moment moment, List<String> lines) {
        Dice dice = moment.dice;
        lines.add("property set "
                + dice.oneOf(
                        "batch-limit=1",
                        "start-failure-is-fatal=true",
                        "failure-retry=true",
                        "cluster-recheck-interval=60s"));
        lines.add(
                moment.configured.is("stop-all-resources") || dice.chance(0.7)
                        ? "property unset stop-all-resources"
                        : "property set stop-all-resources=true");
        lines.add("resource defaults "
                + dice.oneOf("resource-stickiness=0", "resource-stickiness=300", "migration-threshold=2"));
        lines.add("resource op defaults timeout=" + dice.oneOf("30s", "60s"));
        moment.top().ifPresent(id -> lines.add("constraint create location " + id + " avoids " + moment.node()));
        dice.any(moment.configured
                        .constraints("rsc_location")
                        .filter(location -> location.attribute("node").isPresent()
                                && location.attribute("resource-discovery").isEmpty())
                        .toList())
                .ifPresent(location -> lines.add(
                        "constraint update " + location.id() + " score=" + dice.oneOf("10", "INFINITY", "-INFINITY")));
    }

    private static void primitives(Moment moment, String id, List<String> lines) {
        Dice dice = moment.dice;
        lines.add("resource update " + id + " " + dice.oneOf("size=3", "size=4", "size=", "size=large", "colour=2"));
        lines.add("resource update " + id + " op monitor interval=4s timeout=" + dice.oneOf("30s", "40s"));
        lines.add(
                dice.chance(0.5)
                        ? "resource update " + id + " op start timeout=30s"
                        : "resource remove-op " + id + " start");
        moment.top().ifPresent(whole -> lines.add("resource meta " + id + " part-of=" + whole));
        lines.add("resource delete " + id);
        lines.add("resource create n" + dice.between(1, 3) + " " + SimulatedAgent.SERVICE
                + dice.maybe(0.1, " size=large") + " op monitor interval=4s");
    }

    /** Only resources without dependencies join a container, so that no cycle arises. */
    private static void containers(Moment moment, List<String> lines) {
        Dice dice = moment.dice;
        Optional<String> free = moment.resource(resource -> resource.path().size() == 1
                && resource.agent().equals(SimulatedAgent.SERVICE)
                && isFree(moment, resource));
        Optional<Resource> group = dice.any(moment.configured.tops().stream()
                .filter(top -> top.element().name().equals("group"))
                .toList());
        free.ifPresent(id -> {
            lines.add("group create g" + id + " " + id);
            lines.add("clone create " + id);
            group.ifPresent(other -> lines.add("group add " + other.id() + " " + id
                    + dice.maybe(
                            0.5, " --before " + dice.pick(other.primitives()).id())));
        });
        group.ifPresent(one -> {
            lines.add(
                    one.primitives().size() > 1
                            ? "group remove " + one.id() + " "
                                    + dice.pick(one.primitives()).id()
                            : "group delete " + one.id());
            lines.add("group update " + one.id() + " meta resource-stickiness=" + dice.oneOf("0", "500"));
            lines.add("group delete " + one.id());
        });
        moment.resource(resource -> resource.element().name().equals("clone"))
                .ifPresent(id -> lines.add("clone update " + id + " "
                        + dice.oneOf("clone-max=1", "clone-max=2", "notify=true", "ordered=true")));
        moment.resource(resource -> resource.element().name().equals("clone")
                        && resource.primitives().get(0).agent().equals(SimulatedAgent.SERVICE)
                        && isFree(moment, resource))
                .ifPresent(id -> lines.add("clone delete " + id));
    }

    private static boolean isFree(Moment moment, Resource top) {
        return moment.configured.dependencies().stream()
                .noneMatch(need ->
                        need.primary().isIn(top.id()) != need.dependent().isIn(top.id()));
    }

    private static void alerts(Moment moment, List<String> lines) {
        boolean exists =
                !moment.configured.xml().childOrEmpty("alerts").children().isEmpty();
        lines.add(
                exists
                        ? moment.dice.oneOf(
                                "alert update mail recipient night",
                                "alert remove-recipient mail day",
                                "alert delete mail")
                        : "alert create mail /usr/local/bin/mail password=" + SecretEvents.secret(moment)
                                + " recipient day");
    }

    /** Exports the configuration, edits the file, or applies it, perhaps much later. */
    private static String apply(Moment moment) {
        Dice dice = moment.dice;
        if (!moment.simulated().records.files.containsKey("cluster.yaml") || dice.chance(0.1)) {
            return moment.command("systole config export > cluster.yaml");
        }
        if (dice.chance(0.2)) {
            return moment.command("sed "
                    + dice.oneOf(
                            "'(size: ).*' '$17'",
                            "'(size: ).*' '$1large'",
                            "'(stickiness: ).*' '$10'",
                            "'(?<!-)INFINITY' 100",
                            "'(?m)^ *password: .*' ''")
                    + " cluster.yaml");
        }
        return dice.chance(0.4)
                ? moment.change("systole " + edit(moment))
                : moment.change(
                        "systole apply -f cluster.yaml" + dice.maybe(0.6, " --prune") + dice.maybe(0.8, " --yes"));
    }

    /** Mostly undoes the last change. It never goes back before the first fence device or resource. */
    static String rollback(Moment moment) {
        long epoch = moment.simulated().log.committed().version().epoch();
        long oldest = moment.simulated().records.configuredEpoch;
        return moment.change("systole config rollback "
                + moment.simulated().log.committed().version().adminEpoch() + "."
                + Math.max(oldest, epoch - (moment.dice.chance(0.5) ? 1 : moment.dice.spread(6)))
                + moment.dice.maybe(0.85, " --yes"));
    }

    private static String pacemaker(Moment moment, String id) {
        Dice dice = moment.dice;
        if (dice.chance(0.2)) {
            return moment.simulated().records.files.containsKey("cib.xml") && dice.chance(0.7)
                    ? moment.change("cibadmin --replace --scope configuration --xml-file cib.xml")
                    : moment.command("cibadmin --query --scope configuration > cib.xml");
        }
        return moment.change(dice.oneOf(
                "crm_resource -r " + id + " -p size -v " + dice.oneOf("5", "6", "large"),
                "crm_resource -r " + id + " -d size",
                "crm_resource -r " + id + " --meta -d target-role",
                "crm_resource -r " + id + " --clear",
                "crm_resource -r " + id + " --delete -t primitive",
                "cibadmin --create --scope constraints --xml-text '<rsc_location id=\"prefer-" + id + "\" rsc=\""
                        + moment.configured.resource(id).orElseThrow().top().id() + "\" node=\"" + moment.node()
                        + "\" score=\"300\"/>'",
                "cibadmin --delete --xml-text '<rsc_location id=\"prefer-" + id + "\"/>'",
                "cibadmin --modify --xml-text '<primitive id=\"" + id + "\" description=\"edited\"/>'",
                "crm_master -r " + id + " -N " + moment.node() + " -l reboot -v " + dice.oneOf("7", "20"),
                "crm_attribute -n batch-limit " + dice.oneOf("-v 2", "-D")));
    }

    private static String attribute(Moment moment) {
        String node = " -N " + moment.node();
        return moment.dice.oneOf(
                "attrd_updater -n count -U value++" + node,
                "attrd_updater -n count -U value+=2" + node,
                "attrd_updater -n rack -U a --delay 2" + node,
                "attrd_updater -n rack -D" + node,
                "crm_attribute -n rack -v b -l " + moment.dice.oneOf("reboot", "forever") + node,
                "crm_attribute -n rack -D" + node);
    }
}
