package org.systole.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.systole.core.console.Console;
import org.systole.support.Json;
import org.systole.support.SecretRule;

/** The routes behind the forms, the logs and the user list. Each runs a command with the rights of the user. */
record AdministrationRoutes(Screens.Runner runner) {
    /** Empty if the path is not one of these routes. */
    Optional<String> answer(String path, Map<String, String> form) {
        return switch (path) {
            case "/api/agents" -> Optional.of(lines("crm_resource", "--list-agents"));
            case "/api/agent" ->
                Optional.of(AgentForm.json(output("crm_resource", "--show-metadata", name(form, "agent"))));
            case "/api/definition" ->
                Optional.of(output(
                        "systole",
                        choice(form, "type", "resource|stonith"),
                        "show",
                        name(form, "id"),
                        "--output-as=json"));
            case "/api/objects" ->
                Optional.of(lines("systole", choice(form, "type", "constraint|clone|alert|property"), "list"));
            case "/api/options" ->
                Optional.of(AgentForm.json(output("crm_attribute", "--list-options=cluster", "--output-as=xml")
                        .replaceFirst("(?s).*(<resource-agent.*</resource-agent>).*", "$1")));
            case "/api/audit" -> Optional.of(lines("systole", "history", "audit"));
            case "/api/audit-records" -> Optional.of(output("systole", "history", "audit", "--output-as=json"));
            case "/api/constraints" -> Optional.of(output("systole", "constraint", "show", "--output-as=json"));
            case "/api/users" -> Optional.of(lines("systole", "user", "list"));
            case "/api/user" -> Optional.of(user(form));
            case "/api/plugin" ->
                Optional.of(output(
                        "systole",
                        "plugin",
                        "inspect",
                        name(form, "name"),
                        "--node",
                        name(form, "node"),
                        "--output-as=json"));
            case "/api/plugin-rollback" ->
                Optional.of(
                        Screens.carry(List.of("systole", "plugin", "rollback", name(form, "name")), "", form, runner));
            case "/api/masked" -> Optional.of(masked(form));
            case "/api/batch" ->
                Optional.of(
                        Screens.carry(List.of("systole", "batch"), form.getOrDefault("text", "") + "\n", form, runner));
            default -> Optional.empty();
        };
    }

    /** The fields {@code 0}, {@code 1} and so on are the arguments of a command that the page is about to show. */
    private static String masked(Map<String, String> form) {
        return Json.HTML_SAFE.write(IntStream.range(0, form.size())
                .mapToObj(i -> SecretRule.shownArgument(
                        form.getOrDefault(String.valueOf(i - 1), ""), form.getOrDefault(String.valueOf(i), "")))
                .toList());
    }

    private String user(Map<String, String> form) {
        String action = choice(form, "action", "add|role|password|remove");
        List<String> command = new ArrayList<>(List.of("systole", "user", action, name(form, "name")));
        if (action.matches("add|role")) {
            command.add(name(form, "role"));
        }
        return Screens.carry(command, form.getOrDefault("password", "") + "\n", form, runner);
    }

    private String lines(String... command) {
        return Json.HTML_SAFE.write(output(command).lines().toList());
    }

    private String output(String... command) {
        Console.Reply reply = runner.run(List.of(command), "");
        if (reply.exitCode() != 0) {
            throw new IllegalArgumentException(
                    reply.errors().isBlank() ? reply.output() : reply.errors().strip());
        }
        return reply.output();
    }

    /** A leading hyphen would make it an option. */
    private static String name(Map<String, String> form, String field) {
        return choice(form, field, "[^-].*");
    }

    private static String choice(Map<String, String> form, String field, String pattern) {
        String value = form.getOrDefault(field, "");
        if (!value.matches(pattern)) {
            throw new IllegalArgumentException("'" + value + "' is not a valid " + field + ".");
        }
        return value;
    }
}
