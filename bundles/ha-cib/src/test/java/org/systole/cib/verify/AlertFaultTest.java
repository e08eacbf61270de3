package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Xml;
import org.systole.cib.view.Alert;
import org.systole.cib.view.rule.RuleContext;

class AlertFaultTest {
    @Test
    void namesTheNodesThatCannotRunAnAlert() throws Xml.Malformed {
        List<Alert> alerts = Alert.allOf(
                Xml.parse("test", "<c><alerts><alert id='a' path='/x'/><alert id='b' path='/y'/></alerts></c>"),
                RuleContext.at(Instant.EPOCH));
        List<String> missing = List.of(AlertFault.MISSING.word(alerts.get(0)));

        List<Finding> findings = AlertFault.findings(
                alerts,
                new TreeMap<>(Map.of(
                        new NodeId("n1"), missing, new NodeId("n2"), List.of("ocf:x:Y"), new NodeId("n3"), missing)));

        assertThat(findings).singleElement().asString().startsWith("warning [alert-cannot-run] alert a on n1, n3: /x ");
    }
}
