/**
 * Decides which node fences which other, with which devices, and what that must wait for. Pure; uses the packages
 * {@code event} and {@code planning}. Start reading at {@code FencingDecisions}.
 */
package org.systole.core.controller.fencing;
