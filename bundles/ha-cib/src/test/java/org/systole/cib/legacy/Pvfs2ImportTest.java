package org.systole.cib.legacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.cib.legacy.Imports.notes;
import static org.systole.cib.legacy.Imports.value;

import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.FoundingExamples;
import org.systole.cib.Xml;

class Pvfs2ImportTest {
    private static LegacyImport.Imported imported(String type, String name, String value) throws Xml.Malformed {
        return PartImport.modernise(Xml.parse("old.xml", """
                <primitive id="p" class="ocf" provider="external" type="%s">
                <instance_attributes id="i"><attributes>
                <nvpair id="n" name="%s" value="%s"/>
                </attributes></instance_attributes></primitive>""".formatted(type, name, value)));
    }

    @Test
    void makesTheRelativePathsOfServersAndOfTheFencePluginAbsolute() throws Xml.Malformed {
        Element cib = LegacyImport.modernise(Xml.parse("old.xml", FoundingExamples.of2006()))
                .cib();

        for (String name : new String[] {"fsconfig", "serverconfig"}) {
            assertThat(value(cib, "//primitive[@id='server2_daemon']//nvpair[@name='" + name + "']"))
                    .startsWith("/etc/")
                    .doesNotContain("//");
        }
        assertThat(value(cib, "//nvpair[@name='fs_conf_dir']")).startsWith("/etc/");
        assertThat(value(cib, "//alert[@id='server2_notify']//nvpair[@name='conf_dir']"))
                .startsWith("/etc/");
    }

    @Test
    void warnsOfEachChangedPathWithItsLine() throws Xml.Malformed {
        assertThat(notes(imported("PVFS2", "fsconfig", "etc//fs.conf")))
                .anySatisfy(note -> assertThat(note)
                        .startsWith("old.xml:3:")
                        .contains("warning", "fsconfig=etc//fs.conf", "/etc/fs.conf"));
    }

    @Test
    void leavesThePathsOfOtherAgentsUnchanged() throws Xml.Malformed {
        assertThat(imported("Other", "pidfile", "run/pid").cib().descendants())
                .anyMatch(pair -> pair.attribute("value", "").equals("run/pid"));
    }

    @Test
    void namesTheCommandThatLetsAServerCreateItsStorage() throws Xml.Malformed {
        assertThat(notes(imported("PVFS2", "alias", "a")))
                .anyMatch(note -> note.endsWith("run: systole resource update p meta pvfs2-initialize=true"));
        assertThat(notes(imported("PVFS2", "create_storage", "no"))).noneMatch(note -> note.contains("initialize"));
    }
}
