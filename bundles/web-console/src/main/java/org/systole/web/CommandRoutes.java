package org.systole.web;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.systole.core.console.Accounts.Account;
import org.systole.core.console.Console;
import org.systole.core.model.Role;
import org.systole.core.plugin.PluginSet;
import org.systole.management.login.RequestSize;
import org.systole.support.Json;
import org.systole.web.action.Actions;
import org.systole.web.action.CommandForm;
import org.systole.web.action.CommandResult;
import org.systole.web.http.Request;

/**
 * The routes that run a command with the rights of a user. A form with an {@code id} starts an action, and any other
 * is answered with the command's result.
 */
record CommandRoutes(
        Console console,
        Actions actions,
        Account account,
        Actions.Owner owner,
        BiFunction<List<String>, String, Console.Call> calls) {
    /** A configuration of some thousand resources. */
    static final int LONGEST_FORM = 8 * 1024 * 1024;

    private static final Duration UPLOAD_LIMIT = Duration.ofMinutes(10);

    /** Empty if the path is not one of these routes. */
    Optional<String> answer(Request request) throws IOException {
        return Optional.ofNullable(
                switch (request.path()) {
                    case "/api/command" -> submit(request.form(LONGEST_FORM), this::run, () -> {});
                    case "/api/upload" -> upload(request);
                    case "/api/agents" ->
                        Json.HTML_SAFE.write(output("crm_resource", "--list-agents")
                                .lines()
                                .map(line -> line.split("\t", 2)[0])
                                .toList());
                    case "/api/agent" ->
                        AgentForm.json(output(
                                "crm_resource",
                                "--show-metadata=" + request.form().getOrDefault("agent", "")));
                    case "/api/options" ->
                        AgentForm.json(output("crm_attribute", "--list-options=cluster", "--output-as=xml")
                                .replaceFirst("(?s).*(<resource-agent.*</resource-agent>).*", "$1"));
                    default -> null;
                });
    }

    private String submit(Map<String, String> form, CommandForm.Runner runner, Runnable cleanUp) {
        boolean started = false;
        try {
            CommandForm command = CommandForm.of(form);
            if (!form.containsKey("id")) {
                return Json.HTML_SAFE.write(command.run(runner).json());
            }
            Actions.Label label =
                    new Actions.Label(form.get("id"), form.getOrDefault("title", ""), command.shown(), "");
            started = actions.start(owner, label, () -> {
                try {
                    CommandResult result = command.run(runner);
                    if (result.exitCode() == 0 && form.containsKey("test")) {
                        test(label.id() + "-test", form.get("test"));
                    }
                    return result;
                } finally {
                    cleanUp.run();
                }
            });
            return "{}";
        } finally {
            if (!started) {
                cleanUp.run();
            }
        }
    }

    /** The node starts the test of a new or changed fence device, because the page may be closed by then. */
    private void test(String id, String device) {
        CommandForm drill = CommandForm.of("fencing", "drill", device);
        actions.start(
                owner, new Actions.Label(id, "Test " + device, drill.shown(), device), () -> drill.run(this::run));
    }

    /**
     * The body is the file that the command reads, and the form is in the address. The file of a user who is not an
     * administrator is not read, but the command still records the attempt.
     */
    private String upload(Request request) throws IOException {
        if (account.role() != Role.ADMINISTRATOR) {
            request.ignoreBody();
            return submit(request.query(), this::run, () -> {});
        }
        if (!RequestSize.beginLarge()) {
            throw new IllegalArgumentException("Another upload is in progress. Try again when it has ended.");
        }
        Path file;
        try {
            file = receive(request);
        } finally {
            RequestSize.endLarge();
        }
        return submit(
                request.query(),
                (arguments, _) -> console.runWithFile(calls.apply(arguments, ""), file),
                () -> file.toFile().delete());
    }

    private static Path receive(Request request) throws IOException {
        Path file = Files.createTempFile("systole-upload", "");
        try (OutputStream out = Files.newOutputStream(file)) {
            request.copyBody(out, PluginSet.MAX_BYTES, UPLOAD_LIMIT);
            return file;
        } catch (IOException | RuntimeException e) {
            Files.delete(file);
            throw e;
        }
    }

    private Console.Reply run(List<String> arguments, String input) {
        return console.run(calls.apply(arguments, input));
    }

    private String output(String... command) {
        Console.Reply reply = run(List.of(command), "");
        if (reply.exitCode() != 0) {
            throw new IllegalArgumentException(
                    reply.errors().isBlank() ? reply.output() : reply.errors().strip());
        }
        return reply.output();
    }
}
