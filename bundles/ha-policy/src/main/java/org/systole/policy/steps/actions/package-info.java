/**
 * Which actions each instance needs, and how orders and colocations carry them to other instances. Pure; uses the state
 * and placement packages, and knows no steps. Start reading at {@code ResourceActions}, then {@code OrderingUpdates}.
 */
package org.systole.policy.steps.actions;
