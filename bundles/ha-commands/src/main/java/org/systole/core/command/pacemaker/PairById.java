package org.systole.core.command.pacemaker;

import java.util.Optional;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.PairUpdate;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;

/** A name with its value, wherever it stands in the configuration, by its XML id. */
final class PairById {
    private final Session session;
    private final String id;

    PairById(Session session, String id) {
        this.session = session;
        this.id = id;
    }

    private Optional<Element> found() {
        return session.cib()
                .childOrEmpty("configuration")
                .descendants()
                .filter(e -> e.name().equals("nvpair") && e.id().equals(id))
                .findFirst();
    }

    private Element pair() throws Refusal {
        return found().orElseThrow(() ->
                new Refusal(ExitCode.NO_SUCH_OBJECT, "The configuration has no nvpair with the id '" + id + "'."));
    }

    /** The section, such as {@code nodes}. */
    private String section() {
        return session.cib().childOrEmpty("configuration").children().stream()
                .filter(section -> section.descendants().anyMatch(e -> e.id().equals(id)))
                .map(Element::name)
                .findFirst()
                .orElse("");
    }

    ExitCode print() throws Refusal {
        Element pair = pair();
        return CrmAttribute.print(
                session, section(), pair.attribute("name", ""), Optional.of(pair.attribute("value", "")));
    }

    ExitCode set(String value) throws Refusal {
        return new PairUpdate(session, Operation.MODIFY, text -> Element.of("nvpair", "id", id, "value", text))
                .submit(value, pair().attribute("value"));
    }

    ExitCode delete() throws Refusal {
        if (found().isEmpty()) {
            return session.unchanged("The configuration has no nvpair with the id '" + id + "'; nothing to do.");
        }
        return session.delete("nvpair", id);
    }
}
