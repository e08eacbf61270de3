package org.systole.cib.change;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.cib.Element;
import org.systole.cib.view.ClusterOptions;
import org.systole.support.Booleans;

/** The cluster options that switch on ACLs and fencing. Only a statement that names one switches it off. */
final class ProtectiveOptions {
    private static final String ACLS = "enable-acl";

    /** The names of each option that is on by default. */
    private static final List<List<String>> FENCING =
            List.of(List.of("stonith-enabled", ClusterOptions.FENCING_ENABLED), List.of("startup-fencing"));

    private ProtectiveOptions() {}

    /** The options that one {@code <configuration>} has on, and that the other switches off by omitting them. */
    static SortedSet<String> omitted(Element current, Element wanted) {
        SortedSet<String> names = new TreeSet<>();
        if (values(wanted, List.of(ACLS)).isEmpty() && endsAcls(current, wanted)) {
            names.add(ACLS);
        }
        return names;
    }

    /** The same, with the options that the other sets to {@code false}. An option appears under all its names. */
    static SortedSet<String> ended(Element current, Element wanted) {
        SortedSet<String> names = new TreeSet<>();
        if (endsAcls(current, wanted)) {
            names.add(ACLS);
        }
        for (List<String> option : FENCING) {
            List<String> now = values(current, option);
            List<String> next = values(wanted, option);
            if ((now.isEmpty() || now.stream().anyMatch(value -> Booleans.parse(value, true)))
                    && next.stream().anyMatch(value -> !Booleans.parse(value, true))
                    && !now.equals(next)) {
                names.addAll(option);
            }
        }
        return names;
    }

    /** Whether each set that has {@code enable-acl} in one configuration is still there in the other. */
    static boolean keepsSets(Element current, Element wanted) {
        return current.childOrEmpty("crm_config").children().stream()
                .filter(set -> set.anyMatch(pair -> pair.attribute("name", "").equals(ACLS)))
                .allMatch(set -> wanted.childOrEmpty("crm_config").children().stream()
                        .anyMatch(other -> other.id().equals(set.id())));
    }

    private static boolean endsAcls(Element current, Element wanted) {
        return !current.child("crm_config").equals(wanted.child("crm_config"))
                && !values(current, List.of(ACLS)).isEmpty()
                && ClusterOptions.aclEnabled(current)
                && !ClusterOptions.aclEnabled(wanted);
    }

    private static List<String> values(Element configuration, List<String> names) {
        return configuration
                .childOrEmpty("crm_config")
                .descendants()
                .filter(pair -> names.contains(pair.attribute("name", "")))
                .map(pair -> pair.attribute("value", ""))
                .toList();
    }
}
