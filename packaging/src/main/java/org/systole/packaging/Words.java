package org.systole.packaging;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;

/** What a shell can offer where a word of a command is typed. */
final class Words {
    /** Where words come from that only the machine or the node knows. */
    enum Source {
        FILES,
        NODES,
        RESOURCES,
        FORMATS,
        NOTHING
    }

    private Words() {}

    /** The ways to write the options, in the order of the help text. */
    static List<String> options(Syntax syntax) {
        return syntax.options().stream().flatMap(Words::shapes).toList();
    }

    private static Stream<String> shapes(Option option) {
        String name = "--" + option.name();
        return option.letter() == ' ' ? Stream.of(name) : Stream.of("-" + option.letter(), name);
    }

    /** Options that take an argument of its own word, by where that comes from. */
    static Map<Source, List<String>> arguments(Syntax syntax) {
        Map<Source, List<String>> all = new LinkedHashMap<>();
        syntax.options().stream()
                .filter(o -> !o.argument().isEmpty() && !o.argument().startsWith("[="))
                .forEach(o -> all.computeIfAbsent(source(o), s -> new ArrayList<>())
                        .addAll(shapes(o).toList()));
        return all;
    }

    /** Where the argument of an option comes from; some call a resource an id. */
    static Source source(Option option) {
        return option.name().equals("resource") ? Source.RESOURCES : source(option.argument());
    }

    /** Where a word comes from that the help text writes so. */
    static Source source(String argument) {
        String name = argument.replaceAll("[^A-Z]", " ").strip();
        return switch (name) {
            case "FILE", "DIR", "OUT" -> Source.FILES;
            case "NODE" -> Source.NODES;
            case "RESOURCE" -> Source.RESOURCES;
            case "FORMAT" -> Source.FORMATS;
            default -> Source.NOTHING;
        };
    }

    /**
     * The verbs of a command that has some, each with the words that can follow: plain ones, or in capitals what they
     * stand for.
     */
    static Map<String, List<String>> verbs(Syntax syntax) {
        Map<String, List<String>> verbs = new LinkedHashMap<>();
        for (String usage : syntax.usage()) {
            if (usage.matches("[a-z].* {2,}.*")) {
                List<String> words = List.of(usage.split(" {2,}")[0].split(" "));
                List<String> next = verbs.computeIfAbsent(words.get(0), verb -> new ArrayList<>());
                boolean keyword = words.size() > 1 && words.get(1).matches("[a-z|-]+");
                (keyword ? List.of(words.get(1).split("\\|")) : words.subList(1, words.size()))
                        .stream().filter(word -> !next.contains(word)).forEach(next::add);
            }
        }
        return verbs;
    }
}
