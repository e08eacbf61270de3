/**
 * Records the outages of services, and the events, after each committed entry. Pure; uses the state's values, and no
 * decision reads the result. Start reading at {@code OutageRecorder}.
 */
package org.systole.core.state.outage;
