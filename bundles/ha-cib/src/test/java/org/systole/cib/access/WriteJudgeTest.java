package org.systole.cib.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.path.Place;

class WriteJudgeTest {
    private static final String READ_ALL = "<acl_permission id='r' kind='read' xpath='/cib'/>";

    private static Element cib(String resources, String permissions) {
        try {
            return Xml.parse("test", """
                    <cib admin_epoch="0" epoch="3" num_updates="0">
                      <configuration>
                        <crm_config><s id="s"><nvpair id="e" name="enable-acl" value="true"/></s></crm_config>
                        <resources>%s</resources>
                        <acls>
                          <acl_role id="r">%s</acl_role>
                          <acl_target id="ana"><role id="r"/></acl_target>
                        </acls>
                      </configuration>
                    </cib>
                    """.formatted(resources, permissions));
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    private static Optional<String> trespass(String permissions, String before, String after) {
        return WriteJudge.trespass(Access.of(cib(before, permissions), "ana").orElseThrow(), cib(after, permissions));
    }

    @Test
    void whatMayBeWrittenMayChangeComeAndGo() {
        String may = READ_ALL + "<acl_permission id='w' kind='write' object-type='a'/>";

        assertThat(trespass(may, "<a id='1'/><b id='2'/>", "<a id='1' x='y'/><b id='2'/><a id='3'/>"))
                .isEmpty();
        assertThat(trespass(may, "<a id='1'/><b id='2'/>", "<b id='2'/>")).isEmpty();
        assertThat(trespass(may, "<a id='1'/><b id='2'/>", "<b id='2'/><a id='1'/>"))
                .isEmpty();
    }

    @Test
    void whatMayNotStaysAsItIsWhereItIs() {
        String may = READ_ALL + "<acl_permission id='w' kind='write' object-type='a'/>"
                + "<acl_permission id='b' kind='read' object-type='b'/>";

        assertThat(trespass(may, "<b id='2'/>", "<b id='2' x='y'/>"))
                .contains("/cib/configuration/resources/b[@id='2']");
        assertThat(trespass(may, "<a id='1'><b id='2'/></a>", "")).isPresent();
        assertThat(trespass(may, "<a id='1'/><b id='2'/>", "<a id='1'><b id='2'/></a>"))
                .isPresent();
        assertThat(trespass(may, "<b id='1'/><b id='2'/>", "<b id='2'/><b id='1'/>"))
                .isPresent();
    }

    @Test
    void nobodyWritesHimselfIntoWhatAPermissionSelects() {
        String may = READ_ALL + "<acl_permission id='w' kind='write' xpath=\"//b[@owner='ana']\"/>";

        assertThat(trespass(may, "<b id='1' owner='eve'/>", "<b id='1' owner='ana'/>"))
                .isPresent();
        assertThat(trespass(may, "<b id='1' owner='ana'/>", "<b id='1' owner='ana' x='y'/>"))
                .isEmpty();
        assertThat(trespass(may, "<b id='1' owner='ana'/>", "<b id='1' owner='eve'/>"))
                .isPresent();
    }

    @Test
    void aValueBringsTheSetItIsIn() {
        String may = READ_ALL + "<acl_permission id='w' kind='write' xpath=\"//nvpair[@name='target-role']\"/>";
        String with =
                "<p id='1'><meta_attributes id='m'><nvpair id='n' name='%s' value='Stopped'/></meta_attributes></p>";

        assertThat(trespass(may, "<p id='1'/>", with.formatted("target-role"))).isEmpty();
        assertThat(trespass(may, "<p id='1'/>", with.formatted("is-managed"))).isPresent();
        assertThat(trespass(may, "<p id='1'/>", "<p id='1'><meta_attributes id='m'/></p>"))
                .isPresent();
    }

    @Test
    void doesNotNameWhatMayNotBeRead() {
        String may = READ_ALL + "<acl_permission id='d' kind='deny' reference='hidden'/>";

        assertThat(trespass(may, "<g id='1'><a id='hidden'/></g>", "<g id='1'/>"))
                .contains("/cib/configuration/resources/g[@id='1']");
    }

    /** The elements that may not be written, by where they are, as they are written. */
    private static TreeMap<String, String> fixed(Access access, Element cib) {
        TreeMap<String, String> fixed = new TreeMap<>();
        collect(access.over(cib).root(), cib, fixed);
        return fixed;
    }

    private static void collect(Spot spot, Element cib, TreeMap<String, String> into) {
        if (!spot.writable()) {
            Element bare = spot.element().withChildren(List.of());
            into.put(spot.place().path(cib), Xml.compact(spot.place().isRoot() ? Element.of("cib") : bare));
        }
        spot.children().forEach(c -> collect(c, cib, into));
    }

    @Test
    void nothingPermittedTouchesWhatMayNotBeWritten() {
        int permitted = 0;
        for (int seed = 0; seed < 600; seed++) {
            Random random = new Random(seed);
            String permissions = IntStream.range(0, 1 + random.nextInt(4))
                    .mapToObj(i -> permission(random, i))
                    .collect(Collectors.joining());
            Element before = cib(resources(random), permissions);
            Element after = before;
            for (int i = random.nextInt(3); i >= 0; i--) {
                after = edited(after, random);
            }
            Access access = Access.of(before, "ana").orElseThrow();
            if (WriteJudge.trespass(access, after).isEmpty()) {
                permitted += before.equals(after) ? 0 : 1;
                assertThat(fixed(access, after)).as("seed %d", seed).isEqualTo(fixed(access, before));
            }
            Access none = Access.of(before, "eve", Set.of()).orElseThrow();
            assertThat(WriteJudge.trespass(none, after).isEmpty())
                    .as("eve, seed %d", seed)
                    .isEqualTo(before.equals(after));
        }
        assertThat(permitted).as("changes that were permitted").isGreaterThan(50);
    }

    private static String permission(Random random, int number) {
        String kind = List.of("write", "write", "read", "deny").get(random.nextInt(4));
        String what = List.of(
                        "xpath='/cib'",
                        "xpath='//resources'",
                        "object-type='a'",
                        "object-type='b'",
                        "reference='e2'",
                        "xpath=\"//a[@v='1']\"")
                .get(random.nextInt(6));
        return "<acl_permission id='p" + number + "' kind='" + kind + "' " + what + "/>";
    }

    private static String resources(Random random) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < 6; i += 2) {
            String name = random.nextBoolean() ? "a" : "b";
            out.append("<" + name + " id='e" + i + "' v='" + random.nextInt(3) + "'><a id='e" + (i + 1) + "' v='"
                    + random.nextInt(3) + "'/></" + name + ">");
        }
        return out.toString();
    }

    private static Element edited(Element cib, Random random) {
        List<Place> places =
                Place.all(cib).stream().filter(p -> isResource(p, cib)).toList();
        if (places.isEmpty()) {
            return cib;
        }
        Place place = places.get(random.nextInt(places.size()));
        return switch (random.nextInt(4)) {
            case 0 -> place.remove(cib);
            case 1 -> place.set(cib, place.in(cib).with("v", String.valueOf(random.nextInt(3))));
            case 2 -> place.set(cib, place.in(cib).and(Element.of("a", "id", "n" + random.nextInt(1000), "v", "1")));
            default -> {
                Place parent = place.parent();
                List<Element> children = new ArrayList<>(parent.in(cib).children());
                Collections.shuffle(children, random);
                yield parent.set(cib, parent.in(cib).withChildren(children));
            }
        };
    }

    private static boolean isResource(Place place, Element cib) {
        return place.in(cib).name().matches("a|b");
    }
}
