package org.systole.login.pam;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.login.LoginProvider;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;

/**
 * Runs {@code check_account.py} for each check. PAM modules and group lookups can hang or crash, so they stay out of
 * the node's process. New settings replace the service, which ends all its sessions.
 */
@Component(service = LoginProvider.class, configurationPid = PamSettings.PID, property = LoginProvider.SOURCE + "=pam")
public final class PamLoginProvider implements LoginProvider {
    private static final Logger log = LoggerFactory.getLogger(PamLoginProvider.class);

    /** RHEL 8 has only the second. */
    private static final List<String> INTERPRETERS = List.of("usr/bin/python3", "usr/libexec/platform-python");

    private static final int MAX_UNKILLABLE = 4;

    private final PamSettings settings;
    private final Path root;
    private final CommandRunner runner;

    /** Children that outlived their kill, as on a file server that does not respond. */
    private final Set<ProcessHandle> unkillable = ConcurrentHashMap.newKeySet();

    /** Invalid settings fail the component, so that the status reports them. */
    @Activate
    public PamLoginProvider(Map<String, Object> properties) {
        this(properties, Path.of("/"), CommandRunner.local());
    }

    PamLoginProvider(Map<String, ?> properties, Path root, CommandRunner runner) {
        this.settings = PamSettings.of(properties);
        this.root = root;
        this.runner = runner;
        if (isEnabled()) {
            missingPrerequisite().ifPresent(PamLoginProvider::report);
        }
    }

    private static void report(String problem) {
        log.warn("SY-2173 No user can log in through PAM: {}.", problem);
    }

    @Override
    public Optional<String> problem() {
        return missingPrerequisite().map(cause -> "no user can log in through PAM: " + cause);
    }

    /** Checked for each call, so that a correction needs no restart. */
    private Optional<String> missingPrerequisite() {
        if (python().isEmpty()) {
            return Optional.of("/usr/bin/python3 is missing; install the package python3");
        }
        try {
            return PamStack.read(root, settings.service()).problem();
        } catch (IOException e) {
            return Optional.of("cannot read the PAM service " + settings.service() + ": " + e);
        }
    }

    private Optional<Path> python() {
        return INTERPRETERS.stream()
                .map(root::resolve)
                .filter(Files::isExecutable)
                .findFirst();
    }

    private Command command() {
        try (InputStream script = PamLoginProvider.class.getResourceAsStream("check_account.py")) {
            String text = new String(script.readAllBytes(), StandardCharsets.UTF_8);
            return Command.of(python().orElseThrow().toString(), "-I", "-S", "-c", text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean isEnabled() {
        return !settings.roles().isEmpty();
    }

    @Override
    public Result authenticate(Request request, String password) throws InterruptedException {
        return check("authenticate", "", request, password);
    }

    @Override
    public Result recheck(Request request) throws InterruptedException {
        try {
            PamStack stack = PamStack.read(root, settings.service());
            return stack.clearsFailures() ? recheckWithCopy(stack, request) : check("recheck", "", request, "");
        } catch (IOException e) {
            return new Unavailable("cannot copy the rules of the PAM service " + settings.service() + ": " + e);
        }
    }

    private Result recheckWithCopy(PamStack stack, Request request) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("systole-pam"); // only for its owner
        try {
            stack.writeWithoutLockoutModules(directory);
            return check("recheck", directory.toString(), request, "");
        } finally {
            try (DirectoryStream<Path> copies = Files.newDirectoryStream(directory)) {
                for (Path copy : copies) {
                    Files.delete(copy);
                }
            }
            Files.delete(directory);
        }
    }

    /** The rules are in the directory, or in PAM's own if that is empty. */
    private Result check(String mode, String directory, Request request, String password) throws InterruptedException {
        if ((request.user() + request.address() + password).indexOf('\0') >= 0) {
            return new Refused("the user name or password contains a NUL character");
        }
        Optional<String> missing = missingPrerequisite();
        if (missing.isPresent()) {
            return new Unavailable(missing.get());
        }
        unkillable.removeIf(child -> !child.isAlive());
        if (unkillable.size() >= MAX_UNKILLABLE) {
            return new Unavailable("the processes " + unkillable + " of earlier checks are blocked in the kernel");
        }
        Stream<String> fields =
                Stream.of(mode, directory, settings.service(), request.user(), request.address(), password);
        String input = String.join(
                "\0", Stream.concat(fields, settings.roles().keySet().stream()).toList());
        Command.Completed child = runner.run(command().input(input), request.timeout());
        if (child.abandoned() > 0) {
            ProcessHandle.of(child.abandoned()).ifPresent(unkillable::add);
        }
        if (child.timedOut()) {
            return new Unavailable("PAM or the group lookup did not respond within "
                    + request.timeout().toSeconds() + " s; check the directory server");
        }
        List<String> reply = List.of(child.out().split("\0", -1));
        if (!child.ok() || reply.size() < 2) {
            return new Unavailable(child.summary());
        }
        return switch (reply.get(0)) {
            case "accepted" -> accept(reply.get(1), reply.subList(2, reply.size()));
            case "refused" -> new Refused(reply.get(1));
            default -> new Unavailable(reply.get(1));
        };
    }

    private Result accept(String user, List<String> groups) {
        return settings.role(groups)
                .<Result>map(role -> new Accepted(user, role))
                .orElseGet(() -> new Refused(user + " is in none of the groups in " + PamSettings.PID + ".cfg: "
                        + String.join(", ", settings.roles().keySet())));
    }
}
