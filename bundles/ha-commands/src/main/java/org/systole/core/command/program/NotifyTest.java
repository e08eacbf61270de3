package org.systole.core.command.program;

import java.util.List;
import org.systole.core.command.ExitCode;
import org.systole.core.command.TestMessages.Told;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;

/** {@code systole notify test}: has the coordinator send a test message, and prints the result for each recipient. */
final class NotifyTest {
    private NotifyTest() {}

    static ExitCode run(Session session) throws Refusal, UsageError {
        String verb = session.words().operand(1, "the subcommand (test)");
        if (!verb.equals("test")) {
            throw new UsageError("unknown subcommand 'systole notify " + verb + "'; use test");
        }
        String recipient =
                session.words().operands().stream().skip(2).findFirst().orElse("");
        List<Told> told = session.testMessages(recipient);
        if (told.isEmpty()) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    recipient.isEmpty()
                            ? "No alerts are configured; see docs/notifying.md for examples."
                            : "No alert has the recipient or the id '" + recipient + "'.");
        }
        told.forEach(t ->
                session.println(t.alert() + (t.recipient().isEmpty() ? "" : " " + t.recipient()) + ": " + t.outcome()));
        return told.stream().allMatch(Told::delivered) ? ExitCode.OK : ExitCode.ERROR;
    }
}
