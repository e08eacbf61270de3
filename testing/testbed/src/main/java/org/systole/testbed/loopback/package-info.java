/**
 * A cluster of real nodes on the loopback interface. It needs no privileges, and uses only the built distribution and
 * the simulated power strip. Start reading at {@link org.systole.testbed.loopback.LoopbackCluster}.
 */
package org.systole.testbed.loopback;
