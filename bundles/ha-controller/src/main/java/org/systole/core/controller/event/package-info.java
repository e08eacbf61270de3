/**
 * What the controller is told, what it knows, and the effects that it asks for. Pure; every other part of the
 * controller uses it. Start reading at {@code Event}, {@code Effect} and {@code Knowledge}.
 */
package org.systole.core.controller.event;
