package org.systole.core.command.edit;

import java.util.List;
import org.systole.cib.Element;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.words.UsageError;

/** {@code systole alert}. */
final class AlertType implements ObjectType {
    private static final String CLAUSES =
            "[PARAMETER=VALUE...] [meta OPTION=VALUE...] [recipient ADDRESS]...\n[--store-secrets]";

    @Override
    public String noun() {
        return "alert";
    }

    @Override
    public List<Element> objects(Draft draft) {
        return draft.section("alerts").children();
    }

    @Override
    public List<Subcommand> subcommands() {
        return List.of(
                new Subcommand("create NAME TYPE|PATH " + CLAUSES, "send events to recipients", AlertType::create),
                new Subcommand(
                        "update NAME " + CLAUSES,
                        "change it, or add recipients; an empty VALUE removes a setting",
                        (draft, arguments) -> draft.update(readClauses(draft, next(draft, arguments), arguments))),
                new Subcommand("remove-recipient NAME ADDRESS|ID", "remove a recipient", this::removeRecipient),
                new Subcommand(
                        "delete NAME",
                        "delete one",
                        (draft, arguments) -> draft.replace(next(draft, arguments), List.of())));
    }

    private static void create(Draft draft, Arguments arguments) throws Refusal, UsageError {
        String id = draft.claimId(arguments.next("the name"));
        String path = arguments.next("the notifier's type, such as email, or the path of an alert agent");
        draft.append("alerts", readClauses(draft, Element.of("alert", "id", id, "path", path), arguments));
    }

    private static Element readClauses(Draft draft, Element alert, Arguments arguments) throws Refusal, UsageError {
        Element result = NameValueSets.PARAMETERS.write(draft, alert, arguments.parameters(alert));
        while (true) {
            if (arguments.accept("meta")) {
                result = NameValueSets.META.write(draft, result, arguments.assignments());
            } else if (arguments.accept("recipient")) {
                String address = arguments.nextText("the recipient's address");
                if (recipients(result, address).isEmpty()) {
                    result = result.and(Element.of(
                            "recipient", "id", draft.generateId(alert.id() + "-recipient"), "value", address));
                }
            } else {
                return result;
            }
        }
    }

    /** Those with this address, in full or as it is shown. */
    private static List<Element> recipients(Element alert, String address) {
        return alert.children("recipient")
                .filter(recipient -> recipient.attribute("value", "").equals(address)
                        || Secrets.covered(recipient).attribute("value", "").equals(address))
                .toList();
    }

    private void removeRecipient(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Element alert = next(draft, arguments);
        String given = arguments.nextText("the recipient's address");
        List<Element> found = recipients(alert, given);
        if (found.isEmpty()) {
            found = alert.children("recipient")
                    .filter(recipient -> recipient.id().equals(given))
                    .toList();
        }
        if (found.isEmpty()) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    alert.id() + " has no such recipient; see systole alert show " + alert.id() + ".");
        }
        if (found.stream()
                        .map(recipient -> recipient.attribute("value"))
                        .distinct()
                        .count()
                > 1) {
            throw new Refusal(
                    ExitCode.USAGE,
                    alert.id() + " has several such recipients; name one by its id: "
                            + String.join(", ", found.stream().map(Element::id).toList()) + ".");
        }
        draft.replace(found.get(0), List.of());
    }
}
