/**
 * The cluster on which the search runs: the product's controller and commands on simulated machines, with one thread
 * and a virtual clock. It may use the product, but not the search. Start reading at {@code SimulatedCluster}.
 */
package org.systole.simulator.cluster;
