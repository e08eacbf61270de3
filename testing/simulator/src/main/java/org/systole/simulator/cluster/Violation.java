package org.systole.simulator.cluster;

/**
 * A broken promise.
 *
 * @param kind names the promise, and after a slash the circumstances; failures of one kind are grouped
 */
public record Violation(String kind, String text) {
    @Override
    public String toString() {
        return kind + ": " + text;
    }
}
