/**
 * Draws a cluster, its configuration and its events from a seed. It may use the simulated cluster, the stories and the
 * checks' reader of the configuration. Start reading at {@code StoryGenerator}.
 */
package org.systole.simulator.generate;
