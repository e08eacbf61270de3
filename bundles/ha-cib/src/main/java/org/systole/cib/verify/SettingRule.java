package org.systole.cib.verify;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.systole.cib.Element;
import org.systole.cib.settings.AgentRecords;
import org.systole.cib.settings.Literals;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.Setting;
import org.systole.cib.settings.SettingsTable;
import org.systole.cib.settings.ValueType;
import org.systole.cib.view.rule.IsoTime;
import org.systole.support.Nearest;

/** Checks every configured setting against the table of settings: its name, its value, and that it has an effect. */
final class SettingRule implements Rule {
    /** The code of an invalid value that released versions accepted, so that their files may contain it. */
    static final String FORMERLY_ACCEPTED = "bad-setting";

    private static final Set<String> FORMERLY_UNCHECKED = Set.of(
            "fencing-watchdog-timeout",
            "provides",
            "interval-origin",
            "digest",
            "severity",
            "cancel-removed-actions",
            "fence-remote-without-quorum");

    /** The scope of meta attributes, by the element that owns them. */
    private static final Map<String, Scope> META_SCOPES = Map.ofEntries(
            Map.entry("primitive", Scope.RESOURCE),
            Map.entry("template", Scope.RESOURCE),
            Map.entry("group", Scope.RESOURCE),
            Map.entry("clone", Scope.RESOURCE),
            Map.entry("master", Scope.RESOURCE),
            Map.entry("bundle", Scope.RESOURCE),
            Map.entry("rsc_defaults", Scope.RESOURCE),
            Map.entry("op", Scope.OPERATION),
            Map.entry("op_defaults", Scope.OPERATION),
            Map.entry("alert", Scope.ALERT),
            Map.entry("recipient", Scope.ALERT));

    @Override
    public void check(Document document, Report report) {
        document.all("nvpair").forEach(pair -> scope(document, pair).ifPresent(s -> pair(document, pair, s, report)));
        document.all("op")
                .forEach(op -> op.element()
                        .attributes()
                        .forEach((name, value) -> SettingsTable.find(Scope.OPERATION, name)
                                .ifPresent(setting -> attribute(op, setting, value, report))));
    }

    private static Optional<Scope> scope(Document document, Occurrence pair) {
        Optional<Occurrence> owner = pair.parent().flatMap(Occurrence::parent);
        return switch (pair.parentName()) {
            case "cluster_property_set" -> Optional.of(Scope.CLUSTER);
            case "meta_attributes" -> owner.map(o -> META_SCOPES.get(o.name()));
            case "instance_attributes" ->
                owner.filter(o -> isDevice(document, o)).map(o -> Scope.DEVICE);
            default -> Optional.empty();
        };
    }

    /** Members inherit the parameters of their group or clone. */
    private static boolean isDevice(Document document, Occurrence owner) {
        return switch (owner.name()) {
            case "primitive", "template" ->
                document.definition(owner).attribute("class", "").equals("stonith");
            case "group", "clone" -> Document.primitivesIn(owner).anyMatch(p -> isDevice(document, p));
            default -> false;
        };
    }

    private static void pair(Document document, Occurrence at, Scope scope, Report report) {
        Element pair = document.dereferenced(at.element());
        Optional<String> name = pair.attribute("name");
        if (name.isEmpty()) {
            return; // the rules of structure report it
        }
        Optional<Setting> setting = SettingsTable.find(scope, name.get());
        if (setting.isEmpty()) {
            unknown(at, scope, name.get(), report);
            return;
        }
        pair.attribute("value")
                .filter(value -> !value.equals("#default") && !(scope == Scope.DEVICE && isUnspecified(value)))
                .ifPresent(value -> {
                    if (checkValue(at, setting.get(), name.get(), value, report)) {
                        checkEffect(at, setting.get(), name.get(), report);
                        checkMinimum(at, setting.get(), value, report);
                    }
                });
    }

    /** An empty parameter means its default, and the value of a secret is kept outside the document. */
    private static boolean isUnspecified(String value) {
        return value.isBlank() || value.equals("lrm://");
    }

    /** The grammar checks the values of an operation's XML attributes, except dates. */
    private static void attribute(Occurrence op, Setting setting, String value, Report report) {
        if (setting.type().equals(ValueType.DATE)) {
            checkValue(op, setting, setting.name(), value, report);
        }
        checkEffect(op, setting, setting.name(), report);
    }

    /** Returns whether the value is valid. */
    private static boolean checkValue(Occurrence at, Setting setting, String name, String value, Report report) {
        ValueType type = setting.type();
        boolean valid = type.equals(ValueType.DATE)
                ? IsoTime.instantOrTimeOfDay(value, Instant.EPOCH.atZone(ZoneOffset.UTC))
                        .isPresent()
                : type.accepts(value);
        if (!valid) {
            boolean formerlyAccepted = setting.scope() == Scope.DEVICE || FORMERLY_UNCHECKED.contains(setting.name());
            report.error(
                    formerlyAccepted ? FORMERLY_ACCEPTED : type.code(),
                    at,
                    sets(at, setting.scope(), name) + "=\"" + value + "\"",
                    type.remedy(value));
        }
        return valid;
    }

    private static void checkEffect(Occurrence at, Setting setting, String name, Report report) {
        if (setting.effect() == Setting.Effect.NONE && !MembersRule.guest(at)) {
            report.warning(
                    "no-effect",
                    at,
                    sets(at, setting.scope(), name) + ", which has no effect in Systole (" + reason(setting) + ")",
                    "remove it");
        }
    }

    private static void checkMinimum(Occurrence at, Setting setting, String value, Report report) {
        Duration minimum = SettingsTable.MIN_CLUSTER_DELAY;
        if (setting.name().equals("cluster-delay")
                && Literals.duration(value)
                        .filter(delay -> delay.compareTo(minimum) < 0)
                        .isPresent()) {
            report.warning(
                    "no-effect",
                    at,
                    sets(at, setting.scope(), setting.name()) + "=\"" + value + "\", but Systole waits at least "
                            + minimum.toSeconds() + " s, so that a busy node is not fenced",
                    "set it to " + minimum.toSeconds() + "s or more");
        }
    }

    private static String reason(Setting setting) {
        String sentence = setting.description();
        return Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1, sentence.length() - 1);
    }

    /** The other parameters of a device belong to its agent. */
    private static void unknown(Occurrence at, Scope scope, String name, Report report) {
        boolean recorded = at.id().endsWith(AgentRecords.SUFFIX) || AgentRecords.isProperty(name);
        if (scope != Scope.DEVICE && !recorded && !ObsoleteRule.isObsolete(at)) {
            report.mistake(
                    "unknown-option",
                    at,
                    sets(at, scope, name) + ", which is unknown to Systole",
                    Nearest.hint(name, SettingsTable.names(scope), "remove it, unless an external tool reads it"),
                    Finding.Mistake.ofName(name, SettingsTable.names(scope)));
        }
    }

    private static String sets(Occurrence at, Scope scope, String name) {
        return at.text() + " sets the " + scope.noun() + " " + name;
    }
}
