/**
 * Turns the actions of the instances into the steps of a plan, with what each step waits for and what cannot be done.
 * Pure; uses the actions, state and placement packages. Start reading at {@code Decisions}, then {@code Sequence}.
 */
package org.systole.policy.steps;
