package org.systole.core.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedsTest {
    private static final String CIB = """
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">\r
              <configuration>\r
                <crm_config/>\r
                <nodes/>\r
                <resources><primitive id="a" class="ocf" provider="heartbeat" type="Dummy" description="für"/></resources>\r
                <constraints/>\r
              </configuration>\r
              <status/>\r
            </cib>\r
            """;

    @ParameterizedTest
    @CsvSource({"UTF-8,\uFEFF", "UTF-16LE,\uFEFF", "UTF-16,''", "ISO-8859-1,<?xml version='1.0' encoding='latin1'?>"})
    void readLikeCleanOnesHoweverAnEditorSavedThem(String charset, String before) {
        Seeds.Seed clean = Seeds.read("cib.xml", CIB.getBytes(StandardCharsets.UTF_8));
        Seeds.Seed seed = Seeds.read("cib.xml", (before + CIB).getBytes(Charset.forName(charset)));

        assertThat(clean.errors()).isEmpty();
        assertThat(seed.errors()).isEmpty();
        assertThat(seed.cib()).isPresent().isEqualTo(clean.cib());
    }

    @Test
    void sayWhatIsNoText() {
        assertThat(Seeds.read("cib.xml", CIB.getBytes(StandardCharsets.ISO_8859_1))
                        .errors())
                .singleElement()
                .asString()
                .startsWith("cib.xml: line 5 is not UTF-8 text");
    }

    @Test
    void anAclThatCannotBeEvaluatedIsReportedAndStillStartsTheCluster() {
        String acls = "<acls><acl_role id='r'><acl_permission id='p' kind='deny' xpath='//a['/></acl_role></acls>";

        Seeds.Seed seed = Seeds.read(
                "cib.xml",
                CIB.replace("<constraints/>", "<constraints/>" + acls).getBytes(StandardCharsets.UTF_8));

        assertThat(seed.cib()).isPresent();
        assertThat(seed.notes()).anyMatch(note -> note.contains("[bad-xpath]") && note.contains("denies everything"));
    }
}
