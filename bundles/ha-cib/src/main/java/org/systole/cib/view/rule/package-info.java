/**
 * Evaluates rules, dates and scores, and resolves sets of attributes. Pure; uses only the elements of the CIB.
 * Start reading at {@code AttributeSets}, then {@code Rules}.
 */
package org.systole.cib.view.rule;
