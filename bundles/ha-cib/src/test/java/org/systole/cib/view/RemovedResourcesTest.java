package org.systole.cib.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.view.RemovedResources.Removed;
import org.systole.cib.view.resource.Primitive;

class RemovedResourcesTest {
    private static final String CIB = """
            <cib><configuration><resources>
              <group id="g">
                <primitive id="disk" class="lsb" type="x"><operations>
                  <op id="s" name="stop" interval="0" timeout="5min" on-fail="block"/></operations></primitive>
                <primitive id="db" class="lsb" type="x"/><primitive id="app" class="lsb" type="x"/>
              </group>
              <primitive id="web" class="lsb" type="x"/><primitive id="mail" class="lsb" type="x"/>
              <clone id="c"><primitive id="copy" class="lsb" type="x"/></clone>
            </resources><constraints>
              <rsc_order id="o1" first="g" then="web"/>
              <rsc_order id="o2" first="db" then="mail" symmetrical="false"/>
              <rsc_order id="o3" first="disk" then="mail" kind="Optional"/>
              <rsc_order id="o4" first="db" then="c" then-action="promote"/>
            </constraints></configuration></cib>
            """;

    private static Configuration configuration() throws Xml.Malformed {
        return Configuration.of(Xml.parse("test", CIB));
    }

    private static RemovedResources removed(String... ids) throws Xml.Malformed {
        return RemovedResources.NONE.with(new TreeSet<>(List.of(ids)), configuration());
    }

    @Test
    void keepsMandatorySymmetricalOrdersAlsoThroughOtherDeletedResources() throws Xml.Malformed {
        RemovedResources removed = removed("disk", "db");

        assertThat(removed("disk").of("disk").orElseThrow().dependents()).containsExactly("db", "web");
        assertThat(removed.of("disk").orElseThrow().dependents()).containsExactly("app", "db", "web");
        assertThat(removed.of("db").orElseThrow().promotedDependents()).containsExactly("copy");
        assertThat(removed.of("db:1").orElseThrow().prerequisites()).containsExactly("disk");
    }

    @Test
    void keepsTheSettingsOfTheStop() throws Xml.Malformed {
        Removed disk = removed("disk").of("disk").orElseThrow();
        Removed db = removed("db").of("db").orElseThrow();
        Primitive orphan = configuration()
                .unconfigured(Element.of("primitive", "id", "disk").and(disk.operations()));

        assertThat(orphan.operation("stop", Duration.ZERO).timeout()).hasMinutes(5);
        assertThat(disk.blocks()).isTrue();
        assertThat(db.blocks() || db.hasTimeout("stop")).isFalse();
    }

    @Test
    void readsWhatItWritesAndIgnoresMalformedEntries() throws Xml.Malformed {
        RemovedResources removed = removed("disk", "db");
        Element status = Element.of("status");

        assertThat(RemovedResources.read(removed.writeTo(status))).isEqualTo(removed);
        assertThat(removed.retaining(id -> false).writeTo(status)).isEqualTo(status);
        assertThat(RemovedResources.read(status.with("removed-resources", "a;x;0;;;; b")))
                .isEqualTo(RemovedResources.NONE);
    }
}
