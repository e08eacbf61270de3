package org.systole.core.command.administration;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.core.command.ExitCode;
import org.systole.core.command.NotifierType;
import org.systole.core.command.session.Columns;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.DidYouMean;
import org.systole.support.Json;
import org.systole.support.SecretNames;

/** {@code systole notify types}: the notifiers of this node, with their parameters. */
public final class NotifyTypes {
    private NotifyTypes() {}

    public static ExitCode run(Session session) throws Refusal {
        Optional<String> named = session.words().operands().stream().skip(2).findFirst();
        List<NotifierType> all = session.cluster().notifiers();
        List<NotifierType> types = all.stream()
                .filter(type -> named.orElse(type.name()).equals(type.name()))
                .toList();
        if (named.isPresent() && types.isEmpty()) {
            List<String> names = all.stream().map(NotifierType::name).toList();
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "This node has no notifier '" + named.get() + "'; see systole notify types."
                            + DidYouMean.hint(named.get(), names));
        }
        session.data(
                "types",
                types,
                "name parameters",
                type -> List.of(
                        type.name(),
                        type.parameters().stream().map(p -> data(type, p)).toList()));
        if (types.isEmpty()) {
            session.println("This node has no notifiers.");
        }
        for (NotifierType type : types) {
            session.println(type.name());
            session.print(Columns.of(type.parameters().stream()
                            .map(p -> List.of(p.name(), traits(p), p.description()))
                            .toList())
                    .indent(2));
        }
        return ExitCode.OK;
    }

    private static Map<String, Object> data(NotifierType type, Parameter parameter) {
        return Json.object(
                "name", parameter.name(),
                "description", parameter.description(),
                "required", parameter.required(),
                "default", shownDefault(parameter),
                "secret", isSecret(parameter),
                "choices", type.choices().getOrDefault(parameter.name(), List.of()));
    }

    private static String traits(Parameter parameter) {
        return ((parameter.required() ? "required " : "")
                        + (isSecret(parameter) ? "secret " : "")
                        + (shownDefault(parameter).isEmpty() ? "" : "default " + shownDefault(parameter)))
                .strip();
    }

    private static boolean isSecret(Parameter parameter) {
        return parameter.secret() || SecretNames.isSecret(parameter.name());
    }

    private static String shownDefault(Parameter parameter) {
        return isSecret(parameter) ? "" : parameter.defaultValue();
    }
}
