package org.systole.cib.verify;

import java.util.List;
import org.systole.cib.verify.MountAndAddressRule.Use;
import org.systole.cib.view.resource.CloneSet;
import org.systole.support.Booleans;
import org.systole.support.FileSystemTypes;

/** Finds clones of a file system or an address that only one node may have. The agents refuse the same at the start. */
final class CloneCheck {
    private CloneCheck() {}

    static void check(Use use, Report report) {
        if (!use.isMount()) {
            address(use, report);
        } else if (use.top() instanceof CloneSet && isForOneMachine(use)) {
            mount(use, report);
        }
    }

    private static boolean isForOneMachine(Use use) {
        return FileSystemTypes.isForOneMachine(use.value("fstype"), use.value("device"), use.mountOptions());
    }

    private static void mount(Use use, Report report) {
        String type = use.value("fstype");
        boolean untyped = List.of("", "auto", "none").contains(type);
        String sentence =
                use.at().text() + " is in a clone and mounts " + (untyped ? "a disk without specifying fstype" : type)
                        + "; mounting such a disk on several nodes corrupts it";
        if (Booleans.isTrue(use.value("force_clones"))) {
            report.warning("cloned-mount", use.at(), sentence, "keep force_clones only if each node has its own disk");
        } else {
            report.error(
                    "cloned-mount",
                    use.at(),
                    sentence,
                    "remove it from the clone" + (untyped ? ", specify a cluster file system in fstype" : "")
                            + ", or set force_clones=true if each node has its own disk");
        }
    }

    private static void address(Use use, Report report) {
        if (Booleans.isTrue(use.value("unique_clone_address"))) {
            if (!use.primitive().unique()) {
                report.error(
                        "cloned-address",
                        use.at(),
                        use.at().text() + " has unique_clone_address=true, but its instances are not numbered",
                        "put it into a clone with globally-unique=true, or remove the parameter");
            }
            return;
        }
        // Without clone-max the clone grows with the cluster, so count on two nodes at least.
        if (!(use.top() instanceof CloneSet clone)
                || clone.max(2) < 2
                || use.value("nic").matches("lo(:.*)?")) {
            return;
        }
        String sentence = use.at().text() + " is in a clone, so several nodes would have its address";
        if (clone.unique()) {
            report.warning(
                    "cloned-address",
                    use.at(),
                    sentence + "; the built-in agent does not support CLUSTERIP and refuses to start",
                    "set unique_clone_address=true, or use the OCF script by removing the agent from \"native\" in"
                            + " agent-ocf.conf");
        } else {
            report.error(
                    "cloned-address",
                    use.at(),
                    sentence,
                    "remove it from the clone, or set unique_clone_address=true and globally-unique=true");
        }
    }
}
