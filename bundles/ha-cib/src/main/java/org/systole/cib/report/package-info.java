/**
 * What a cluster's document says about its present state, as values and as the text, XML and JSON of {@code crm_mon}.
 * The states of resources come from the scheduler, whose {@code ClusterReports} builds the report.
 * Pure: uses the document only, time and zone are arguments.
 * Start reading at {@link org.systole.cib.report.ClusterReport}, then {@link org.systole.cib.report.TextReport}.
 */
package org.systole.cib.report;
