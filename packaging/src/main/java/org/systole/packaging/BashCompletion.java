package org.systole.packaging;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.systole.core.command.words.Syntax;
import org.systole.packaging.Words.Source;

/**
 * The completion of all commands for bash. Names of nodes and resources are asked of the node; whatever they are, they
 * are only compared and never read by the shell.
 */
final class BashCompletion {
    private static final String FRAME = """
            # Completion of Systole's commands for bash, generated from their option definitions.
            # shellcheck shell=bash

            # What can follow: files, nodes, resources, or literal keywords.
            _systole_after() {
                case $1 in
            %s    esac
            }

            _systole_options() {
                case $1 in
            %s    esac
            }

            # Queries the node with this installation's program, since others may be installed.
            _systole_ask() {
                local program
                program=$(readlink -f "$(type -P "$1")") || return
                shift
                "${program%%/*}/$1" "${@:2}" 2> /dev/null
            }

            _systole_offer() {
                local word
                while read -r word; do
                    [[ -z $word || $word != "$1"* ]] || COMPREPLY+=("$word")
                done
            }

            # bash splits words at : and =, so the line is read again. Values may be secrets, and are not passed on.
            _systole_object() {
                local line=${COMP_LINE:0:COMP_POINT} word typed
                word=${line##*[[:space:]]}
                line=${line%%"$word"}
                [[ $word != *=* && $line != *[\\"\\'\\\\]* ]] || return 0
                read -ra typed <<< "$line"
                typed=("${typed[@]:1}")
                _systole_offer "$word" < <(_systole_ask "$1" systole complete -- "${typed[@]/=*/=}")
                [[ $COMP_WORDBREAKS != *:* ]] || COMPREPLY=("${COMPREPLY[@]#"${word%%"${word##*:}"}"}")
                [[ ${COMPREPLY[0]} != *= ]] || compopt -o nospace
            }

            _systole() {
                local command=${1##*/} word=$2 previous=$3 after each
                if [[ $word == = ]]; then
                    word=
                elif [[ $previous == = ]]; then
                    previous=${COMP_WORDS[COMP_CWORD - 2]}
                fi
                COMPREPLY=()
                if [[ $command == systole && $COMP_CWORD -gt 1 && $word != -* && $previous != --[^g]* ]]; then
                    case ${COMP_WORDS[1]} in
                        resource | group | clone | constraint | stonith | alert | property | agent)
                            _systole_object "$1"
                            [[ ${#COMPREPLY[@]} == 0 && $COMP_CWORD == 2 ]] || return 0
                            ;;
                    esac
                fi
                after=$(_systole_after "$command $previous")
                if [[ -z $after && $COMP_CWORD == 1 ]]; then
                    after=$(_systole_after "$command")
                elif [[ -z $after && $COMP_CWORD -gt 2 ]]; then
                    after=$(_systole_after "$command ${COMP_WORDS[1]} $((COMP_CWORD - 1))")
                fi
                for each in $after; do
                    case $each in
                        FILES) compopt -o default ;;
                        NODES) _systole_offer "$word" < <(_systole_ask "$1" crm_node -l | while read -r _ each _; do echo "$each"; done) ;;
                        RESOURCES) _systole_offer "$word" < <(_systole_ask "$1" crm_resource -l) ;;
                        NOTHING) ;;
                        *) _systole_offer "$word" <<< "$each" ;;
                    esac
                done
                if [[ -z $after || $word == -* ]]; then
                    for each in $(_systole_options "$command"); do
                        _systole_offer "$word" <<< "$each"
                    done
                fi
            }

            complete -F _systole %s
            """;

    private BashCompletion() {}

    /** One file for all. */
    static String of(List<Syntax> commands) {
        return FRAME.formatted(
                commands.stream().map(BashCompletion::after).collect(Collectors.joining()),
                commands.stream()
                        .map(c -> entry(c.program(), String.join(" ", Words.options(c))))
                        .collect(Collectors.joining()),
                commands.stream().map(Syntax::program).collect(Collectors.joining(" ")));
    }

    private static String entry(String pattern, String words) {
        return "        " + pattern + ") echo '" + words + "' ;;\n";
    }

    private static String after(Syntax command) {
        StringBuilder text = new StringBuilder();
        Words.arguments(command)
                .forEach((source, options) -> text.append(entry(
                        options.stream()
                                .map(o -> "'" + command.program() + " " + o + "'")
                                .collect(Collectors.joining(" | ")),
                        source == Source.FORMATS ? "text xml json" : source.name())));
        Map<String, List<String>> verbs = Words.verbs(command);
        if (!verbs.isEmpty()) {
            text.append(entry("'" + command.program() + "'", String.join(" ", verbs.keySet())));
        }
        verbs.forEach((verb, next) -> {
            boolean plain = next.stream().anyMatch(w -> w.matches("[a-z]+"));
            for (int i = 0; i < (plain ? 1 : next.size()); i++) {
                String words = plain
                        ? next.stream().filter(w -> w.matches("[a-z]+")).collect(Collectors.joining(" "))
                        : Words.source(next.get(i)).name();
                String place = "'" + command.program() + " " + verb + (i == 0 ? "'" : " " + (i + 1) + "'");
                text.append(entry(place, words));
            }
        });
        return text.toString();
    }
}
