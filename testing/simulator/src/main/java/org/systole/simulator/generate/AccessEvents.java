package org.systole.simulator.generate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.simulator.check.Resource;
import org.systole.simulator.cluster.SimulatedAgent;

/** Users, ACLs, and any command from a caller with restricted rights. */
final class AccessEvents {
    /** They are members of haclient, except while the cluster has a user of that name. */
    private static final List<String> ACCOUNTS = List.of("ana", "ola");

    private AccessEvents() {}

    static List<EventKind> events() {
        List<EventKind> commands = Stream.of(
                        ResourceEvents.repairs(),
                        ResourceEvents.moves(),
                        ResourceEvents.holds(),
                        MembershipEvents.ofNodes(),
                        ResourceEvents.edits(),
                        FencingGenerator.orders(),
                        FencingGenerator.ofDevices(),
                        EditEvents.events(),
                        SecretEvents.events(),
                        ProcedureEvents.events())
                .flatMap(List::stream)
                .toList();
        return List.of(
                EventKind.ifPossible(moment ->
                                moment.dice.chance(0.2) ? Optional.of(user(moment)) : restricted(moment, commands))
                        .times(5),
                EventKind.ifPossible(moment -> underAcls(moment, commands))
                        .times(8)
                        .inSequence());
    }

    private static Optional<String> restricted(Moment moment, List<EventKind> commands) {
        String user = moment.dice.chance(moment.configured.is("enable-acl") ? 0.8 : 0.3)
                ? moment.dice.pick(ACCOUNTS)
                : moment.dice.oneOf("viewer", "operator", "operator");
        return moment.dice
                .pick(commands)
                .draw()
                .apply(moment)
                .filter(step -> step.startsWith("root@") && !step.contains(" > "))
                .map(step -> user + step.substring("root".length()));
    }

    private static String user(Moment moment) {
        String name = moment.dice.pick(ACCOUNTS);
        String role = " " + moment.dice.oneOf("viewer", "operator");
        String password = " <<< " + SecretEvents.secret(moment);
        String line = moment.simulated().log.committed().users().user(name).isEmpty()
                ? "add " + name + role + password
                : moment.dice.oneOf("role " + name + role, "password " + name + password, "remove " + name);
        return moment.command(moment.dice.oneOf("root", "root", "root", "operator", name), "systole user " + line);
    }

    private static Optional<String> underAcls(Moment moment, List<EventKind> commands) {
        Dice dice = moment.dice;
        Element acls = moment.configured.xml().childOrEmpty("acls");
        if (dice.chance(acls.children().isEmpty() && namesakes(moment).isEmpty() ? 0.6 : 0.03)) {
            String name = dice.chance(0.3)
                    ? dice.pick(ACCOUNTS)
                    : moment.node(node -> dice.chance(0.1)
                                    || moment.simulated().log.committed().isWorker(node))
                            .map(NodeId::value)
                            .orElse("ana");
            return Optional.of(moment.command(
                    "systole resource create " + name + " " + SimulatedAgent.SERVICE + " op monitor interval=4s"));
        }
        if (acls.children().isEmpty() || dice.chance(0.1)) {
            return Optional.of(moment.command(
                    acls.children().isEmpty()
                            ? "cibadmin --modify --allow-create --xml-pipe <<< <configuration>" + acls(moment)
                                    + "</configuration>"
                            : "cibadmin --replace --scope acls --xml-pipe <<< " + acls(moment)));
        }
        if (!moment.configured.is("enable-acl")) {
            return Optional.of(moment.command("systole property set enable-acl=true"));
        }
        if (dice.chance(moment.follows("enable-acl=true") ? 0.4 : 0.1)) {
            return Optional.of(replacement(moment));
        }
        return dice.chance(0.6)
                ? restricted(moment, commands)
                : dice.any(acls.descendants()
                                .flatMap(permission -> permission.attribute("reference").stream())
                                .toList())
                        .map(name -> onName(moment, name));
    }

    /** A change that may omit {@code enable-acl}, or delete a resource that a permission refers to. */
    private static String replacement(Moment moment) {
        return switch (moment.dice.between(0, 5)) {
            case 0, 1 -> EditEvents.rollback(moment);
            case 2 ->
                moment.simulated().records.files.containsKey("cib.xml")
                        ? moment.change("cibadmin --replace --scope configuration --xml-file cib.xml")
                        : moment.command("cibadmin --query --scope configuration > cib.xml");
            case 3 ->
                moment.command("systole property " + moment.dice.oneOf("unset enable-acl", "set enable-acl=false"));
            default ->
                moment.dice
                        .any(namesakes(moment))
                        .or(moment::primitive)
                        .map(id -> moment.change("systole resource delete " + id + " --force"))
                        .orElseGet(() -> EditEvents.rollback(moment));
        };
    }

    /** The resources that have the name of a node or of an account. */
    private static List<String> namesakes(Moment moment) {
        return moment.configured.tops().stream()
                .map(Resource::id)
                .filter(id -> ACCOUNTS.contains(id) || id.matches("node\\d+"))
                .toList();
    }

    /** A command on something that has the name in a permission. */
    private static String onName(Moment moment, String name) {
        List<String> lines = new ArrayList<>(List.of(
                "systole resource meta " + name + " priority=2",
                "systole resource cleanup " + name,
                "systole resource delete " + name + " --force"));
        if (ACCOUNTS.contains(name)) {
            lines.addAll(Collections.nCopies(
                    3,
                    "cibadmin --modify --xml-text '<acl_target id=\"" + name + "\"><role id=\"all\"/></acl_target>'"));
        }
        if (moment.cluster.nodes().stream().anyMatch(node -> node.value().equals(name))) {
            Stream.of("standby %s", "attribute set %s rack=b", "attribute set %s rack=b --until-reboot", "drain %s")
                    .forEach(line -> lines.add("systole " + line.formatted(name)));
        }
        return moment.command(moment.dice.pick(ACCOUNTS), moment.dice.pick(lines));
    }

    private static String acls(Moment moment) {
        StringBuilder xml = new StringBuilder(
                "<acls><acl_role id='all'><acl_permission id='all-1' kind='write' xpath='/cib'/></acl_role>");
        for (String account : ACCOUNTS) {
            List<String> permissions = new ArrayList<>(List.of("kind='read' xpath='/cib'"));
            namesakes(moment).forEach(name -> permissions.add("kind='write' reference='" + name + "'"));
            IntStream.range(0, moment.dice.between(1, 3)).forEach(any -> permissions.add(permission(moment)));
            xml.append("<acl_role id='of-" + account + "'>");
            IntStream.range(0, permissions.size())
                    .forEach(i ->
                            xml.append("<acl_permission id='" + account + "-" + i + "' " + permissions.get(i) + "/>"));
            xml.append("</acl_role><acl_target id='" + account + "'><role id='of-" + account + "'/></acl_target>");
        }
        return xml + moment.dice.maybe(0.5, "<acl_group id='systole-operator'><role id='of-ola'/></acl_group>")
                + "</acls>";
    }

    /** {@link org.systole.simulator.check.RightsCheck} must understand these forms. */
    private static String permission(Moment moment) {
        Dice dice = moment.dice;
        String kind = "kind='" + dice.oneOf("write", "write", "write", "write", "read", "deny") + "' ";
        return moment.resource()
                .filter(any -> dice.chance(0.4))
                .map(id -> kind + "reference='" + id + "'")
                .orElseGet(() -> "kind='write' xpath=\""
                        + dice.oneOf(
                                "//nvpair[@name='target-role']",
                                "//nvpair[@name='size']",
                                "//node[@uname='" + moment.node() + "']",
                                "//constraints",
                                "//resources",
                                "//nodes",
                                "//rsc_location")
                        + "\"");
    }
}
