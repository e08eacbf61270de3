package org.systole.cib.change;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.Xml;

class AlterationsTest {
    private static Element resources(String objects) {
        try {
            return Xml.parse(
                    "test", "<cib><configuration><resources>" + objects + "</resources></configuration></cib>");
        } catch (Xml.Malformed e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static String web(String port, String password, String interval) {
        return "<primitive id=\"web\" class=\"ocf\" type=\"Web\"><instance_attributes id=\"p\">"
                + "<nvpair id=\"a\" name=\"port\" value=\"" + port + "\"/>"
                + "<nvpair id=\"b\" name=\"password\" value=\"" + password + "\"/></instance_attributes>"
                + "<meta_attributes id=\"m\"><nvpair id=\"c\" name=\"priority\" value=\"1\"/></meta_attributes>"
                + "<operations><op id=\"o\" name=\"monitor\" interval=\"" + interval + "\"/></operations></primitive>";
    }

    @Test
    void nameEachValueThatDiffersAndNoSecret() {
        Element before = resources(web("80", "old", "10s") + "<primitive id=\"gone\"/>");
        Element after = resources(web("81", "new", "5s"));
        assertThat(Alterations.objects(before, after)).containsExactly("primitive gone", "primitive web");
        assertThat(Alterations.lines(before, after))
                .containsExactly(
                        "- primitive gone",
                        "~ primitive web",
                        "    op o interval: 10s -> 5s",
                        "    password: changed",
                        "    port: 80 -> 81");
    }

    @Test
    void countAGroupApartFromItsMembers() {
        Element before = resources("<group id=\"g\">" + web("80", "x", "5s") + "</group>");
        Element after = resources("<group id=\"g\">" + web("81", "x", "5s") + "</group>");
        assertThat(Alterations.lines(before, after)).containsExactly("~ primitive web", "    port: 80 -> 81");
        assertThat(Alterations.lines(before, before)).isEmpty();
    }

    @Test
    void aMemberIsAddedAndAnEmptySetIsNoValue() {
        Element before = resources("<group id='g'><primitive id='a'/></group>");
        Element after =
                resources("<group id='g'><meta_attributes id='m'/><primitive id='a'/><primitive id='b'/></group>");

        assertThat(Alterations.lines(before, after)).startsWith("~ group g", "    primitive b: added", "+ primitive b");
    }
}
