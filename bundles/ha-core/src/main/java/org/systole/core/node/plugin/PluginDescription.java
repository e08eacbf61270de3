package org.systole.core.node.plugin;

import static org.systole.core.node.plugin.LocalInventory.text;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.systole.boot.PluginDetails;
import org.systole.cib.Element;
import org.systole.cib.verify.Secrets;
import org.systole.core.registry.PluginCallStatistics.Calls;
import org.systole.support.Redaction;
import org.systole.support.SecretNames;

/** Converts the inside of a plug-in to the element that nodes exchange and commands print. Masks its secrets. */
final class PluginDescription {
    private PluginDescription() {}

    static Element of(PluginDetails details, List<Calls> calls) {
        Redaction redaction = Redaction.of(details.settings().stream()
                .filter(setting -> isSecret(setting.name(), setting.value()))
                .map(PluginDetails.Setting::value));
        List<Element> rows = new ArrayList<>();
        details.components()
                .forEach(component ->
                        rows.add(Element.of("component", "name", text(component.name()), "state", component.state())
                                .with("reason", mask(component.reason(), redaction))));
        details.services().forEach(service -> rows.add(service(service)));
        details.settings().forEach(setting -> rows.add(setting(setting, redaction)));
        calls.forEach(operation -> rows.add(calls(operation)));
        details.imports().stream()
                .filter(imported -> !imported.name().startsWith("java."))
                .forEach(imported -> rows.add(
                        Element.of("import", "package", text(imported.name()), "version", text(imported.version()))
                                .with("provider", text(imported.provider()))));
        details.libraries().forEach(jar -> rows.add(Element.of("library", "file", text(jar))));
        return Element.of("inspection", "active", "true").withChildren(rows);
    }

    /** In OSGi, a leading dot marks a private setting. */
    private static boolean isSecret(String name, String value) {
        return (name.startsWith(".") || SecretNames.isSecretWhereUndeclared(name)) && !value.isBlank();
    }

    private static String mask(String words, Redaction redaction) {
        return text(redaction.text(words));
    }

    private static Element setting(PluginDetails.Setting setting, Redaction redaction) {
        String value = isSecret(setting.name(), setting.value()) ? Secrets.STARS : mask(setting.value(), redaction);
        return Element.of("setting", "component", text(setting.component()), "name", text(setting.name()))
                .with("value", value)
                .with("source", setting.isDefault() ? "default" : "configured");
    }

    private static Element service(PluginDetails.Service service) {
        String types = service.types().stream()
                .map(type -> type.type() + " " + type.name())
                .collect(Collectors.joining(", "));
        return Element.of("service", "interfaces", text(String.join(", ", service.interfaces())))
                .with("provides", text(types));
    }

    private static Element calls(Calls calls) {
        long returned = calls.calls() - calls.inProgress();
        long mean = returned <= 0 ? 0 : calls.totalTime().toMillis() / returned;
        return Element.of(
                        "call", "kind", calls.kind(), "type", text(calls.type()), "operation", text(calls.operation()))
                .with("count", String.valueOf(calls.calls()))
                .with("failures", String.valueOf(calls.failures()))
                .with("timeouts", String.valueOf(calls.timeouts()))
                .with("running", String.valueOf(calls.inProgress()))
                .with("mean_ms", String.valueOf(mean))
                .with("max_ms", String.valueOf(calls.longestTime().toMillis()))
                .with(
                        "last_error",
                        calls.lastError()
                                .map(error ->
                                        error.time().truncatedTo(ChronoUnit.SECONDS) + " " + text(error.description()))
                                .orElse(""));
    }
}
