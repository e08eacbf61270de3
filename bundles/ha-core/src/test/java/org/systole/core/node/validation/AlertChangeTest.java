package org.systole.core.node.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.view.Alert;
import org.systole.core.node.validation.ChangeCheck.Verdict;
import org.systole.core.request.InvalidValue;
import org.systole.core.state.KeptSecrets;

class AlertChangeTest {
    private static final List<Parameter> DECLARED = List.of(Parameter.required("server", "the mail server"));
    private static final List<InvalidValue> FAULT = List.of(new InvalidValue("mail", "server", "it is no host"));

    private static List<Alert> alertWith(String name, String value) {
        Element pair = Element.of("nvpair", "id", "p", "name", name, "value", value);
        Element alert = Element.of("alert", "id", "mail", "path", "email")
                .and(Element.of("instance_attributes", "id", "i").and(pair));
        Element configuration =
                Element.of("configuration").and(Element.of("alerts").and(alert));
        return AlertChange.revealed(configuration, 0, KeptSecrets.NONE, KeptSecrets.NONE);
    }

    private static AlertChange created(String name, String value) {
        return new AlertChange(List.of(), alertWith(name, value), true);
    }

    @Test
    void aMissingParameterIsRefusedOnceAndASimilarNameIsPointedOut() {
        Verdict verdict = created("sever", "mx").verdict(DECLARED, List.of(), FAULT);

        assertThat(verdict.refusals())
                .singleElement()
                .extracting(InvalidValue::message)
                .isEqualTo("Alert mail lacks the required parameter server (the mail server)");
        assertThat(verdict.warnings())
                .containsExactly("Alert mail has the unknown parameter sever; did you mean 'server'?");
        assertThat(created("TICKET_QUEUE", "7")
                        .verdict(DECLARED, List.of(), List.of())
                        .warnings())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"systole, tidy up, 1", "systole, rollback to 0.3, 0", "cibadmin, tidy up, 0"})
    void onlySystolesOwnEditsAreRefusedForAFault(String client, String reason, int refusals) {
        CibRequest request = new CibRequest(CibRequest.Operation.BUMP, "", Optional.empty(), "ana", client, reason);

        Verdict verdict = AlertChange.between(List.of(), alertWith("server", "?"), request)
                .verdict(DECLARED, List.of(), FAULT);

        assertThat(verdict.refusals()).hasSize(refusals);
        assertThat(verdict.warnings()).hasSize(1 - refusals);
    }

    @Test
    void anOldFaultAMissingSecretAndAMissingRecipientRefuseNothing() {
        List<InvalidValue> noRecipient = List.of(new InvalidValue("mail", "recipient", "'' is no address"));

        assertThat(List.of(
                        created("server", "?").verdict(DECLARED, FAULT, FAULT),
                        created("server", "lrm://").verdict(DECLARED, List.of(), FAULT),
                        created("server", "mx").verdict(DECLARED, List.of(), noRecipient)))
                .allMatch(verdict -> verdict.refusals().isEmpty());
    }
}
