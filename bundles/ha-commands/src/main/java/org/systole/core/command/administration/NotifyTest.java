package org.systole.core.command.administration;

import java.util.List;
import org.systole.core.command.ExitCode;
import org.systole.core.command.TestMessages.Told;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.support.SecretRule;

/** {@code systole notify test}: has the coordinator send a test message, and prints the result for each recipient. */
public final class NotifyTest {
    private NotifyTest() {}

    public static ExitCode run(Session session) throws Refusal, UsageError {
        String recipient =
                session.words().operands().stream().skip(2).findFirst().orElse("");
        boolean sends = !session.isDryRun();
        List<Told> told = session.cluster().testMessages().send(recipient, sends);
        if (sends && !told.isEmpty()) {
            session.record("test messages: " + told.size());
        }
        if (!sends) {
            session.effect()
                    .announce(told.stream()
                            .map(t -> t.alert() + " " + t.recipient())
                            .toList());
        }
        session.data(
                "messages",
                told,
                "alert recipient delivered outcome",
                t -> List.of(t.alert(), t.recipient(), t.delivered(), t.outcome()));
        if (told.isEmpty()) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    recipient.isEmpty()
                            ? "No alerts are configured; see docs/how-to/notifying.md for examples."
                            : "No alert has the recipient or the id '"
                                    + SecretRule.shown(SecretRule.RECIPIENT, recipient) + "'.");
        }
        told.forEach(t ->
                session.println(t.alert() + (t.recipient().isEmpty() ? "" : " " + t.recipient()) + ": " + t.outcome()));
        return told.stream().allMatch(Told::delivered) ? ExitCode.OK : ExitCode.ERROR;
    }
}
