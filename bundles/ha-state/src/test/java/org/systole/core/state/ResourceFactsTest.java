package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.Xml;

class ResourceFactsTest {
    private static ResourceFacts facts(String resources, String more) {
        try {
            return ResourceFacts.of(Xml.parse(
                    "test", "<configuration><resources>" + resources + "</resources>" + more + "</configuration>"));
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    private static ResourceFacts.Fact fact(ResourceFacts facts, String resource) {
        return facts.of(new ResourceId(resource)).orElseThrow();
    }

    private static String clone(String id, String sets) {
        return "<clone id='%s'>%s<primitive id='%s-p' class='ocf' provider='x' type='Y'/></clone>"
                .formatted(id, sets, id);
    }

    @Test
    void aTemplateSaysWhichAgent() {
        ResourceFacts facts = facts(
                "<template id='t' class='ocf' provider='x' type='Y'/><primitive id='web' template='t'/>"
                        + "<template id='s' class='stonith' type='z'/><primitive id='power' template='s'/>",
                "");

        assertThat(fact(facts, "web").agent()).isEqualTo("ocf:x:Y");
        assertThat(fact(facts, "power").agent()).isEqualTo("stonith:z");
        assertThat(facts.exclusive(new ResourceId("power"))).isFalse();
        assertThat(facts.exclusive(new ResourceId("web"))).isTrue();
    }

    @Test
    void setsAreFoundByReference() {
        String set = "<meta_attributes id='m'><nvpair id='u' name='globally-unique' value='true'/></meta_attributes>";
        ResourceFacts facts = facts(
                clone("a", set)
                        + clone("b", "<meta_attributes id-ref='m'/>")
                        + clone("c", "<meta_attributes id='cm'><nvpair id-ref='u'/></meta_attributes>")
                        + clone("d", ""),
                "");

        assertThat(facts.exclusive(new ResourceId("a-p:0"))).isTrue();
        assertThat(facts.exclusive(new ResourceId("b-p:0"))).isTrue();
        assertThat(facts.exclusive(new ResourceId("c-p:0"))).isTrue();
        assertThat(facts.exclusive(new ResourceId("d-p"))).isFalse();
    }

    @Test
    void howManyAreToBePromotedIsTheClonesWordThenTheDefaultsThenOne() {
        String two = "<meta_attributes id='m'><nvpair id='x' name='master-max' value='2'/></meta_attributes>";
        String odd = "<meta_attributes id='o'><nvpair id='y' name='promoted-max' value='many'/></meta_attributes>";
        String three = "<rsc_defaults><meta_attributes id='r'><nvpair id='z' name='promoted-max' value='3'/>"
                + "</meta_attributes></rsc_defaults>";

        assertThat(facts(clone("a", two.replace("master", "promoted")), three).promotedMax(new ResourceId("a-p")))
                .isEqualTo(2);
        assertThat(facts(clone("a", two), "").promotedMax(new ResourceId("a-p")))
                .isEqualTo(2);
        assertThat(facts(clone("a", ""), three).promotedMax(new ResourceId("a-p")))
                .isEqualTo(3);
        assertThat(facts(clone("a", odd), "").promotedMax(new ResourceId("a-p")))
                .isEqualTo(1);
        assertThat(facts("", "").promotedMax(new ResourceId("unheard-of"))).isEqualTo(1);
    }

    @Test
    void copiesAreOfTheSameResource() {
        ResourceFacts facts = facts(clone("a", "") + clone("b", ""), "");

        assertThat(facts.sameResource(new ResourceId("a-p:0"), new ResourceId("a-p:1")))
                .isTrue();
        assertThat(facts.sameResource(new ResourceId("a-p:0"), new ResourceId("a-p")))
                .isTrue();
        assertThat(facts.sameResource(new ResourceId("a-p:0"), new ResourceId("b-p:0")))
                .isFalse();
    }
}
