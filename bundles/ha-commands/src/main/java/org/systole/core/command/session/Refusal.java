package org.systole.core.command.session;

import java.util.List;
import org.systole.core.command.ExitCode;
import org.systole.core.request.Answer;
import org.systole.core.request.InvalidValue;

/** A command ends without success: an expected end, with an exit code and a sentence for the caller. */
public final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;
    private final ExitCode code;
    private final transient List<InvalidValue> invalid;

    public Refusal(ExitCode code, String sentence) {
        this(code, sentence, List.of());
    }

    public Refusal(ExitCode code, String sentence, List<InvalidValue> invalid) {
        super(sentence);
        this.code = code;
        this.invalid = List.copyOf(invalid);
    }

    /** One that is about a single value. */
    public static Refusal of(ExitCode code, String object, String parameter, String sentence) {
        return new Refusal(code, sentence, List.of(new InvalidValue(object, parameter, sentence)));
    }

    public static Refusal of(Answer.Refused answer) {
        return new Refusal(ExitCode.of(answer.code()).orElse(ExitCode.ERROR), answer.sentence(), answer.invalid());
    }

    /** The values that it is about, for {@code data.invalid}. */
    public List<InvalidValue> invalid() {
        return invalid;
    }

    public ExitCode code() {
        return code;
    }
}
