package org.systole.cli;

import java.util.List;
import org.systole.cli.DifferentialCommandsTest.Comparison;

/**
 * Where Systole's commands differ from those of Pacemaker 2.1.5 on purpose. docs/reference/commands.md gives the
 * reasons.
 */
final class DeliberateDifferences {
    private static final String HOLD =
            ".*\\{name=(is-managed, value=false|target-role, value=Stopped|maintenance, value=true)}";

    private DeliberateDifferences() {}

    /** Empty if the difference is not deliberate. */
    static String cause(Comparison result) {
        String line = result.line() + " ";
        int ours = result.ours().code();
        String theirs = result.theirs().output() + result.theirs().errors();
        boolean unchanged =
                result.ours().cib().children().equals(result.before().children());
        if (ours == 105 && unchanged && (theirs.contains("not found for") || theirs.contains("Could not map"))) {
            return "a missing parameter or node is an error";
        }
        if (unchanged
                && ((ours == 109 && theirs.contains("Multiple attributes"))
                        || (ours == 64 && result.ours().errors().contains("'copy' runs on node")))) {
            return "an ambiguous change is refused as a whole";
        }
        if (ours == 0
                && line.matches(
                        "crm_resource \\S+ (grp|outer|inner) (-m|--meta) (-[pd]|--set-parameter|--delete-parameter) .*")
                && onlyChangesMore(result)) {
            return "a meta attribute of a group reaches every member";
        }
        if (ours == 0
                && line.matches("cibadmin (-R|--replace) .*")
                && result.theirs().without(result.ours()).isEmpty()
                && result.ours().without(result.theirs()).stream().allMatch(pair -> pair.matches(HOLD))
                && (result.ours().output() + result.ours().errors()).contains("These holds stay")) {
            return "a hold outlasts a replacement that does not state its value";
        }
        if (line.contains(" -z ")
                && (result.theirs().code() == 139 || (result.theirs().code() == 78 && ours == 0))) {
            return "utilization works where Pacemaker crashes or writes an invalid file";
        }
        if (ours == 0
                && line.matches(".* copy (-M|--move) .*")
                && (result.theirs().code() == 108 || theirs.contains("'cli-ban-copy-on-"))) {
            return "the name of a clone's member means all instances";
        }
        if (ours == 0
                && (theirs.contains("'grp' not moved: active in 2 locations")
                        || (result.theirs().code() == 109 && line.matches(".* grp (-M|--move) .*")))) {
            return "an unmanaged group on one node can be moved";
        }
        if (ours == 0 && unchanged && result.hasSameEffect()) {
            return causeOfOutput(result, line);
        }
        return "";
    }

    private static String causeOfOutput(Comparison result, String line) {
        if (result.ours().output().equals(result.theirs().errors())
                || (line.startsWith("crm_standby")
                        && result.theirs().code() == 105
                        && result.ours().output().endsWith("off\n"))) {
            return "the output of 0.1.0 is kept";
        }
        String theirs = result.theirs().output().strip().replaceFirst("(?s).*\n", "");
        if (line.matches("crm_resource.* (-g|--get-parameter) .*")) {
            if (result.theirs()
                    .output()
                    .equals("%s is active on more than one node, returning the default value for %s\n%s"
                            .formatted(
                                    line.split(" ", -1)[2],
                                    name(line),
                                    result.ours().output()))) {
                return "the output of 0.1.0 is kept";
            }
            boolean inTwoSets = result.before()
                    .descendants()
                    .anyMatch(owner -> owner.children().stream()
                            .flatMap(set -> set.children("nvpair"))
                            .filter(pair -> pair.attribute("name", "").equals(name(line)))
                            .map(pair -> pair.attribute("value", ""))
                            .dropWhile(value ->
                                    !value.equals(result.ours().output().strip()))
                            .skip(1)
                            .anyMatch(theirs::equals));
            return inTwoSets ? "the first of two sets with equal scores applies" : "";
        }
        return "";
    }

    private static String name(String line) {
        return line.strip().replaceFirst(".* ", "");
    }

    /** Pacemaker has left alone every pair in which the two differ. */
    private static boolean onlyChangesMore(Comparison result) {
        List<String> theirs = result.theirs().without(result.ours());
        return !theirs.isEmpty()
                && theirs.size() >= result.ours().without(result.theirs()).size()
                && new DifferentialCommandsTest.Result(0, "", "", result.before())
                        .content()
                        .containsAll(theirs);
    }
}
