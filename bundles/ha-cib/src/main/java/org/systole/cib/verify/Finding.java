package org.systole.cib.verify;

import java.util.Collection;
import java.util.Locale;
import java.util.Objects;
import org.systole.cib.Element;
import org.systole.support.Nearest;

/**
 * One thing found in a configuration.
 *
 * @param severity how bad it is
 * @param code the rule that found it, such as {@code duplicate-id}; never changes, fit for programs
 * @param location where it was read; {@link Element.Location#NONE} for what was not read from text
 * @param object id of the object concerned, or of the nearest one around it; empty where there is none
 * @param sentence what is wrong, with the values
 * @param fix what to do about it
 * @param mistake whether commands refuse a change that adds it, although the result would be valid
 * @param repair the fix as a line of {@code systole batch}, if it has no alternative; otherwise empty
 * @param parameter the name of the pair or XML attribute that it is about; otherwise empty
 */
public record Finding(
        Severity severity,
        String code,
        Element.Location location,
        String object,
        String sentence,
        String fix,
        Mistake mistake,
        String repair,
        String parameter) {
    public Finding {
        Objects.requireNonNull(severity);
        Objects.requireNonNull(code);
        Objects.requireNonNull(location);
        Objects.requireNonNull(object);
        Objects.requireNonNull(sentence);
        Objects.requireNonNull(fix);
        Objects.requireNonNull(repair);
        Objects.requireNonNull(parameter);
    }

    public Finding(
            Severity severity,
            String code,
            Element.Location location,
            String object,
            String sentence,
            String fix,
            Mistake mistake) {
        this(severity, code, location, object, sentence, fix, mistake, "", "");
    }

    public Finding(
            Severity severity, String code, Element.Location location, String object, String sentence, String fix) {
        this(severity, code, location, object, sentence, fix, Mistake.NONE);
    }

    /** How sure it is that the user did not mean this. */
    public enum Mistake {
        NONE,
        /** It may be meant for another program, or for an agent or a node that comes later. */
        POSSIBLE,
        /** It cannot work, or a similar name exists. */
        CERTAIN;

        /** For a name that is none of the known ones. */
        public static Mistake ofName(String name, Collection<String> known) {
            return Nearest.to(name, known).isPresent() ? CERTAIN : POSSIBLE;
        }
    }

    /** How bad a finding is. */
    public enum Severity {
        /** The configuration cannot be used. */
        ERROR,
        /** It can be used, but probably does not do what was meant, or risks something. */
        WARNING,
        /** Good to know. */
        INFO;

        /** As printed: lower case. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The same, which {@code systole verify --repair} resolves with this command. */
    public Finding repairedBy(String command) {
        return new Finding(severity, code, location, object, sentence, fix, mistake, command, parameter);
    }

    public Finding withFix(String other) {
        return new Finding(severity, code, location, object, sentence, other, mistake, repair, parameter);
    }

    public Finding about(String name) {
        return new Finding(severity, code, location, object, sentence, fix, mistake, repair, name);
    }

    public boolean isError() {
        return severity == Severity.ERROR;
    }

    /** Whether the other says the same of the same object, wherever it was read. */
    public boolean sameAs(Finding other) {
        return severity == other.severity
                && code.equals(other.code)
                && object.equals(other.object)
                && sentence.equals(other.sentence);
    }

    /** The line {@code crm_verify} prints: {@code file:line:col: severity [code] sentence; fix}. */
    @Override
    public String toString() {
        String place =
                location.line() > 0 ? location + ": " : location.source().isEmpty() ? "" : location.source() + ": ";
        return place + severity.word() + " [" + code + "] " + sentence + (fix.isEmpty() ? "" : "; " + fix);
    }
}
