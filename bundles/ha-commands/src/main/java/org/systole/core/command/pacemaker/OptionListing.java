package org.systole.core.command.pacemaker;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.agent.FeatureSet;
import org.systole.cib.Element;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.Setting;
import org.systole.cib.settings.SettingsTable;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.UsageError;

/** {@code --list-options}: the table of settings. Its XML form is OCF metadata, by which pcs 0.12 validates options. */
final class OptionListing {
    static final Option ALL = Option.flag(' ', "all", "ignored; --list-options always lists all options");

    private OptionListing() {}

    static ExitCode ofCluster(Session session) throws UsageError {
        if (!session.words().need("list-options").equals("cluster")) {
            throw new UsageError("--list-options must be cluster");
        }
        return print(session, Scope.CLUSTER, "cluster-options");
    }

    static ExitCode ofResources(Session session) throws UsageError {
        return switch (session.words().need("list-options")) {
            case "primitive" -> print(session, Scope.RESOURCE, "primitive-meta");
            case "fencing" -> print(session, Scope.DEVICE, "fence-attributes");
            default -> throw new UsageError("--list-options must be primitive or fencing");
        };
    }

    private static ExitCode print(Session session, Scope scope, String name) {
        String text = settings(scope)
                .map(setting -> "* " + String.join(", ", setting.names()) + " ("
                        + setting.type().name()
                        + (setting.defaultValue().isEmpty() ? "" : "; default " + setting.defaultValue()) + "): "
                        + description(setting))
                .collect(Collectors.joining("\n"));
        session.answer(text, metadata(scope, name));
        return ExitCode.OK;
    }

    static Element metadata(Scope scope, String name) {
        return Element.of("resource-agent", "name", name, "version", FeatureSet.VERSION)
                .and(Element.of("version", "text()", "1.1"))
                .and(text("longdesc", "Every " + scope.noun() + " that Systole accepts"))
                .and(text("shortdesc", scope.noun() + "s"))
                .and(Element.of("parameters")
                        .withChildren(settings(scope)
                                .flatMap(setting -> setting.names().stream().map(alias -> parameter(setting, alias)))
                                .toList()));
    }

    private static Stream<Setting> settings(Scope scope) {
        return SettingsTable.all().stream().filter(setting -> setting.scope() == scope);
    }

    private static Element parameter(Setting setting, String name) {
        Element content = content(setting.type().name());
        return Element.of("parameter", "name", name)
                .with("advanced", setting.effect() == Setting.Effect.NONE ? "1" : "0")
                .with("generated", setting.effect() == Setting.Effect.INFORMATIONAL ? "1" : "0")
                .and(text("longdesc", description(setting)))
                .and(text("shortdesc", description(setting)))
                .and(setting.defaultValue().isEmpty() ? content : content.with("default", setting.defaultValue()));
    }

    private static Element content(String type) {
        if (type.contains(", ")) {
            return Element.of("content", "type", "select")
                    .withChildren(Stream.of(type.split(", ", -1))
                            .map(value -> Element.of("option", "value", value))
                            .toList());
        }
        return Element.of(
                "content",
                "type",
                switch (type) {
                    case "boolean", "duration", "integer", "percentage", "score" -> type;
                    case "count" -> "nonnegative_integer";
                    case "limit" -> "score";
                    default -> "string";
                });
    }

    private static String description(Setting setting) {
        return (setting.effect() == Setting.Effect.NONE ? "No effect. " : "") + setting.description();
    }

    private static Element text(String element, String text) {
        return Element.of(element, "lang", "en", "text()", text);
    }
}
