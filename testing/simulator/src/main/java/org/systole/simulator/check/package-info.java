/**
 * Systole's promises, judged from the simulated machines and from what commands print. It reads the configuration as
 * plain XML, and never asks the scheduler what is right. Start reading at {@code Check}.
 */
package org.systole.simulator.check;
