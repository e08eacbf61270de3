package org.systole.cli;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.systole.core.command.program.Commands;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;

/**
 * Records what the commands print as their help and version, so that the client script can print it without a JVM.
 * The build writes it to {@code lib/help.txt}. Before each text is a line for each command line that prints it: a form
 * feed, the command line, a tab and the exit code. Unless that is 0, the text is for the standard error.
 */
public final class HelpTexts {
    private static final Set<String> OPTIONS = Set.of("help", "help-all", "version");

    private final Map<String, StringBuilder> headersByText = new LinkedHashMap<>();

    private HelpTexts() {}

    public static String of(List<Syntax> programs) {
        HelpTexts texts = new HelpTexts();
        for (Syntax program : programs) {
            program.options().stream()
                    .filter(option -> OPTIONS.contains(option.name()))
                    .forEach(option -> texts.add(program.program(), option));
        }
        texts.add(List.of("systole"));
        texts.add(List.of("systole help"));
        for (String subcommand : subcommands()) {
            texts.add(List.of("systole help " + subcommand));
            // A shell script has the help of clients.
            if (!subcommand.equals(LocalSubcommands.CLIENTS.name())) {
                texts.add("systole " + subcommand, Option.flag('h', "help", ""));
            }
        }
        StringBuilder file = new StringBuilder();
        texts.headersByText.forEach((text, headers) -> file.append(headers).append(text));
        return file.toString();
    }

    /** Also the groups, such as {@code resource}. */
    private static Set<String> subcommands() {
        Set<String> names = new LinkedHashSet<>();
        Commands.subcommandsByTopic().values().stream().flatMap(List::stream).forEach(subcommand -> {
            for (int words = 1; words <= subcommand.path().size(); words++) {
                names.add(String.join(" ", subcommand.path().subList(0, words)));
            }
        });
        return names;
    }

    private void add(String command, Option option) {
        List<String> lines = new ArrayList<>(List.of(command + " --" + option.name()));
        if (option.letter() != ' ') {
            lines.add(command + " -" + option.letter());
        }
        add(lines);
    }

    /** Runs the first of these equivalent command lines. */
    private void add(List<String> lines) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        // Neither path can exist, so that nothing of the build machine gets into a text.
        Map<String, String> environment = Map.of("SYSTOLE_HOME", "/dev/null/home", "SYSTOLE_BASE", "/dev/null/base");
        int code = new Main(environment, new LocalTerminal(InputStream.nullInputStream(), out, err), false)
                .run(List.of(lines.getFirst().split(" ")));
        if (code == 0 ? err.size() > 0 : lines.getFirst().contains(" ")) {
            throw new IllegalStateException(lines.getFirst() + " has failed: " + err.toString(StandardCharsets.UTF_8));
        }
        StringBuilder headers = headersByText.computeIfAbsent(
                (code == 0 ? out : err).toString(StandardCharsets.UTF_8), _ -> new StringBuilder());
        lines.forEach(line -> headers.append("\f" + line + "\t" + code + "\n"));
    }
}
