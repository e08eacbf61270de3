package org.systole.core.node.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.cib.Xml;
import org.systole.cib.view.Alert;
import org.systole.cib.view.rule.RuleContext;

class AlertParametersTest {
    private static final List<Parameter> DECLARED = List.of(Parameter.required("server", "the mail server"));

    private static List<Alert> alertWith(String parameter) throws Xml.Malformed {
        String xml = "<configuration><alerts><alert id='mail' path='email'><instance_attributes id='s'>"
                + "<nvpair id='p' name='" + parameter + "' value='v'/></instance_attributes>"
                + "<recipient id='a' value='a'/><recipient id='b' value='b'/></alert></alerts></configuration>";
        return Alert.allOf(Xml.parse("test", xml), RuleContext.at(Instant.EPOCH));
    }

    @Test
    void aMisspelledParameterIsNamedOnceAndTheRequiredOneIsMissing() throws Xml.Malformed {
        assertThat(AlertParameters.misspelled(alertWith("sever"), type -> DECLARED))
                .containsExactly("Alert mail has the unknown parameter sever; did you mean 'server'?");
        assertThat(AlertParameters.missing(alertWith("sever"), type -> DECLARED))
                .containsExactly("Alert mail lacks the required parameter server (the mail server)");
    }

    @Test
    void aDeclaredOrDissimilarNameIsNoMisspelling() throws Xml.Malformed {
        assertThat(AlertParameters.misspelled(alertWith("server"), type -> DECLARED))
                .isEmpty();
        assertThat(AlertParameters.misspelled(alertWith("TICKET_QUEUE"), type -> DECLARED))
                .isEmpty();
    }
}
