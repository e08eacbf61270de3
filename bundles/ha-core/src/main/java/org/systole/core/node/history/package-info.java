/**
 * What a node records in files: the audit log, executed plans and versions of the configuration. Does not use the
 * wiring in the parent package.
 * Start reading at {@link org.systole.core.node.history.PlanKeeper}.
 */
package org.systole.core.node.history;
