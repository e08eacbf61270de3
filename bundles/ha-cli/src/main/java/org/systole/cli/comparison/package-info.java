/**
 * Compares the plans of Systole's scheduler and of Pacemaker's {@code crm_simulate} for one CIB, and names the
 * intentional differences. It uses only the CIB and scheduler modules, so the differential tests can use it too.
 * Start reading at {@code Schedulers}.
 */
package org.systole.cli.comparison;
