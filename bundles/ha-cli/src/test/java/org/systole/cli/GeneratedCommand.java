package org.systole.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A random call of one of Pacemaker's commands for a {@link GeneratedCib}, in current and older spellings. */
final class GeneratedCommand {
    private final Random random;
    private final List<String> arguments = new ArrayList<>();

    private GeneratedCommand(Random random) {
        this.random = random;
    }

    static List<String> next(Random random) {
        GeneratedCommand command = new GeneratedCommand(random);
        switch (random.nextInt(14)) {
            case 0, 1, 2, 3 -> command.parameter();
            case 4, 5 -> command.placement();
            case 6, 7, 8 -> command.attribute();
            case 9, 10 -> command.cibadmin();
            case 11 -> command.failCount();
            case 12 -> command.standby();
            default -> command.ticket();
        }
        return command.arguments;
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Adds one argument for each list of alternatives, which are separated by bars. */
    private void add(String... alternatives) {
        Stream.of(alternatives)
                .map(text -> any(List.of(text.split("\\|", -1))))
                .filter(text -> !text.isEmpty())
                .forEach(arguments::add);
    }

    private void sometimes(int oneIn, String... alternatives) {
        if (random.nextInt(oneIn) == 0) {
            add(alternatives);
        }
    }

    private String resource() {
        return random.nextInt(30) == 0 ? "absent" : any(GeneratedCib.RESOURCES);
    }

    private String node() {
        return random.nextInt(30) == 0 ? "absent" : any(GeneratedCib.NODES);
    }

    private void setOrId(String set, String name) {
        switch (random.nextInt(8)) {
            case 0, 1 -> add("-s|--set-name", set + "|" + set + "-extra|" + set + "-timed");
            case 2 -> add("-i", set + "-" + name + "|" + set + "-extra-" + name);
            default -> {}
        }
    }

    private void parameter() {
        String resource = resource();
        String kind = any(
                List.of("meta_attributes", "meta_attributes", "meta_attributes", "instance_attributes", "utilization"));
        boolean meta = kind.startsWith("m");
        String[] pair = any(meta
                        ? GeneratedCib.META
                        : kind.startsWith("u") ? GeneratedCib.CAPACITIES : GeneratedCib.PARAMETERS)
                .split("=", 2);
        add("crm_resource", "-r|--resource", resource, meta ? "-m|--meta" : kind.startsWith("u") ? "-z" : "");
        switch (random.nextInt(4)) {
            case 0 -> {
                add("-g|--get-parameter", pair[0]);
                return;
            }
            case 1 -> add("-d|--delete-parameter", pair[0]);
            default -> add("-p|--set-parameter", pair[0], "-v|--parameter-value", pair[1]);
        }
        setOrId(resource + "-" + kind, pair[0]);
        sometimes(8, "-f|--force");
    }

    private void placement() {
        add("crm_resource", "-r", resource());
        switch (random.nextInt(8)) {
            case 0 -> add("-W|--locate", "-Q|");
            case 1 -> add("-G|--get-property", "type|class|description");
            default -> {
                add("-M|--move|-B|--ban|-U|--clear");
                if (random.nextInt(4) > 0) {
                    add("-N|-H|--node", node());
                }
                sometimes(8, "--force");
            }
        }
    }

    private void attribute() {
        add("crm_attribute");
        String node = node();
        String set = "nodes-" + node.substring("node".length());
        List<String> choices = GeneratedCib.ATTRIBUTES;
        switch (random.nextInt(7)) {
            case 0, 1 -> {
                sometimes(2, "-t", "crm_config");
                set = "cib-bootstrap-options";
                choices = GeneratedCib.OPTIONS;
            }
            case 2 -> {
                add("-N", node, "-z");
                set += "-utilization";
                choices = GeneratedCib.CAPACITIES;
            }
            case 3 -> {
                add("-N", node, "--lifetime=reboot|--type=status");
                set = "";
            }
            default -> add("-N|-U|--node|--node-uname", node, "|--lifetime=forever|--type=nodes");
        }
        String[] pair = any(choices).split("=", 2);
        add("-n|--name|--attr-name", pair[0]);
        action(pair[1].matches("\\d+") ? pair[1] + "|value++|value+=3" : pair[1]);
        sometimes(6, "-d", "none");
        if (!set.isEmpty()) {
            setOrId(set, pair[0]);
        }
    }

    private void action(String value) {
        switch (random.nextInt(3)) {
            case 0 -> add("-G|--query|--get-value", "-q|");
            case 1 -> add("-D|--delete"); // --delete-attr wrongly requires an argument in Pacemaker 2.1.5

            default -> add("-v|--update|--attr-value", value);
        }
    }

    private void standby() {
        add("crm_standby", "-N|-U|--node", node());
        action("on|off|true|false");
        sometimes(2, "-l", "forever|reboot");
    }

    /** Pacemaker cannot clear a fail count in a file. */
    private void failCount() {
        add(
                "crm_failcount",
                "-r|--resource|--resource-id",
                "web|web|db|m1",
                "-N|-U",
                node(),
                "-G|--query|--get-value",
                "-q|-Q|");
        switch (random.nextInt(4)) {
            case 0 -> add("-n", "monitor", "-I", "10s|10|20s");
            case 1 -> add("-n", "start|monitor");
            default -> {}
        }
    }

    private void ticket() {
        add("crm_ticket", "-t|--ticket", "east|east|west");
        switch (random.nextInt(6)) {
            case 0 -> add("-G", "granted|standby|owner", "|--default=none");
            case 1 -> add("-S", "owner", "-v", "1|2");
            case 2 -> add("-D", "owner|standby");
            default -> add("-g|-r|-s|-a|-C", "-f|--force|");
        }
    }

    private void cibadmin() {
        String resource = resource();
        String[] pair = any(GeneratedCib.META).split("=", 2);
        String set = resource + "-meta_attributes";
        String nvpair = "<nvpair id='%s-%s' name='%s' value='%s'/>".formatted(set, pair[0], pair[0], pair[1]);
        String change = "-M|--modify|-R|--replace|-D|--delete";
        add("cibadmin");
        switch (random.nextInt(7)) {
            case 0 -> add(change, "-X", nvpair);
            case 1 ->
                add(
                        change,
                        "-o",
                        "resources",
                        "-X",
                        "<meta_attributes id='" + set + "'>" + nvpair + "</meta_attributes>");
            case 2 ->
                add(
                        change + "|-C|-C|-Mc",
                        "-o|--scope",
                        "constraints",
                        "-X",
                        "<rsc_location id='place' rsc='web' node='node2' score='" + random.nextInt(2) + "'/>");
            case 3 ->
                add(
                        change + "|-C|-C|-Mc",
                        "-o",
                        "resources",
                        "-X",
                        "<primitive id='new' class='ocf' provider='pacemaker' type='Dummy'/>");
            case 4 -> add("-D|-df", "-A|--xpath", "//*[@id='" + resource + "']//nvpair[@name='" + pair[0] + "']");
            case 5 -> add("-Q", "-A", "//*[@id='" + resource + "']/meta_attributes", "|-n|-e");
            default -> add("-Q|--query|-Ql", "-o", "nodes|constraints|rsc_defaults|op_defaults|crm_config");
        }
    }
}
