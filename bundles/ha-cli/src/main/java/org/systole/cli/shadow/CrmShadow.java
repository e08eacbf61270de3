package org.systole.cli.shadow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.patch.PlainPatch;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Product;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.session.Texts;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** Makes, shows, edits and commits copies of the configuration. */
public final class CrmShadow {
    private static final List<String> QUERIES = List.of("which", "display", "edit", "diff", "file");
    private static final List<String> CHANGES =
            List.of("create", "create-empty", "commit", "delete", "reset", "switch");

    public static final Syntax SYNTAX = new Syntax(
            "crm_shadow",
            "tests changes on a shadow copy of the configuration; all commands use the copy that $CIB_shadow names",
            List.of(
                    "--create NAME | --create-empty NAME | --switch NAME [--batch]",
                    "--which | --file | --display | --diff | --edit",
                    "--commit NAME | --reset NAME | --delete NAME [--force]"),
            List.of(
                    Option.flag('w', "which", "print the name of the active shadow copy"),
                    Option.flag('F', "file", "print the path of the active shadow copy"),
                    Option.flag('p', "display", "print the contents of the active shadow copy"),
                    Option.flag('d', "diff", "print its differences from the cluster; exit with 1 if there are any"),
                    Option.flag('E', "edit", "edit the active shadow copy with $EDITOR"),
                    Option.value('c', "create", "NAME", "create a shadow copy of the cluster's configuration"),
                    Option.value('e', "create-empty", "NAME", "create a shadow copy with an empty configuration"),
                    Option.value('r', "reset", "NAME", "overwrite the shadow copy with the cluster's configuration"),
                    Option.value('s', "switch", "NAME", "switch to this shadow copy"),
                    Option.value('C', "commit", "NAME", "apply the shadow copy to the cluster; needs --force"),
                    Option.value('D', "delete", "NAME", "delete the shadow copy; needs --force"),
                    Option.value(
                            'v', "validate-with", "SCHEMA", "with --create-empty: the schema of the new configuration"),
                    Option.flag('b', "batch", "do not start a shell that uses the shadow copy"),
                    Option.flag('a', "all", "ignored; the cluster maintains the status section"),
                    Option.flag('f', "force", "confirm an action that discards a shadow copy or changes the cluster"),
                    Option.flag('V', "verbose", "ignored")),
            List.of("crm_shadow --create try", "crm_shadow --diff", "crm_shadow --commit try --force"));

    private final Map<String, String> environment;
    private final Terminal terminal;
    private final Surroundings surroundings;

    /** What lies around this command. */
    public interface Surroundings {
        /**
         * Runs a command on the cluster itself, whatever copy is in use; what it complains of is shown.
         *
         * @return its output, or nothing where it failed
         */
        Optional<String> ask(List<String> line);

        /** Runs a program of the caller's on the caller's screen, with one more variable; answers its exit code. */
        int program(List<String> line, String variable, String value) throws IOException;
    }

    public CrmShadow(Map<String, String> environment, Terminal terminal, Surroundings surroundings) {
        this.environment = environment;
        this.terminal = terminal;
        this.surroundings = surroundings;
    }

    /** What it understands. */
    public static Syntax syntax() {
        return SYNTAX;
    }

    /** Does what the words say. */
    public ExitCode run(List<String> arguments) {
        try {
            Parsed words = SYNTAX.parse(arguments);
            if (words.has("help") || words.has("help-all")) {
                terminal.out(SYNTAX.help());
                return ExitCode.OK;
            }
            if (words.has("version")) {
                terminal.out("crm_shadow " + Product.NAME_AND_VERSION + "\n");
                return ExitCode.OK;
            }
            List<String> asked = Stream.concat(QUERIES.stream(), CHANGES.stream())
                    .filter(words::has)
                    .toList();
            if (asked.size() != 1 || !words.operands().isEmpty()) {
                throw new UsageError("specify exactly one command, such as --create NAME, --which or --diff");
            }
            return QUERIES.contains(asked.get(0)) ? query(asked.get(0)) : change(asked.get(0), words);
        } catch (UsageError e) {
            return failed(ExitCode.USAGE, e.getMessage());
        } catch (Refusal e) {
            return failed(e.code(), e.getMessage());
        } catch (IOException e) {
            return failed(ExitCode.CANNOT_CREATE, e.getMessage());
        }
    }

    private ExitCode failed(ExitCode code, String sentence) {
        terminal.err("crm_shadow: " + sentence + "\n");
        return code;
    }

    private ExitCode query(String what) throws Refusal, IOException {
        String name = Shadows.active(environment)
                .orElseThrow(() -> new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        "no shadow copy is active: $CIB_shadow is not set; create one with --create NAME"));
        Path file = Shadows.file(environment, name);
        switch (what) {
            case "which" -> terminal.out(name + "\n");
            case "file" -> terminal.out(file + "\n");
            case "display" -> terminal.out(Xml.print(read(file)));
            case "edit" -> surroundings.program(List.of(editor(), file.toString()), "CIB_shadow", name);
            default -> {
                return difference(read(file));
            }
        }
        return ExitCode.OK;
    }

    private String editor() throws Refusal {
        return Optional.ofNullable(environment.get("EDITOR"))
                .filter(e -> !e.isEmpty())
                .orElseThrow(() -> new Refusal(ExitCode.NOT_CONFIGURED, "$EDITOR is not set"));
    }

    private ExitCode difference(Element copy) throws Refusal {
        Element patch = PlainPatch.between(ofCluster(), copy, true);
        if (CibPatch.isEmpty(patch)) {
            return ExitCode.OK;
        }
        terminal.out(DifferenceText.of(patch));
        return ExitCode.ERROR;
    }

    private ExitCode change(String what, Parsed words) throws Refusal, UsageError, IOException {
        String name = words.need(what);
        if (!name.matches("[A-Za-z0-9_][A-Za-z0-9_.-]*")) {
            throw new UsageError(
                    "'" + name + "' is not a valid name for a shadow copy; use letters, digits, '_', '.' and '-'");
        }
        Path file = Shadows.file(environment, name);
        boolean force = words.has("force");
        boolean there = Files.exists(file);
        switch (what) {
            case "create", "create-empty" -> {
                if (there && !force) {
                    throw new Refusal(
                            ExitCode.CANNOT_CREATE,
                            "shadow copy " + name + " already exists; use --force to replace it");
                }
                write(file, what.equals("create") ? ofCluster() : empty(words));
            }
            case "reset" -> {
                need(there, name);
                write(file, ofCluster());
            }
            case "switch" -> need(there, name);
            case "commit" -> {
                force(force, "This changes the cluster");
                need(there, name);
                if (surroundings
                        .ask(List.of("cibadmin", "--replace", "--xml-file", file.toString()))
                        .isEmpty()) {
                    return ExitCode.ERROR;
                }
                return ended();
            }
            default -> {
                force(force, "Shadow copy " + name + " would be lost");
                Files.deleteIfExists(file);
                return ended();
            }
        }
        return use(name, words.has("batch"));
    }

    private static void need(boolean there, String name) throws Refusal {
        if (!there) {
            throw new Refusal(ExitCode.NO_SUCH_OBJECT, "no such shadow copy: " + name);
        }
    }

    private static void force(boolean force, String why) throws Refusal {
        if (!force) {
            throw new Refusal(ExitCode.USAGE, why + "; repeat with --force to confirm");
        }
    }

    private ExitCode use(String name, boolean batch) throws IOException {
        if (!batch) {
            terminal.remark("This shell uses shadow copy " + name + "; leave it with exit.\n");
            surroundings.program(List.of(environment.getOrDefault("SHELL", "/bin/sh")), "CIB_shadow", name);
            return ExitCode.OK;
        }
        terminal.out("To use the shadow copy, type:\n  CIB_shadow=" + name + " ; export CIB_shadow\n");
        return ExitCode.OK;
    }

    private ExitCode ended() {
        terminal.out("To use the cluster again, type:\n  unset CIB_shadow\n");
        return ExitCode.OK;
    }

    private Element ofCluster() throws Refusal {
        return parse("the cluster's configuration", asked("cibadmin", "--query"));
    }

    private Element empty(Parsed words) throws Refusal {
        Element empty =
                parse("an empty configuration", asked("cibadmin", "--empty")).with("epoch", "0");
        return words.value("validate-with")
                .map(s -> empty.with("validate-with", s))
                .orElse(empty);
    }

    private String asked(String... line) throws Refusal {
        return surroundings
                .ask(List.of(line))
                .orElseThrow(
                        () -> new Refusal(ExitCode.NOT_CONNECTED, "cannot get the configuration from the cluster"));
    }

    private Element read(Path file) throws Refusal {
        return parse(file.toString(), Texts.xml(terminal, file.toString()));
    }

    private static Element parse(String source, String text) throws Refusal {
        try {
            return Xml.parse(source, text);
        } catch (Xml.Malformed e) {
            throw new Refusal(ExitCode.DATA, e.getMessage());
        }
    }

    private void write(Path file, Element cib) throws Refusal, IOException {
        if (!Files.isDirectory(file.getParent())) {
            Files.createDirectories(file.getParent());
        }
        Texts.write(terminal, file.toString(), Xml.print(cib));
    }
}
