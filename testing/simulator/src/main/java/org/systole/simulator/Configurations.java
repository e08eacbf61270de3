package org.systole.simulator;

import java.util.ArrayList;
import java.util.List;
import org.systole.cib.Element;
import org.systole.cib.Xml;

/**
 * The configuration a simulated cluster starts with: groups of two services, services and copies that migrate, copies
 * that are told of each other, copies of which one is promoted, fencing devices.
 */
final class Configurations {
    /** The service of which several copies run and one is promoted. */
    static final String PROMOTED = "db";

    /** The clone whose two copies migrate. */
    static final String ROAMING = "r";

    /** What is in it. */
    static final String ROAMER = "roamer";

    /** The agents of every machine; what one of them began, another does not find. */
    static final List<String> AGENTS = List.of("ocf:simulated:Service", "ocf:simulated:Daemon");

    /** The template that a service of operators with habits is made from. */
    static final String TEMPLATE = "model";

    /** Names of the service that operators with habits move about. */
    static final List<String> LOOSE = List.of("x0", "x1", "x2");

    private Configurations() {}

    static Element cib(Options options) {
        StringBuilder text = new StringBuilder("<cib admin_epoch='0' epoch='1' num_updates='0' "
                + "validate-with='pacemaker-3.9'><configuration><crm_config><cluster_property_set id='options'>");
        options(text, options);
        text.append("</cluster_property_set></crm_config>" + WorkerLayout.nodesSection(options) + "<resources>");
        for (int i = 0; i < options.services(); i++) {
            text.append("<group id='g").append(i).append("'>");
            primitive(text, "g" + i + "a", false);
            primitive(text, "g" + i + "b", false);
            text.append("</group>");
        }
        for (String guest : guests()) {
            primitive(text, guest, true);
        }
        if (options.tells()) {
            text.append("<clone id='t'><meta_attributes id='t-m'><nvpair id='t-n' name='notify' value='true'/>"
                    + "<nvpair id='t-u' name='globally-unique' value='true'/>"
                    + "<nvpair id='t-x' name='clone-max' value='2'/></meta_attributes>");
            primitive(text, "told", false);
            text.append("</clone>");
        }
        if (options.promotes()) {
            text.append("<clone id='p'><meta_attributes id='p-m'><nvpair id='p-p' name='promotable' value='true'/>"
                    + "</meta_attributes>");
            primitive(text, PROMOTED, false);
            text.append("</clone>");
        }
        if (options.roams()) {
            text.append("<clone id='r'><meta_attributes id='r-m'><nvpair id='r-x' name='clone-max' value='2'/>"
                    + "</meta_attributes>");
            primitive(text, ROAMER, true);
            text.append("</clone>");
        }
        text.append(networkClone(options));
        if (!options.habits().isEmpty()) {
            primitive(text, LOOSE.get(0), false);
            text.append("<template id='%s' class='ocf' provider='simulated' type='Service'/>".formatted(TEMPLATE));
            text.append("<primitive id='made' template='%s'>%s".formatted(TEMPLATE, settings("made", false)));
        }
        for (String device : devices(options)) {
            text.append("<primitive id='%s' class='stonith' type='simulated'/>".formatted(device));
        }
        text.append("</resources><constraints>" + WorkerLayout.scopes(options));
        for (int i = 0; i < options.services(); i++) {
            text.append("<rsc_location id='l%d' rsc='g%d' node='node%d' score='100'/>"
                    .formatted(i, i, i % options.nodes() + 1));
        }
        for (String guest : guests()) {
            text.append(home(guest, guest.equals("v0") ? 2 : 3, 100));
        }
        if (options.roams()) {
            text.append(home(ROAMING, 1, 100));
        }
        for (int i = 1; options.promotes() && i <= options.nodes(); i++) {
            text.append("<rsc_location id='p-%d' rsc='p' node='node%d' role='Promoted' score='%d'/>"
                    .formatted(i, i, 10 * i));
        }
        if (options.seed() % 4 < 2) {
            text.append("<rsc_order id='o' first='v0' then='v1'/>");
        }
        text.append("</constraints><rsc_defaults><meta_attributes id='rd'>"
                + "<nvpair id='rd-s' name='resource-stickiness' value='200'/></meta_attributes></rsc_defaults>"
                + topology(options) + "</configuration><status/></cib>");
        try {
            return Xml.parse("simulated configuration", text.toString());
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    private static String networkClone(Options options) {
        StringBuilder text = new StringBuilder();
        primitive(text, WorkerLayout.NETWORK, false);
        return options.hasChassis() ? WorkerLayout.networkClone(text.toString()) : "";
    }

    /** All services that run once. */
    static List<String> services(Options options) {
        List<String> all = new ArrayList<>(guests());
        for (int i = 0; i < options.services(); i++) {
            all.add("g" + i + "a");
            all.add("g" + i + "b");
        }
        return all;
    }

    /** All whose failures an operator clears: the services, and what is promoted. */
    static List<String> repaired(Options options) {
        List<String> all = new ArrayList<>(services(options));
        if (options.promotes()) {
            all.add(PROMOTED);
        }
        return all;
    }

    /** The services that can be sent from node to node while they run. */
    static List<String> guests() {
        return List.of("v0", "v1");
    }

    /** All that can be sent, by the names that location constraints use. */
    static List<String> travellers(Options options) {
        return options.roams() ? List.of("v0", "v1", ROAMING) : guests();
    }

    /** Where one of these would rather be. */
    static String home(String guest, int node, int score) {
        return "<rsc_location id='h-%s' rsc='%s' node='node%d' score='%d'/>".formatted(guest, guest, node, score);
    }

    /** Whether a resource is a fencing device. */
    static boolean isDevice(String resource) {
        return resource.startsWith("power");
    }

    /** The parameter that a service takes up while it runs. */
    static String colour(String service, String value) {
        return "<nvpair id='%s-colour' name='colour' value='%s'/>".formatted(service, value);
    }

    /** The option that says whether watchdogs are counted on. */
    static String watchdogTimeout(boolean countedOn) {
        return "<nvpair id='o-watchdog' name='stonith-watchdog-timeout' value='%d'/>".formatted(countedOn ? -1 : 0);
    }

    static List<String> devices(Options options) {
        return switch (options.supply()) {
            case ONE -> List.of("power");
            case LEVELS, TWO_FEEDS -> List.of("power-a", "power-b");
            case WATCHDOG -> List.of();
        };
    }

    static String topology(Options options) {
        String level = "<fencing-level id='f%d' target-pattern='node.*' index='%d' devices='%s'/>";
        return switch (options.supply()) {
            case ONE, WATCHDOG -> "";
            case LEVELS ->
                "<fencing-topology>" + level.formatted(2, 2, "power-b") + level.formatted(1, 1, "power-a")
                        + "</fencing-topology>";
            case TWO_FEEDS -> "<fencing-topology>" + level.formatted(1, 1, "power-a,power-b") + "</fencing-topology>";
        };
    }

    private static void options(StringBuilder text, Options options) {
        option(text, "stonith-enabled", "true");
        option(text, "no-quorum-policy", options.noQuorumPolicy());
        if (options.seed() % 3 == 0 && options.bugs().isEmpty()) {
            option(text, "no-quorum-grace", "30s");
            option(text, "failure-retry", "true");
        }
        if (options.nodes() == 2) {
            option(text, "two-node", "true");
        }
        if (options.supply() == Options.Supply.WATCHDOG) {
            text.append(watchdogTimeout(true));
        }
    }

    private static void option(StringBuilder text, String name, String value) {
        text.append("<nvpair id='o-%s' name='%s' value='%s'/>".formatted(name, name, value));
    }

    private static void primitive(StringBuilder text, String id, boolean migrates) {
        text.append("<primitive id='%s' class='ocf' provider='simulated' type='Service'>".formatted(id))
                .append(settings(id, migrates));
    }

    /** What is inside a service, and its end. */
    private static String settings(String id, boolean migrates) {
        return "<meta_attributes id='%s-t'>".formatted(id)
                + "<nvpair id='%s-g' name='allow-migrate' value='%s'/></meta_attributes>".formatted(id, migrates)
                + "<instance_attributes id='%s-a'>".formatted(id)
                + "<nvpair id='%s-ip' name='ip' value='%s'/>".formatted(id, id)
                + "<nvpair id='%s-size' name='size' value='1'/>".formatted(id)
                + colour(id, "0")
                + "</instance_attributes><operations>"
                + "<op id='%s-m' name='monitor' interval='10s' timeout='20s'/>".formatted(id)
                + (migrates ? "<op id='%s-s' name='monitor' interval='11s' role='Stopped'/>".formatted(id) : "")
                + "</operations></primitive>";
    }
}
