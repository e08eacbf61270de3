/**
 * What nodes publish beside the state, and what displays derive from it: failover checks, drills, and the history of
 * logs and services. Pure; uses the state's values, and the state machine reads none of it. Start reading at
 * {@code TargetChecks}.
 */
package org.systole.core.state.report;
