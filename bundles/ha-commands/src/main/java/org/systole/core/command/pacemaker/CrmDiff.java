package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.patch.FieldDigest;
import org.systole.cib.patch.PlainPatch;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code crm_diff}: the difference of two documents as a patch, or a document with a patch applied. */
public final class CrmDiff implements Command {
    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_diff",
                "compares two configurations, or applies a patch to one",
                List.of("-o FILE -n FILE [-c | -u]", "-o FILE -p PATCH"),
                List.of(
                        Option.value('o', "original", "FILE", "the original document"),
                        Option.value('O', "original-string", "XML", "the original document as a string"),
                        Option.value(
                                'n', "new", "FILE", "print the patch to this document; exit with 1 if they differ"),
                        Option.value('N', "new-string", "XML", "the new document as a string"),
                        Option.value('p', "patch", "FILE", "print the document with this patch applied"),
                        Option.flag('s', "stdin", "read the missing document from standard input"),
                        Option.flag('c', "cib", "include the digest of the new document in the patch"),
                        Option.flag('u', "no-version", "ignore version numbers"),
                        Common.VERBOSE),
                List.of(
                        "crm_diff -o old.xml -n new.xml > patch.xml",
                        "crm_diff -o old.xml -p patch.xml",
                        "cibadmin --patch -x patch.xml"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        words.refuseOperands("specify files with -o, -n and -p");
        if (words.has("cib") && words.has("no-version")) {
            throw new UsageError("--cib and --no-version are mutually exclusive");
        }
        boolean newGiven = words.has("new") || words.has("new-string") || words.has("patch");
        Element before = document(session, "original", "original-string", newGiven);
        if (words.has("patch")) {
            return patched(session, before, session.readXml(words.need("patch")));
        }
        Element after = document(session, "new", "new-string", !newGiven);
        return difference(session, before, after);
    }

    /** The document given by either option, or by the standard input where that is meant for it. */
    private static Element document(Session session, String file, String text, boolean piped)
            throws Refusal, UsageError {
        Parsed words = session.words();
        if (words.has(text)) {
            return session.parse("--" + text, words.need(text));
        }
        if (words.has(file)) {
            return session.readXml(words.need(file));
        }
        if (words.has("stdin") && piped) {
            return session.readXml("-");
        }
        throw new Refusal(ExitCode.DATA, "the " + file + " document is missing; specify its file with --" + file);
    }

    private static ExitCode patched(Session session, Element before, Element patch) throws Refusal {
        CibPatch.Application result = CibPatch.apply(before, patch);
        if (result instanceof CibPatch.Application.Refused refused) {
            boolean old = refused.outdated() && session.words().has("cib");
            throw new Refusal(old ? ExitCode.OLD : ExitCode.ERROR, refused.sentence());
        }
        session.print(Xml.print(((CibPatch.Application.Applied) result).document()));
        return ExitCode.OK;
    }

    private static ExitCode difference(Session session, Element before, Element after) throws Refusal {
        Element patch = between(before, after, !session.words().has("no-version"));
        if (CibPatch.isEmpty(patch)) {
            return ExitCode.OK;
        }
        boolean digest = session.words().has("cib");
        session.print(Xml.print(digest ? patch.with("digest", FieldDigest.versioned(after)) : patch));
        return ExitCode.ERROR;
    }

    private static Element between(Element before, Element after, boolean versions) throws Refusal {
        try {
            return PlainPatch.between(before, after, versions);
        } catch (IllegalArgumentException e) {
            throw new Refusal(ExitCode.DATA, Optional.ofNullable(e.getMessage()).orElse("cannot compute a patch"));
        }
    }
}
