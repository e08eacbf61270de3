/**
 * Requests plans, selects their due steps, and clears the failures that keep a service down. Pure; uses the scheduler
 * and the package {@code event}. Start reading at {@code Planning}.
 */
package org.systole.core.controller.planning;
