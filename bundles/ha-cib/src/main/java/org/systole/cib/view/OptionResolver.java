package org.systole.cib.view;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.cib.Derived;
import org.systole.cib.Element;
import org.systole.cib.settings.Literals;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.Setting;
import org.systole.cib.settings.SettingsTable;
import org.systole.cib.view.rule.AttributeSets;
import org.systole.cib.view.rule.RuleContext;
import org.systole.support.Booleans;

/**
 * Gives each cluster option one value under all its names. The current name wins over older ones, and an invalid value
 * is ignored. The options that decide whether a lost node is fenced get the safer value instead.
 */
final class OptionResolver {
    private static final String ENABLE_ACL = "enable-acl";

    /** The options of a {@code <crm_config>} without rules and references, which depend on nothing else. */
    private static final Derived<Optional<ClusterOptions>> SELF_CONTAINED = new Derived<>(section -> section.anyMatch(
                    e -> e.name().equals("rule") || e.attribute("id-ref").isPresent())
            ? Optional.empty()
            : Optional.of(resolve(section, new AttributeSets(Map.of()), RuleContext.at(Instant.EPOCH))));

    private OptionResolver() {}

    static ClusterOptions options(Element configuration, AttributeSets sets, RuleContext context) {
        Element section = configuration.childOrEmpty("crm_config");
        return SELF_CONTAINED.of(section).orElseGet(() -> resolve(section, sets, context));
    }

    private static ClusterOptions resolve(Element section, AttributeSets sets, RuleContext context) {
        SortedMap<String, String> written = sets.of(section, "cluster_property_set", context);
        SortedMap<String, String> resolved = new TreeMap<>();
        written.forEach((name, value) -> {
            Optional<Setting> setting = SettingsTable.find(Scope.CLUSTER, name);
            if (setting.isEmpty()) {
                resolved.put(name, value);
            } else {
                value(setting.get(), written)
                        .ifPresent(v -> setting.get().names().forEach(n -> resolved.put(n, v)));
            }
        });
        if (enablesAcl(section, sets)) {
            resolved.put(ENABLE_ACL, "true");
        }
        return new ClusterOptions(resolved);
    }

    /** No user gains rights by the passing of time or by a typing error: rules and scores are ignored. */
    static boolean aclEnabled(Element configuration, AttributeSets sets) {
        return enablesAcl(configuration.childOrEmpty("crm_config"), sets);
    }

    private static boolean enablesAcl(Element section, AttributeSets sets) {
        return sets.candidates(section, ENABLE_ACL).stream()
                .anyMatch(value -> !value.equals(AttributeSets.UNSET) && Booleans.parse(value, true));
    }

    private static Optional<String> value(Setting setting, Map<String, String> written) {
        List<String> values = setting.names().stream()
                .map(written::get)
                .filter(Objects::nonNull)
                .toList();
        return switch (setting.name()) {
            case ClusterOptions.FENCING_ENABLED ->
                Optional.of(String.valueOf(values.stream().anyMatch(value -> Booleans.parse(value, true))));
            case ClusterOptions.WATCHDOG_TIMEOUT -> watchdogTimeout(setting, values);
            default -> values.stream().filter(setting.type()::accepts).findFirst();
        };
    }

    /** In doubt no watchdog is relied on; of two timeouts the longer is the safer one. */
    private static Optional<String> watchdogTimeout(Setting setting, List<String> values) {
        boolean off = values.stream()
                .anyMatch(value -> !setting.type().accepts(value)
                        || Literals.duration(value).filter(Duration::isZero).isPresent());
        return off
                ? Optional.of("0")
                : values.stream()
                        .max(Comparator.comparing(
                                value -> Literals.duration(value).orElse(Duration.ZERO)));
    }
}
