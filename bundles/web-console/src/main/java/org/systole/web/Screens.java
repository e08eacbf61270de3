package org.systole.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.systole.core.console.Accounts.Account;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.Console.Reply;
import org.systole.core.console.Insight;
import org.systole.core.console.Order;
import org.systole.core.console.PreviewToken;
import org.systole.core.model.Role;
import org.systole.support.Json;
import org.systole.web.show.Configurations;
import org.systole.web.show.OutagesJson;
import org.systole.web.show.PluginsJson;

/**
 * What the screens behind the first one ask for: the configuration, what if, fencing and the outages. Whatever
 * changes something, or makes a plan, is a command that a person could type.
 */
final class Screens {
    /** A configuration of some thousand resources. */
    static final int LONGEST_FORM = 8 * 1024 * 1024;

    private static final Pattern VERSION = Pattern.compile("\\d{1,18}\\.\\d{1,18}");

    /** What can be pretended of nodes: the name in the form, then the option. */
    private static final Map<String, String> PRETENCES = Map.of(
            "up", "--node-up",
            "down", "--node-down",
            "lost", "--node-fail",
            "standby", "--node-standby");

    /** The whole configuration, with the secrets in it, and the logs of all nodes. */
    private static final Set<String> WITH_SECRETS =
            Set.of("/api/configuration", "/api/review", "/api/report", "/api/log");

    static final String CLOSED =
            "Only administrators can create reports, read the node's log and edit the configuration in the console."
                    + " Other users can run 'systole config export' to see the part that they may read.";

    private final Insight insight;

    /** Runs a command in the name of whoever asks. */
    interface Runner {
        Reply run(List<String> words, String input);
    }

    Screens(Insight insight) {
        this.insight = insight;
    }

    /** Whether the user may see what is at this path. */
    static boolean isOpenTo(Account account, String path) {
        return account.role() == Role.ADMINISTRATOR || !WITH_SECRETS.contains(path);
    }

    /** What there is to read; empty if there is nothing at this path. */
    Optional<String> read(String path) {
        return switch (path) {
            case "/api/configuration" -> Optional.of(Configurations.of(insight.configuration()));
            case "/api/changes" -> Optional.of(Configurations.of(insight.changes()));
            case "/api/fencing" ->
                Optional.of(Configurations.of(
                        insight.fencing(), insight.overview().view().fencing()));
            case "/api/plugins" -> Optional.of(PluginsJson.of(insight.plugins()));
            case "/api/failovers" -> Optional.of(OutagesJson.failovers(insight.outages()));
            case "/api/nodes" ->
                Optional.of(Json.HTML_SAFE.write(insight.overview().view().nodes().stream()
                        .map(Screens::node)
                        .toList()));
            case "/api/failover" -> Optional.of(OutagesJson.lastFailover(insight.outages()));
            default -> Optional.empty();
        };
    }

    private static Map<String, Object> node(NodeView node) {
        return Json.object("name", node.name(), "resources", node.resources(), "attributes", node.attributes());
    }

    /** What needs a form; empty if there is nothing at this path. */
    Optional<String> ask(String path, Map<String, String> form, Runner runner) {
        return switch (path) {
            case "/api/review" ->
                Optional.of(Configurations.of(insight.review(version(form), form.getOrDefault("text", ""))));
            case "/api/what-if" -> Optional.of(whatIf(form, runner));
            case "/api/apply" -> Optional.of(apply(form, runner));
            case "/api/rollback" ->
                Optional.of(carry(List.of("systole", "config", "rollback", version(form)), "", form, runner));
            case "/api/test-message" -> Optional.of(carry(List.of("systole", "notify", "test"), "", form, runner));
            case "/api/report" -> Optional.of(report(form, runner));
            case "/api/difference" -> {
                List<String> words = List.of("systole", "config", "diff", version(form));
                yield Optional.of(answer(Order.line(words), runner.run(words, "")));
            }
            default -> new AdministrationRoutes(runner).answer(path, form);
        };
    }

    private static String report(Map<String, String> form, Runner runner) {
        List<String> words = List.of("systole", "report", "--output", archive(form.getOrDefault("name", "")));
        String plan = "Collects logs, states and plans of the last three hours from every reachable node, with"
                + " known secrets masked. The cluster is not changed.";
        Reply reply = form.getOrDefault("run", "").equals("yes") ? runner.run(words, "") : new Reply(0, plan, "");
        // With 1, the data of a node is missing, but there is an archive to download.
        return answer(Order.line(words), reply.exitCode() == 1 ? new Reply(0, reply.output(), reply.errors()) : reply);
    }

    /** The name, if it is that of a report and of nothing else. */
    static String archive(String name) {
        if (!name.matches("systole-report-[0-9-]{1,40}\\.tar\\.gz")) {
            throw new IllegalArgumentException("'" + name + "' is not a valid report name.");
        }
        return name;
    }

    private static String version(Map<String, String> form) {
        String version = form.getOrDefault("version", "");
        if (!VERSION.matcher(version).matches()) {
            throw new IllegalArgumentException("'" + version + "' is not a valid configuration version, such as 0.12.");
        }
        return version;
    }

    private static String apply(Map<String, String> form, Runner runner) {
        String text = form.getOrDefault("text", "");
        if (text.isBlank()) {
            throw new IllegalArgumentException("The configuration must not be empty.");
        }
        return carry(
                List.of("systole", "apply", "--file", "-", "--prune", "--since", version(form)), text, form, runner);
    }

    /** Previews it, or does it with the token of its preview; services stop only if the form says so. */
    static String carry(List<String> command, String input, Map<String, String> form, Runner runner) {
        List<String> words = new ArrayList<>(command);
        String reason = form.getOrDefault("reason", "").strip();
        if (!reason.isEmpty()) {
            words.addAll(List.of("--reason", reason));
        }
        if (form.getOrDefault("yes", "").equals("yes")) {
            words.add("--yes");
        }
        String line = Order.line(words);
        if (!form.getOrDefault("run", "").equals("yes")) {
            words.add("--dry-run");
        } else if (!form.getOrDefault("expect", "").isEmpty()) {
            words.add("--expect=" + form.get("expect"));
        }
        return answer(line, runner.run(words, input));
    }

    /** Asks for a forecast of events that have not happened. */
    private static String whatIf(Map<String, String> form, Runner runner) {
        List<String> words = new ArrayList<>();
        PRETENCES.keySet().stream()
                .sorted()
                .forEach(what -> lines(form, what).forEach(node -> words.addAll(List.of(PRETENCES.get(what), node))));
        lines(form, "fail").forEach(operation -> words.addAll(List.of("--op-inject", operation)));
        words.addAll(0, List.of("systole", "simulate"));
        String line = Order.line(words);
        words.add("--json");
        Reply reply = runner.run(words, "");
        return reply.exitCode() == 0
                ? Json.HTML_SAFE.write(Json.object(
                        "command",
                        line,
                        "exit",
                        0,
                        "result",
                        new Json.Raw(reply.output().strip())))
                : answer(line, reply);
    }

    private static List<String> lines(Map<String, String> form, String name) {
        return form.getOrDefault(name, "").lines().filter(l -> !l.isBlank()).toList();
    }

    /** What a command said, and how it ended. */
    static String answer(String line, Reply reply) {
        String token = PreviewToken.in(reply.output()).orElse("");
        String output = token.isEmpty() ? reply.output() : reply.output().replace(PreviewToken.line(token) + "\n", "");
        return Json.HTML_SAFE.write(Json.object(
                "command",
                line,
                "exit",
                reply.exitCode(),
                "text",
                (output + reply.errors()).strip(),
                "preview",
                token));
    }
}
