package org.systole.launcher.deploy;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.osgi.framework.Constants;
import org.osgi.framework.namespace.BundleNamespace;
import org.osgi.framework.namespace.ExecutionEnvironmentNamespace;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;

/** Explains in words why a bundle does not resolve. */
final class UnmetRequirements {
    private static final int SHOWN = 3;

    private UnmetRequirements() {}

    /**
     * Empty if each requirement can be met by itself, as with a conflict of {@code uses} constraints.
     *
     * @param available the capabilities of a namespace
     */
    static Optional<String> explain(BundleRevision bundle, Function<String, List<BundleCapability>> available) {
        List<String> unmet = bundle.getDeclaredRequirements(null).stream()
                .filter(UnmetRequirements::isMandatory)
                .filter(r -> available.apply(r.getNamespace()).stream().noneMatch(r::matches))
                .map(r -> describe(r, available.apply(r.getNamespace())))
                .toList();
        if (unmet.isEmpty()) {
            return Optional.empty();
        }
        String more = unmet.size() > SHOWN ? "; " + (unmet.size() - SHOWN) + " more requirements are not met" : "";
        return Optional.of(unmet.stream().limit(SHOWN).collect(Collectors.joining("; ")) + more);
    }

    private static boolean isMandatory(BundleRequirement requirement) {
        return directive(requirement, Constants.RESOLUTION_DIRECTIVE, "mandatory")
                        .equals("mandatory")
                && directive(requirement, Constants.EFFECTIVE_DIRECTIVE, "resolve")
                        .equals("resolve");
    }

    private static String directive(BundleRequirement requirement, String name, String absent) {
        return requirement.getDirectives().getOrDefault(name, absent);
    }

    private static String describe(BundleRequirement requirement, List<BundleCapability> available) {
        String namespace = requirement.getNamespace();
        String filter = directive(requirement, Constants.FILTER_DIRECTIVE, "");
        Optional<String> name = find("\\(" + Pattern.quote(namespace) + "=([^)]+)\\)", filter);
        if (namespace.equals(ExecutionEnvironmentNamespace.EXECUTION_ENVIRONMENT_NAMESPACE)) {
            return "it needs Java " + find("version>?=([^)]+)", filter).orElse(filter) + ", but this node runs Java "
                    + Runtime.version().feature();
        }
        if (name.isEmpty()) {
            return "it needs the capability " + namespace + " " + filter + ", which no active bundle provides";
        }
        String kind = switch (namespace) {
            case PackageNamespace.PACKAGE_NAMESPACE -> "package";
            case BundleNamespace.BUNDLE_NAMESPACE -> "bundle";
            default -> namespace + " capability";
        };
        String attribute = kind.equals("bundle") ? Constants.BUNDLE_VERSION_ATTRIBUTE : Constants.VERSION_ATTRIBUTE;
        String present = available.stream()
                .filter(capability ->
                        name.get().equals(capability.getAttributes().get(namespace)))
                .map(capability -> String.valueOf(capability.getAttributes().get(attribute)))
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "));
        String needs = "it needs the " + kind + " " + name.get() + range(filter);
        boolean ours = name.get().startsWith("org.systole.");
        if (!present.isEmpty()) {
            return needs + ", but this node has version " + present
                    + (ours ? " (build the plug-in against this node's ha-api, or upgrade the node)" : "");
        }
        return needs + ", which no active bundle provides"
                + (ours ? " (upgrade the node)" : " (embed the library, or deploy it as a bundle)");
    }

    /** The version range of a filter, such as {@code (&(version>=1.2.0)(!(version>=2.0.0)))}, in words. */
    static String range(String filter) {
        Optional<String> from =
                find("(?<!!)\\((?:bundle-)?version>=([^)]+)\\)", filter).filter(version -> !version.equals("0.0.0"));
        Optional<String> below = find("!\\((?:bundle-)?version>=([^)]+)\\)", filter);
        Optional<String> upTo = find("(?<!!)\\((?:bundle-)?version<=([^)]+)\\)", filter);
        Optional<String> end = below.map(v -> "below " + v).or(() -> upTo.map(v -> "up to " + v));
        if (from.isEmpty()) {
            return end.map(words -> " in a version " + words).orElse("");
        }
        return " in version " + from.get() + " or later"
                + end.map(words -> ", " + words).orElse("");
    }

    private static Optional<String> find(String regex, String filter) {
        Matcher matcher = Pattern.compile(regex).matcher(filter);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
}
