/**
 * Predicts what a request, another configuration or the loss of nodes would cause. It runs the real controller, state
 * machine and scheduler on a copy of the state, and assumes only what agents and fence devices do. Start reading at
 * {@link org.systole.core.controller.forecast.Forecaster}.
 */
package org.systole.core.controller.forecast;
