package org.systole.core.request;

/** The caller may not see what a command needs. The message is a sentence for the caller. */
public final class NotAllowed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NotAllowed(String sentence) {
        super(sentence);
    }
}
