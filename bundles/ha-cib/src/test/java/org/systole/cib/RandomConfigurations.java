package org.systole.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A configuration and a series of changes, drawn from a seed. Names, addresses and devices come from small sets, so
 * objects often refer to each other, collide, or are wrong.
 */
public final class RandomConfigurations {
    private static final int NAMES = 40;

    private final Random random;
    private int ids;

    public RandomConfigurations(long seed) {
        random = new Random(seed);
    }

    public Element first() {
        return Samples.cib(
                options(),
                random.nextInt(10) == 0 ? "" : node("n1") + node("n2"),
                repeat(random.nextInt(25), this::resource),
                repeat(random.nextInt(15), this::constraint),
                "<rsc_defaults>" + meta() + "</rsc_defaults><op_defaults/><tags>" + repeat(random.nextInt(2), this::tag)
                        + "</tags><fencing-topology>" + repeat(random.nextInt(2), this::level) + "</fencing-topology>");
    }

    /** One object is added, replaced or deleted. All others stay the same objects. */
    public Element next(Element cib) {
        return switch (random.nextInt(20)) {
            case 0, 1, 2 -> edit(cib, "crm_config", options());
            case 3 -> edit(cib, "nodes", node(any("n1", "n2", "n3")));
            case 4 -> edit(cib, "rsc_defaults", meta());
            case 5 -> edit(cib, "op_defaults", set("meta_attributes", pair("timeout", any("5s", "70s", "soon"))));
            case 6 -> edit(cib, "tags", tag());
            case 7, 8, 9, 10, 11, 12 -> edit(cib, "constraints", constraint());
            default -> edit(cib, "resources", resource());
        };
    }

    private Element edit(Element cib, String name, String object) {
        Element configuration = cib.childOrEmpty("configuration");
        Element section = configuration.childOrEmpty(name);
        List<Element> objects = new ArrayList<>(section.children());
        int kind = objects.isEmpty() ? 0 : random.nextInt(4);
        if (kind >= 2) {
            objects.remove(random.nextInt(objects.size()));
        }
        if (kind <= 2) {
            objects.add(random.nextInt(objects.size() + 1), Samples.parse(object));
        }
        return cib.replacing(configuration.replacing(section.withChildren(objects)));
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String repeat(int count, Supplier<String> part) {
        return String.join(
                "", IntStream.range(0, count).mapToObj(i -> part.get()).toList());
    }

    private String name() {
        return "r" + random.nextInt(NAMES);
    }

    private String id() {
        return random.nextInt(200) == 0 ? name() : "i" + ids++;
    }

    private String pair(String name, String value) {
        return random.nextInt(80) == 0
                ? "<nvpair id-ref='i" + random.nextInt(ids + 1) + "' name='" + name + "'/>"
                : "<nvpair id='" + id() + "' name='" + name + "' value='" + value + "'/>";
    }

    private String set(String tag, String pairs) {
        return "<" + tag + " id='" + id() + "'>" + (random.nextInt(25) == 0 ? rule() : "") + pairs + "</" + tag + ">";
    }

    private String rule() {
        String condition = any(
                "<expression id='%s' attribute='#uname' operation='eq' value='n3'/>",
                "<expression id='%s' attribute='site' operation='eq' value='a'/>",
                "<date_expression id='%s' operation='gt' start='2020-01-01'/>",
                "<date_expression id='%s' operation='gt' start='never'/>");
        return "<rule id='" + id() + "' score='1'>" + condition.formatted(id()) + "</rule>";
    }

    private String options() {
        return set(
                "cluster_property_set",
                pair(any("stonith-enabled", "stonith-enabled", "batch-limit", "counter"), any("true", "false", "3")));
    }

    private String node(String name) {
        return "<node id='" + name + "' uname='" + name + "'>" + set("instance_attributes", pair("site", any("a", "b")))
                + "</node>";
    }

    private String meta() {
        String[] setting = (random.nextInt(10) == 0
                        ? any("requires=fencing", "requires=unfencing", "remote-node=n3", "priority=high")
                        : any("globally-unique=true", "clone-max=1", "ordered=false", "is-managed=false", "note=x"))
                .split("=", -1);
        return set("meta_attributes", pair(setting[0], setting[1]));
    }

    private String resource() {
        return switch (random.nextInt(30)) {
            case 0 ->
                "<template id='" + name() + "' class='ocf' provider='heartbeat' type='IPaddr2'>"
                        + set("instance_attributes", pair("ip", "192.0.2.1")) + "</template>";
            case 1 -> "<primitive id='" + name() + "' template='" + name() + "'/>";
            case 2 ->
                "<primitive id='" + name() + "' class='stonith' type='fence_ipmilan'>"
                        + set("instance_attributes", pair("pcmk_host_list", any("n1", "n2"))) + "</primitive>";
            case 3 -> "<primitive id='n3' class='ocf' provider='pacemaker' type='remote'/>";
            case 4, 5, 6, 7 -> "<group id='" + name() + "'>" + meta() + primitive() + primitive() + "</group>";
            case 8, 9, 10 -> "<clone id='" + name() + "'>" + meta() + primitive() + "</clone>";
            default -> primitive();
        };
    }

    private String primitive() {
        String type = any("Dummy", "Dummy", "IPaddr2", "Filesystem");
        String device = any("/dev/sda", "/dev/sdb", "LABEL=a", "/dev/disk/by-label/a", "/dev/sdc", "/dev/sdd", "");
        String parameters = switch (type) {
            case "IPaddr2" ->
                pair("ip", "192.0.2." + random.nextInt(6) + any("", "/24")) + pair("nic", any("lo", "eth0", "eth1"));
            case "Filesystem" -> pair("device", device) + pair("options", any("subvol=a", "ro"));
            default -> pair(any("fake", "password"), "x");
        };
        return "<primitive id='" + name() + "' class='ocf' provider='heartbeat' type='" + type + "'>"
                + set("instance_attributes", parameters) + (random.nextBoolean() ? meta() : "")
                + "<operations><op id='" + id() + "' name='monitor' interval='" + any("10s", "0") + "'/></operations>"
                + "</primitive>";
    }

    private String constraint() {
        String constraint = switch (random.nextInt(7)) {
            case 0 -> "<rsc_location id='%s' rsc='%s' score='1' node='" + any("n1", "n3") + "'/>";
            case 1 -> "<rsc_location id='%s' rsc='%s'>" + rule() + "</rsc_location>";
            case 2, 3 -> "<rsc_order id='%s' first='%s' then='%s'/>";
            case 4 ->
                "<rsc_order id='%s'><resource_set id='" + id()
                        + "'><resource_ref id='%s'/><resource_ref id='%s'/></resource_set></rsc_order>";
            default -> "<rsc_colocation id='%s' rsc='%s' with-rsc='%s' score='" + any("", "-") + "INFINITY'/>";
        };
        // Constraints among few names make loops.
        int names = random.nextBoolean() ? 5 : NAMES;
        return constraint.formatted(id(), "r" + random.nextInt(names), "r" + random.nextInt(names));
    }

    private String tag() {
        return "<tag id='" + id() + "'><obj_ref id='" + name() + "'/></tag>";
    }

    private String level() {
        return "<fencing-level id='" + id() + "' index='1' target='n1' devices='" + name() + "," + name() + "'/>";
    }
}
