package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Optional;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Texts;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.verification.Verification;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code crm_verify}: says what is wrong with a configuration. Needs no node unless it looks at the live one. */
public final class CrmVerify implements Command {
    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_verify",
                "checks a configuration and reports each problem with its location and a fix",
                List.of("--live-check", "-x FILE [--strict] [--repair OUT]", "-X XML", "-p"),
                List.of(
                        Option.flag('L', "live-check", "check the running configuration"),
                        Option.value('x', "xml-file", "FILE", "check a file"),
                        Option.value('X', "xml-text", "XML", "check this argument"),
                        Option.flag('p', "xml-pipe", "check the standard input"),
                        Option.value(
                                ' ', "repair", "OUT", "fix stray, missing and misspelt end tags, and write the result"),
                        Option.value('S', "save-xml", "FILE", "save the checked configuration, if it is valid"),
                        Option.flag(' ', "strict", "exit with 1 if there are warnings"),
                        Common.VERBOSE,
                        Common.QUIET),
                List.of("crm_verify -x cib.xml", "crm_verify -x cib.xml --repair fixed.xml", "crm_verify -L"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        List<String> inputs = words.given(List.of("live-check", "xml-file", "xml-text", "xml-pipe"));
        if (inputs.size() != 1 || !words.operands().isEmpty()) {
            throw new UsageError("specify exactly one input: -L, -x FILE, -X XML, -p");
        }

        // crmsh passes -VV -p.
        boolean forCrmsh = words.has("verbose") && words.has("xml-pipe");
        Verification verification = new Verification(
                session, words.has("verbose"), words.has("strict"), forCrmsh, words.nonEmpty("save-xml"));
        if (words.has("live-check")) {
            return verification.ofCluster();
        }
        String source = words.has("xml-text") ? "--xml-text" : words.has("xml-pipe") ? "-" : words.need("xml-file");
        String text = words.has("xml-text") ? words.need("xml-text") : Texts.xml(session.terminal(), source);
        Optional<String> out = words.value("repair");
        return out.isPresent()
                ? verification.repairText(source, text, out.get(), Optional.empty())
                : verification.ofText(source, text);
    }
}
