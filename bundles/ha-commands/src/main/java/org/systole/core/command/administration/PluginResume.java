package org.systole.core.command.administration;

import java.util.List;
import java.util.stream.Stream;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.status.PluginCrash;

/** {@code systole plugin resume NAME}: forgets the crashes of a plug-in, alert, resource or fence device. */
public final class PluginResume {
    private PluginResume() {}

    public static ExitCode run(Session session) throws Refusal, UsageError {
        String name = session.words().operand(2, "the plug-in, alert, resource or fence device");
        List<PluginCrash> all = PluginCrash.parse(
                session.snapshot().report().summary().options().getOrDefault(PluginCrash.OPTION, ""));
        List<PluginCrash> kept = all.stream()
                .filter(crash -> names(crash).noneMatch(name::equals))
                .toList();
        if (kept.size() == all.size()) {
            List<String> known =
                    all.stream().flatMap(PluginResume::names).distinct().toList();
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "No crash is recorded for '" + name + "', so there is nothing to resume."
                            + (known.isEmpty() ? "" : " Specify one of: " + String.join(", ", known)));
        }
        Element configuration = session.cib().childOrEmpty("configuration");
        return session.change(CibRequest.Operation.MODIFY_OR_CREATE, PluginCrash.setting(configuration, kept));
    }

    private static Stream<String> names(PluginCrash crash) {
        return Stream.of(crash.plugin(), crash.type(), crash.subject()).filter(name -> !name.isEmpty());
    }
}
