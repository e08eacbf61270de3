package org.systole.core.command.pacemaker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Codes;
import org.systole.core.command.words.Codes.Code;
import org.systole.core.command.words.Codes.Kind;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code crm_error}: what the numbers mean that programs of the field end with and report. */
public final class CrmError implements Command {
    /** The last error of Linux; the numbers above belong to older functions of Pacemaker. */
    private static final int LAST_OF_LINUX = 133;

    /** A program that a signal ended has an exit code above this. */
    private static final int SIGNAL = 128;

    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_error",
                "shows the meaning of an error code",
                List.of("[--exit | --rc] [--name] NUMBER...", "[--exit | --rc] [--name] --list"),
                List.of(
                        Option.flag('X', "exit", "the numbers are exit codes of programs"),
                        Option.flag('r', "rc", "the numbers are Pacemaker's standard return codes"),
                        Option.flag('n', "name", "print the name as well"),
                        Option.flag('l', "list", "list all codes"),
                        Common.VERBOSE),
                List.of("crm_error -X 105", "crm_error -r -- -1005", "crm_error --exit --list"));
    }

    @Override
    public ExitCode run(Session session) throws UsageError {
        Parsed words = session.words();
        Kind kind = words.has("rc") ? Kind.RETURN : words.has("exit") ? Kind.EXIT : Kind.ERRNO;
        boolean name = words.has("name");
        if (words.has("list") || words.operands().isEmpty()) {
            for (Code code : all(kind)) {
                String label = name ? String.format("%-28s", code.name()) : "";
                session.answer(String.format("%5d: %s%s", code.number(), label, code.meaning()), element(code, name));
            }
            return ExitCode.OK;
        }
        List<Code> found = new ArrayList<>();
        for (String operand : words.operands()) {
            if (!operand.matches("-?\\d{1,9}")) {
                throw new UsageError("'" + operand + "' is not a number");
            }
            found.add(code(kind, Integer.parseInt(operand)));
        }
        found.forEach(c -> session.answer((name ? c.name() + " - " : "") + c.meaning(), element(c, name)));
        return ExitCode.OK;
    }

    private static Element element(Code code, boolean name) {
        Element element = Element.of("result-code", "code", String.valueOf(code.number()));
        return (name ? element.with("name", code.name()) : element).with("description", code.meaning());
    }

    private static List<Code> all(Kind kind) {
        List<Code> all = new ArrayList<>(Codes.of(kind).all());
        if (kind == Kind.RETURN) {
            Codes.of(Kind.ERRNO).all().stream()
                    .filter(c -> c.number() > 0 && c.number() <= LAST_OF_LINUX)
                    .forEach(all::add);
        }
        all.sort(Comparator.comparingInt(Code::number));
        return all;
    }

    private static Code code(Kind kind, int number) {
        int asked = kind == Kind.ERRNO ? Math.abs(number) : number;
        Optional<Code> known =
                all(kind).stream().filter(c -> c.number() == asked).findFirst();
        return known.map(c -> new Code(number, c.name(), c.meaning())).orElseGet(() -> unknown(kind, number));
    }

    private static Code unknown(Kind kind, int number) {
        if (kind == Kind.EXIT) {
            boolean signal = number > SIGNAL && number <= 255;
            return new Code(number, "CRM_EX_UNKNOWN", signal ? "Interrupted by signal" : "Unknown exit status");
        }
        boolean returned = kind == Kind.RETURN && number < 0;
        return new Code(number, "Unknown", returned ? "Error" : "Unknown error " + Math.abs(number));
    }
}
