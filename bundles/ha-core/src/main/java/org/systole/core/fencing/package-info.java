/**
 * Executes fencing: calls the drivers, checks devices and feeds the watchdog. Uses the registries, the state and the
 * settings.
 * Start reading at {@link org.systole.core.fencing.FencingWorker}.
 */
package org.systole.core.fencing;
