/**
 * The decisions of a node, with events in and effects out: as the coordinator, as one of a pair, and on an operator's
 * requests. Pure; it combines its subpackages, none of which uses it. Start reading at {@code NodeController}, then
 * {@code Coordinator}.
 */
package org.systole.core.controller;
