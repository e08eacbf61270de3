package org.systole.core.plugin;

/**
 * How a rollout ended.
 *
 * @param id as in the request
 * @param name the first one of its set
 * @param message one sentence for the operator
 */
public record RolloutResult(String id, String name, boolean succeeded, String message) {}
