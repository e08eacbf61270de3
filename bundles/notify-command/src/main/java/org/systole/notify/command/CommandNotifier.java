package org.systole.notify.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.notify.Notifier;
import org.systole.api.notify.ParameterException;
import org.systole.api.process.Command;
import org.systole.support.TrustedWriters;

/**
 * Runs a program of the site for each event, without a shell. Exit code 0 is delivered; the codes of sysexits(3) except
 * 75, and a program that cannot be run, are refused; everything else is tried again.
 */
@Component(service = Notifier.class, property = Notifier.TYPE + "=command")
public final class CommandNotifier implements Notifier {
    private static final List<Parameter> PARAMETERS = List.of(Parameter.required(
            "program",
            "absolute path of the program; it must exist on every node, be executable, and be writable"
                    + " only by its owner, who is root or the node's user"));

    private static final int USAGE = 64;
    private static final int TRY_LATER = 75;
    private static final int CONFIGURATION = 78;

    @Activate
    public CommandNotifier() {}

    @Override
    public List<Parameter> parameters() {
        return PARAMETERS;
    }

    @Override
    public void validate(Request request) {
        String fault = fault(request.parameter("program").strip());
        if (!fault.isEmpty()) {
            throw new ParameterException("program", "parameter program: " + fault);
        }
    }

    @Override
    public Delivery deliver(Request request) throws InterruptedException {
        try {
            validate(request);
        } catch (ParameterException e) {
            return new Delivery.Refused(e.getMessage());
        }
        Command.Completed done = Command.of(request.parameter("program").strip())
                .environment(EventVariables.of(request.event(), request.recipient()))
                .input(request.event().title() + "\n\n" + request.event().text() + "\n")
                .run(request.timeout());
        if (done.ok()) {
            return new Delivery.Delivered();
        }
        boolean forGood =
                done.notStarted() || done.exit() >= USAGE && done.exit() <= CONFIGURATION && done.exit() != TRY_LATER;
        return forGood ? new Delivery.Refused(done.summary()) : new Delivery.TryAgain(done.summary());
    }

    /** Why the program is not run; empty when it may be. */
    private static String fault(String program) {
        Path path = Path.of(program);
        if (program.isEmpty() || !path.isAbsolute()) {
            return "'" + program + "' is not an absolute path; specify the full path of the program";
        }
        if (!Files.isRegularFile(path) || !Files.isExecutable(path)) {
            return program + " is not an executable file on this node; every node needs it";
        }
        try {
            return TrustedWriters.OWNER_ONLY
                    .violationOfEntry(path)
                    .map(why -> program + " is not run, because " + why)
                    .orElse("");
        } catch (IOException e) {
            return program + " cannot be accessed: " + e.getMessage();
        }
    }
}
