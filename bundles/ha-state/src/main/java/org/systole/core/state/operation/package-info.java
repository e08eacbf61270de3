/**
 * What the cluster records of one resource on one node: its intents, their results, and what is known of it. Pure
 * values, which use no other part of the state. Start reading at {@code ResourceRecord}.
 */
package org.systole.core.state.operation;
