package org.systole.itests.reference;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.systole.cib.settings.Setting;
import org.systole.cib.settings.SettingsTable;

/** The settings of the CIB, in one table for each scope and effect. */
final class OptionTables {
    private OptionTables() {}

    static Map<String, String> all() {
        Map<String, String> tables = new LinkedHashMap<>();
        for (Setting setting : SettingsTable.all()) {
            String name = setting.scope().name().toLowerCase(Locale.ROOT) + " settings" + suffix(setting.effect());
            String names = Markdown.codes(setting.names().stream());
            String type = setting.type().name();
            if (setting.effect() == Setting.Effect.APPLIED) {
                String byDefault = setting.defaultValue().isEmpty() ? "" : Markdown.code(setting.defaultValue());
                tables.putIfAbsent(name, Markdown.header("Name", "Values", "Default", "Effect"));
                tables.merge(name, Markdown.row(names, type, byDefault, setting.description()), String::concat);
            } else {
                tables.putIfAbsent(name, Markdown.header("Name", "Values", "Reason"));
                tables.merge(name, Markdown.row(names, type, setting.description()), String::concat);
            }
        }
        return tables;
    }

    private static String suffix(Setting.Effect effect) {
        return switch (effect) {
            case APPLIED -> "";
            case NONE -> " without effect";
            case INFORMATIONAL -> " for other programs";
        };
    }
}
