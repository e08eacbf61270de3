package org.systole.core.command.edit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.Setting;
import org.systole.cib.settings.SettingsTable;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.words.UsageError;

/** {@code systole property}: cluster options. */
final class PropertyType implements ObjectType {
    @Override
    public String noun() {
        return "cluster option";
    }

    /** One object for each configured value; the same option can have several, with different rules. */
    @Override
    public List<Element> objects(Draft draft) {
        return Secrets.masked(draft.section("crm_config")).children().stream()
                .flatMap(set -> set.children("nvpair")
                        .map(pair -> NameValueSets.writeAttributes(
                                Element.of(
                                        "property",
                                        "id",
                                        pair.attribute("name", pair.attribute("id-ref", "")),
                                        "value",
                                        pair.attribute("value", "")),
                                Map.of(
                                        "rule",
                                        set.childOrEmpty("rule")
                                                .attribute(
                                                        "id-ref",
                                                        set.childOrEmpty("rule").id())))))
                .toList();
    }

    /** An option of the table also exists while it is not configured. */
    @Override
    public Element next(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Optional<Setting> setting = arguments.peek().flatMap(name -> SettingsTable.find(Scope.CLUSTER, name));
        if (setting.isEmpty()) {
            return ObjectType.super.next(draft, arguments);
        }
        Element option = Element.of(
                "property",
                "id",
                arguments.next("the option"),
                "default",
                setting.get().defaultValue(),
                "description",
                setting.get().description());
        return option.withChildren(objects(draft).stream()
                .filter(value -> setting.get().names().contains(value.id()))
                .toList());
    }

    @Override
    public List<Subcommand> subcommands() {
        return List.of(
                new Subcommand("set OPTION=VALUE...", "set cluster options", PropertyType::set),
                new Subcommand("unset OPTION...", "restore their defaults", this::unset));
    }

    private static void set(Draft draft, Arguments arguments) throws Refusal, UsageError {
        Map<String, String> values = arguments.assignments();
        if (values.isEmpty()) {
            throw new UsageError("OPTION=VALUE is missing");
        }
        write(draft, values);
    }

    private void unset(Draft draft, Arguments arguments) throws Refusal, UsageError {
        do {
            write(draft, Map.of(next(draft, arguments).id(), ""));
        } while (arguments.hasName());
    }

    private static void write(Draft draft, Map<String, String> values) throws Refusal {
        draft.setSection(NameValueSets.PROPERTIES.write(draft, draft.section("crm_config"), values));
    }
}
