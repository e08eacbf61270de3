package org.systole.core.controller;

import java.util.List;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.verify.Verifier;
import org.systole.cib.view.Primitive;
import org.systole.cib.view.Resource;
import org.systole.core.state.ClusterState;
import org.systole.core.state.OptionCompatibility;

/** The status lines for stored settings that are invalid, contradict each other, or are misread by older nodes. */
final class SettingProblems {
    private Element checked;
    private List<String> invalid = List.of();

    /** Called after every event; checks each version of the configuration once. */
    @SuppressWarnings("ReferenceEquality") // a new version is a new object, and equals would compare the whole tree
    List<String> of(ClusterState state) {
        if (checked != state.configuration()) {
            checked = state.configuration();
            invalid = Stream.concat(
                            Verifier.settingErrors(checked).stream()
                                    .map(finding ->
                                            finding.sentence() + ", so a safe value is used instead; " + finding.fix()),
                            missingFenceDevice(state))
                    .toList();
        }
        return OptionCompatibility.problem(state)
                .map(problem ->
                        Stream.concat(invalid.stream(), Stream.of(problem)).toList())
                .orElse(invalid);
    }

    private static Stream<String> missingFenceDevice(ClusterState state) {
        boolean missing = state.fencingEnabled()
                && !state.options().reliesOnWatchdogs()
                && !state.view().resources().isEmpty()
                && state.view().resources().stream()
                        .flatMap(Resource::primitives)
                        .noneMatch(Primitive::fencing);
        return missing
                ? Stream.of("fencing is enabled, but no fence device is configured, so the resources of a failed node"
                        + " cannot be recovered; add one with: systole stonith create")
                : Stream.empty();
    }
}
