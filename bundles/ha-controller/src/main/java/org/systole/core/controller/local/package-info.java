/**
 * What a node does with its own resources and its watchdog, with quorum and without. Pure; uses the other subpackages
 * of the controller. Start reading at {@code Participant}, then {@code Alone}.
 */
package org.systole.core.controller.local;
