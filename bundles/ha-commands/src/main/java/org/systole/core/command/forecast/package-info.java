/**
 * Computes what a change or a failure would lead to, for dry runs, {@code --safe} and simulations.
 * It uses the scheduler and the session, and changes nothing.
 * Start reading at {@link org.systole.core.command.forecast.PlanForecast}.
 */
package org.systole.core.command.forecast;
