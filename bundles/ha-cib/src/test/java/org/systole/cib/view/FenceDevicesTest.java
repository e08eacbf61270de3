package org.systole.cib.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Samples;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.TargetRole;
import org.systole.cib.view.rule.RuleZone;

class FenceDevicesTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final String PAST = "<rule><date_expression operation='lt' end='2020-01-01'/></rule>";

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String sets(Random random, String kind, String name, String... values) {
        StringBuilder xml = new StringBuilder();
        for (int i = random.nextInt(3); i > 0; i--) {
            String own = "<nvpair name='" + name + "' value='" + pick(random, values) + "'/>";
            xml.append("<" + kind + " score='" + random.nextInt(3) + "'>" + pick(random, "", PAST)
                    + pick(random, own, own, "<nvpair id-ref='shared-" + name + "'/>") + "</" + kind + ">");
        }
        return xml.toString();
    }

    private static String settings(Random random) {
        return sets(random, "instance_attributes", "ip", "a", "b", "c")
                + sets(random, "meta_attributes", "target-role", "Started", "Stopped");
    }

    @Test
    void devicesResolveAsTheSchedulersViewResolvesThem() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            String parent = pick(random, "group", "clone");
            String resources = "<template id='t' class='stonith' type='x'>" + settings(random) + "</template>"
                    + "<primitive id='web' class='ocf' provider='x' type='Y'><meta_attributes>"
                    + "<nvpair id='shared-ip' name='ip' value='s'/>"
                    + "<nvpair id='shared-target-role' name='target-role' value='Stopped'/>"
                    + pick(random, "", "<nvpair name='requires' value='unfencing'/>") + "</meta_attributes></primitive>"
                    + "<" + parent + " id='p'>" + settings(random) + "<primitive id='d' "
                    + pick(random, "template='t'", "class='stonith' type='x'") + ">" + settings(random)
                    + "</primitive></" + parent + ">";
            Element cib = Samples.cib("", "", resources, "", "");
            Configuration whole = Configuration.of(cib, NOW);
            Primitive expected = whole.primitive(new ResourceId("d")).orElseThrow();

            FenceDevices view = FenceDevices.of(cib, NOW, RuleZone.UTC);
            FenceDevice device = view.devices(Map.of()).get(0);

            assertThat(device.parameters()).as("seed %d", seed).isEqualTo(expected.parameters());
            assertThat(device.enabled()).as("seed %d", seed).isEqualTo(expected.targetRole() != TargetRole.STOPPED);
            assertThat(view.requiresUnfencing()).as("seed %d", seed).isEqualTo(whole.unfencing());
        }
    }

    @Test
    void rulesBanNodesByPermanentAndTransientAttributes() {
        Element cib = Samples.cib(
                "",
                "<node id='1' uname='n1'><instance_attributes><nvpair name='room' value='far'/></instance_attributes>"
                        + "</node><node id='2' uname='n2'/><node id='3' uname='n3'/>",
                "<primitive id='d' class='stonith' type='x'/>",
                "<rsc_location id='l' rsc-pattern='^d'><rule score='-INFINITY'>"
                        + "<expression attribute='room' operation='eq' value='far'/></rule></rsc_location>"
                        + "<rsc_location id='m' rsc='d' node='n3' score='-5'/>",
                "");

        FenceDevice device = FenceDevices.of(cib)
                .devices(Map.of(new NodeId("n2"), new TreeMap<>(Map.of("room", "far"))))
                .get(0);

        assertThat(device.banned()).containsExactly(new NodeId("n1"), new NodeId("n2"));
    }

    @Test
    void parametersBehindRulesCanBeListed() {
        Element cib = Samples.cib(
                "",
                "",
                "<primitive id='d' class='stonith' type='x'><instance_attributes>" + PAST
                        + "<nvpair name='ip' value='a'/></instance_attributes></primitive>",
                "",
                "");
        FenceDevices now = FenceDevices.of(cib, NOW, RuleZone.UTC);

        assertThat(now.devices(Map.of()).get(0).parameters()).isEmpty();
        assertThat(FenceDevices.withAllParameters(cib.with("execution-date", "1900000000"))
                        .devices(Map.of())
                        .get(0)
                        .parameters())
                .containsOnlyKeys("ip");
    }
}
