package org.systole.core.command;

import java.util.List;

/** Tells the recipients of the alerts something that did not happen, so that one sees whether messages come. */
public interface TestMessages {
    /** Of no node. */
    TestMessages NONE = (recipient, really) -> List.of();

    /**
     * Sends one message to each, once, and waits for what comes of it.
     *
     * @param recipient its value, or the id of its alert; empty for all
     * @param really false for only saying who would be told
     */
    List<Told> send(String recipient, boolean really);

    /**
     * What came of one message.
     *
     * @param outcome in a few words
     */
    record Told(String alert, String recipient, boolean delivered, String outcome) {}
}
