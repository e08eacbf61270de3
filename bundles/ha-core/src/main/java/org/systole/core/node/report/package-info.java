/**
 * Collects the parts of a support report from running nodes. Does not use the wiring in the parent package.
 * Start reading at {@link org.systole.core.node.report.ReportRounds}.
 */
package org.systole.core.node.report;
