package org.systole.itests.policy;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a minimal input by the features that are left in it. Equal descriptions suggest a common cause. */
final class DifferenceCause {
    private DifferenceCause() {}

    static String of(Tag minimal) {
        return minimal.descendants().stream()
                .flatMap(DifferenceCause::features)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static Stream<String> features(Tag tag) {
        return switch (tag.name()) {
            case "group", "clone", "bundle", "resource_set", "rsc_order", "rsc_ticket" -> Stream.of(tag.name());
            case "rsc_colocation" -> Stream.of(tag.get("score").startsWith("-") ? "anti-colocation" : "colocation");
            case "meta_attributes", "cluster_property_set" ->
                tag.all("nvpair").map(pair -> pair.get("name")).filter(name -> !name.equals("stonith-enabled"));
            case "lrm_rsc_op" ->
                Set.of("0", "7", "8").contains(tag.get("rc-code"))
                        ? Stream.empty()
                        : Stream.of(
                                (tag.get("op-status").equals("-1") ? "pending " : "failed ") + tag.get("operation"));
            default -> Stream.empty();
        };
    }
}
