package org.systole.core.controller;

import java.util.List;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.verify.Verifier;
import org.systole.core.state.ClusterState;

/** The status lines for stored settings that are invalid or contradict each other. */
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
                                    .map(error ->
                                            error.sentence() + ", so a safe value is used instead; " + error.fix()),
                            Verifier.expressionErrors(checked).stream()
                                    .map(error -> error.sentence() + "; " + error.fix()))
                    .toList();
        }
        return invalid;
    }
}
