package org.systole.core.settings;

import java.util.List;

/** Settings that cannot be used; every problem is one sentence with file, line and remedy. Never holds a key. */
public final class BadSettings extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient List<String> problems;

    private final boolean temporary;

    public BadSettings(List<String> problems) {
        this(problems, false);
    }

    private BadSettings(List<String> problems, boolean temporary) {
        super(String.join("\n", problems));
        this.temporary = temporary;
        this.problems = List.copyOf(problems);
    }

    public BadSettings(String problem) {
        this(List.of(problem));
    }

    public List<String> problems() {
        return problems;
    }

    /** The settings name a device or an address that may only be late, as after a power failure. */
    static BadSettings temporary(String problem) {
        return new BadSettings(List.of(problem), true);
    }

    public boolean isTemporary() {
        return temporary;
    }
}
