/**
 * Fence devices as configured: which device can fence which node, in which order, and with which time limits. Pure;
 * uses the state.
 * Start reading at {@link org.systole.core.fencing.config.FencingDevices}.
 */
package org.systole.core.fencing.config;
