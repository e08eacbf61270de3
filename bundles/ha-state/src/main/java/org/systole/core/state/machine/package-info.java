/**
 * The state machine, which applies an entry with the same result on every node, and rejects what could run a resource
 * twice. Pure; uses the state's values and the rules for secrets. Start reading at {@code Applier}, then
 * {@code Admission}.
 */
package org.systole.core.state.machine;
