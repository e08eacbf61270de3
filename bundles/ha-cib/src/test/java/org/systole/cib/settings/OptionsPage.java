package org.systole.cib.settings;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Generates the tables of {@code docs/reference/options.md}, which follow its introduction. */
final class OptionsPage {
    static final String MARKER =
            "<!-- Generated from the table of settings: ./test SettingsTableTest -Dpage.rewrite=true -->\n";

    private static final Map<Scope, String> HEADINGS = Map.of(
            Scope.CLUSTER, "Cluster options",
            Scope.RESOURCE, "Meta attributes of resources, groups and clones",
            Scope.OPERATION, "Attributes of operations",
            Scope.DEVICE, "Parameters of fence devices",
            Scope.ALERT, "Meta attributes of alerts and recipients");

    private OptionsPage() {}

    static String tables() {
        StringBuilder page = new StringBuilder(MARKER);
        for (Scope scope : Scope.values()) {
            page.append("\n## ").append(HEADINGS.get(scope)).append("\n\n");
            page.append("| Name | Values | Default | Effect | \n|---|---|---|---|\n");
            for (Setting setting : rows(scope, Setting.Effect.APPLIED)) {
                page.append(row(
                        names(setting),
                        setting.type().name(),
                        setting.defaultValue().isEmpty() ? "" : code(setting.defaultValue()),
                        setting.description()));
            }
            unused(
                    page,
                    "These settings are accepted with a warning and have no effect:",
                    rows(scope, Setting.Effect.NONE));
            unused(
                    page,
                    "These settings are kept for other programs and cause no warning:",
                    rows(scope, Setting.Effect.INFORMATIONAL));
        }
        return page.toString();
    }

    private static void unused(StringBuilder page, String title, List<Setting> settings) {
        if (!settings.isEmpty()) {
            page.append('\n').append(title).append("\n\n| Name | Values | Reason |\n|---|---|---|\n");
            settings.forEach(s -> page.append(row(names(s), s.type().name(), s.description())));
        }
    }

    private static List<Setting> rows(Scope scope, Setting.Effect effect) {
        return SettingsTable.all().stream()
                .filter(setting -> setting.scope() == scope && setting.effect() == effect)
                .toList();
    }

    private static String names(Setting setting) {
        return setting.names().stream().map(OptionsPage::code).collect(Collectors.joining(", "));
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
