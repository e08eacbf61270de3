package org.systole.core.command.administration;

import java.util.List;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.UsageError;
import org.systole.core.console.PluginView;

/** {@code systole plugin}: checks the arguments and selects the subcommand. */
public final class PluginCommand {
    private PluginCommand() {}

    public static ExitCode run(Session session) throws Refusal, UsageError {
        String subcommand = session.words().operands().get(1);
        if (subcommand.equals("list")) {
            return PluginListing.list(session, view(session));
        }
        String argument =
                session.words().operand(2, subcommand.equals("install") ? "the jar file" : "the plug-in's name");
        if (subcommand.equals("show")) {
            PluginView view = view(session);
            return PluginListing.show(session, view, find(view, argument));
        }
        if (subcommand.equals("inspect")) {
            PluginView view = view(session);
            return PluginInspection.run(session, view, find(view, argument));
        }
        List<String> operands = session.words().operands();
        return new PluginChanges(session).run(subcommand, operands.subList(2, operands.size()));
    }

    static PluginView view(Session session) throws Refusal {
        session.cibToPlan(); // the view names resources, so it requires read access to all of them
        PluginView view = session.snapshot().plugins();
        if (!view.available()) {
            throw new Refusal(ExitCode.NOT_CONNECTED, "This requires a running node that has joined its cluster.");
        }

        return view;
    }

    static PluginView.Plugin find(PluginView view, String name) throws Refusal {
        List<String> names =
                view.plugins().stream().map(PluginView.Plugin::name).toList();
        return view.plugin(name)
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        "There is no plug-in '" + name + "'; see systole plugin list." + DidYouMean.hint(name, names)));
    }
}
