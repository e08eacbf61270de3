package org.systole.cib.verify;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.cib.Element;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.Setting;
import org.systole.cib.settings.SettingsTable;
import org.systole.cib.view.ClusterOptions;
import org.systole.support.Booleans;
import org.systole.support.CommandLines;

/**
 * Finds cluster options that are set to different values under two of their names. Rules are not evaluated: sets that
 * apply at different times today may overlap after the next edit.
 */
final class AliasRule implements Rule {
    static final String CODE = "conflicting-options";

    private static final Set<String> SAFETY_OPTIONS =
            Set.of(ClusterOptions.FENCING_ENABLED, ClusterOptions.WATCHDOG_TIMEOUT);

    /** An option as one {@code nvpair} sets it. */
    private record Assignment(Occurrence at, Setting setting, String name, String value) {
        boolean isOverriddenBy(Assignment other) {
            int rank = setting.names().indexOf(other.name);
            return rank >= 0
                    && rank < setting.names().indexOf(name)
                    && !setting.type().equivalent(value, other.value);
        }

        String text() {
            return name + "=\"" + value + "\"";
        }
    }

    @Override
    public void check(Document document, Report report) {
        List<Assignment> all = document.all("nvpair")
                .filter(pair -> pair.parentName().equals("cluster_property_set"))
                .flatMap(pair -> assignment(pair, document.dereferenced(pair.element())).stream())
                .toList();
        for (Assignment old : all) {
            all.stream().filter(old::isOverriddenBy).findFirst().ifPresent(current -> report(old, current, report));
        }
    }

    private static Optional<Assignment> assignment(Occurrence at, Element pair) {
        String name = pair.attribute("name", "");
        return SettingsTable.find(Scope.CLUSTER, name)
                .filter(setting -> setting.names().size() > 1)
                .flatMap(setting -> pair.attribute("value")
                        .filter(setting.type()::accepts)
                        .map(value -> new Assignment(at, setting, name, value)));
    }

    private static void report(Assignment old, Assignment current, Report report) {
        String sentence = old.at().text() + " sets " + old.text() + ", which contradicts " + current.text()
                + ": both names refer to the same option";
        // Following the advice must not switch fencing off.
        boolean currentDisablesFencing =
                current.name().equals(ClusterOptions.FENCING_ENABLED) && !Booleans.parse(current.value(), true);
        Assignment kept = currentDisablesFencing ? old : current;
        String remedy = "keep one value: systole property set " + CommandLines.quote(kept.name() + "=" + kept.value());
        if (SAFETY_OPTIONS.contains(old.setting().name())) {
            report.error(CODE, old.at(), sentence, remedy);
        } else {
            report.warning(CODE, old.at(), sentence + ", and " + current.name() + " takes precedence", remedy);
        }
    }
}
