package org.systole.core.model;

/**
 * The cluster can do nothing more until an operator acts, except to repeat fencings that have failed.
 *
 * @param reason with its remedy
 * @param failedRounds how often all possible attempts of each of those have failed; 0 if none is repeated
 */
public record Stall(String reason, int failedRounds) {}
