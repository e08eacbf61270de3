package org.systole.api.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.api.notify.ClusterEvent.Kind;

/** {@code ClusterEventMessagesTest} of the controller covers the events that real changes of the state cause. */
class EventMessageTest {
    private static final Map<String, String> RAW =
            Map.of("exec_time", "4711", "interval", "0", "member", "2", "rc", "0", "task", "start", "group", "site");

    private record Case(String title, String text, String message) {}

    /** A new kind does not compile until it has a case. */
    private static Case caseOf(Kind kind) {
        return switch (kind) {
            case NODE_JOINED -> new Case("n2 is online", "", "Node n2 is online. It has joined the cluster.");
            case NODE_LOST -> new Case("n2 is unclean: it left", "left", "Node n2 is unclean: it left. Its resources");
            case NODE_LEFT -> new Case("n2 is down: drained", "drained", "Node n2 has left the cluster cleanly");
            case NODE_FENCED ->
                new Case("n2 is down: fenced: left", "fenced: left", "Node n2 was fenced and is down. Reason: left.");
            case NETWORK_LOST ->
                new Case(
                        "eth1 no longer connects n2 with n1",
                        "Check cables.",
                        "The network eth1 no longer connects n2 with n1. Check cables.");
            case NETWORK_BACK -> new Case("eth1 connects n2 with n1 again", "", "The network eth1 connects n2 with");
            case FENCING_FAILED ->
                new Case(
                        "fencing is suspended by the circuit breaker",
                        "too many",
                        "Node n2 is not fenced, because fencing is suspended by the circuit breaker. Reason: too many.");
            case QUORUM_GAINED -> new Case("n1 has quorum again", "It sees n2.", "Node n1 has quorum again. It sees");
            case QUORUM_LOST -> new Case("n1 has no quorum", "It sees n1.", "Node n1 has no quorum. It sees n1.");
            case RESOURCE_STARTED -> new Case("web runs on n2", "", "Resource web of group site has started on n2.");
            case RESOURCE_STOPPED -> new Case("web stopped on n2", "", "Resource web of group site has stopped on n2.");
            case RESOURCE_FAILED ->
                new Case(
                        "web failed on n2: no disk",
                        "no disk",
                        "Resource web of group site has failed on n2. Reason: no disk.");
            case RESOURCE_BLOCKED ->
                new Case(
                        "web is blocked",
                        "its stop failed",
                        "Resource web of group site is blocked, so the cluster cannot act on it. Reason: its stop failed.");
            case CONFIGURATION_CHANGED ->
                new Case(
                        "configuration is now 0.14.0", "nobody systole 1798976981", "The configuration is now 0.14.0.");
            case COORDINATOR_CHANGED -> new Case("n2 is now the coordinator", "", "Node n2 is now the coordinator.");
            case ATTRIBUTE_CHANGED -> new Case("attribute a of n2 is now 1", "", "The attribute a of n2 is now 1.");
            case PROBLEM_RAISED ->
                new Case("n2 is in standby", "End it", "The cluster has a new problem: n2 is in standby. End it.");
            case PROBLEM_CLEARED ->
                new Case("no longer a problem: n2 is in standby", "", "This is no longer a problem: n2 is in standby.");
        };
    }

    private static String message(Kind kind, String title, String text, Map<String, String> details) {
        return new ClusterEvent("1.2.0", Instant.EPOCH, kind, "n2", "web", title, text, details).message();
    }

    @ParameterizedTest
    @EnumSource
    void everyKindIsSentencesWithoutRawFields(Kind kind) {
        Case example = caseOf(kind);

        assertThat(message(kind, example.title(), example.text(), RAW))
                .startsWith(example.message())
                .matches("[A-Z].*[^.]\\.")
                .doesNotContain("exec_time", "4711", "1798976981");
    }

    @Test
    void aNodeThatIsOnlyAssumedDownIsNotCalledFenced() {
        String why = "left; assumed to be down without confirmation, because fencing is disabled";

        assertThat(message(Kind.NODE_FENCED, "n2 is down: " + why, why, Map.of()))
                .isEqualTo("Node n2 is down: " + why + ".");
    }

    @Test
    void aTestMessageAndADigestAreNotWordedAsTheirKind() {
        assertThat(message(Kind.CONFIGURATION_CHANGED, "This is a test", "Relax.", Map.of("test", "yes")))
                .isEqualTo("This is a test. Relax.");
        assertThat(message(Kind.RESOURCE_FAILED, "a, and 1 more", "A.\nB.", Map.of("events", "2")))
                .isEqualTo("The cluster reports 2 events:\nA.\nB.");
    }

    @Test
    void aUsersReasonCannotContainControlCharacters() {
        assertThat(message(Kind.CONFIGURATION_CHANGED, "", "", Map.of("version", "0.3", "reason", "a\r\n\u001bb")))
                .isEqualTo("The configuration was changed to version 0.3. Reason: a b.");
    }
}
