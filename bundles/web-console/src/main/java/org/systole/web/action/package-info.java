/**
 * The commands that the page runs, and the record of those that change something. Start reading at {@link
 * org.systole.web.action.CommandForm}.
 */
package org.systole.web.action;
