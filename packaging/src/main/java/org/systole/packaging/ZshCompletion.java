package org.systole.packaging;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;

/** The completion of all commands for zsh, with what each option does. */
final class ZshCompletion {
    private static final String FRAME = """
            #compdef %s
            # Completion of Systole's commands for zsh, generated from their option definitions.

            # Queries the node with this installation's program, since others may be installed.
            _systole_ask() {
                local program=${commands[$words[1]]:-$words[1]}
                "${program:A:h}/$1" "${@:2}" 2> /dev/null
            }

            _systole_nodes() {
                local -a lines names
                lines=("${(@f)$(_systole_ask crm_node -l)}")
                names=("${(@)${(@)lines#* }%%%% *}")
                compadd -- "${(@)names}"
            }

            _systole_resources() {
                local -a names
                names=("${(@f)$(_systole_ask crm_resource -l)}")
                compadd -- "${(@)names}"
            }

            # Values may be secrets, and are not passed on.
            _systole_object() {
                local -a typed names
                typed=("${(@)words[2,CURRENT-1]}")
                names=(${(f)"$(_systole_ask systole complete -- "${(@)typed/=*/=}")"})
                compadd -S '' -- ${(M)names:#*=}
                compadd -- ${names:#*=}
            }

            _systole_next() {
                [[ $words[2] != (resource|group|clone|constraint|stonith|alert|property|agent) ]] || _systole_object
                case "$words[2] $((CURRENT - 2))" in
            %s    esac
            }

            case $service in
            %sesac
            """;

    private ZshCompletion() {}

    /** One file for all. */
    static String of(List<Syntax> commands) {
        return FRAME.formatted(
                commands.stream().map(Syntax::program).collect(Collectors.joining(" ")),
                commands.stream()
                        .flatMap(c -> Words.verbs(c).entrySet().stream())
                        .map(ZshCompletion::next)
                        .collect(Collectors.joining()),
                commands.stream().map(ZshCompletion::arguments).collect(Collectors.joining()));
    }

    private static String next(Map.Entry<String, List<String>> verb) {
        String plain = verb.getValue().stream().filter(w -> w.matches("[a-z]+")).collect(Collectors.joining(" "));
        if (!plain.isEmpty()) {
            return "        '" + verb.getKey() + " 1') compadd -- " + plain + " ;;\n";
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < verb.getValue().size(); i++) {
            String action = action(Words.source(verb.getValue().get(i)));
            if (action.startsWith("_")) {
                text.append("        '" + verb.getKey() + " " + (i + 1) + "') " + action + " ;;\n");
            }
        }
        return text.toString();
    }

    private static String arguments(Syntax command) {
        StringBuilder text = new StringBuilder("    " + command.program() + ")\n        _arguments -s -S");
        Map<String, List<String>> verbs = Words.verbs(command);
        if (!verbs.isEmpty()) {
            text.append(" \\\n            '1:verb:(" + String.join(" ", verbs.keySet()) + ")'");
            text.append(" \\\n            '*:word:_systole_next'");
        }
        command.options().forEach(o -> text.append(" \\\n            ").append(option(o)));
        return text.append("\n        ;;\n").toString();
    }

    private static String option(Option option) {
        String name = "--" + option.name();
        boolean own = !option.argument().isEmpty() && !option.argument().startsWith("[=");
        String rest = "[" + quoted(option.help()) + "]"
                + (own ? ":" + quoted(option.argument()) + ":" + action(Words.source(option)) : "");
        if (option.letter() == ' ') {
            return "'" + name + (own ? "=" : "") + rest + "'";
        }
        return "'(-" + option.letter() + " " + name + ")'{'-" + option.letter() + (own ? "+" : "") + "','" + name
                + (own ? "=" : "") + "'}'" + rest + "'";
    }

    private static String action(Words.Source source) {
        return switch (source) {
            case FILES -> "_files";
            case NODES -> "_systole_nodes";
            case RESOURCES -> "_systole_resources";
            case FORMATS -> "(text xml json)";
            case NOTHING -> " ";
        };
    }

    private static String quoted(String text) {
        return text.replaceAll("([\\\\\\[\\]:])", "\\\\$1").replace("'", "'\\''");
    }
}
