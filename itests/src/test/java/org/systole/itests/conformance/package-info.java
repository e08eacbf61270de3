/**
 * Compares the calls that Pacemaker and Systole make to resource agents, fence agents and alert agents. It uses only
 * the test bed and the table of settings. Start reading at {@link org.systole.itests.conformance.ConformanceRun}.
 */
package org.systole.itests.conformance;
