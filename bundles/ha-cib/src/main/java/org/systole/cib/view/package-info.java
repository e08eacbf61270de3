/**
 * The typed view of a CIB: options, nodes, constraints, fence devices and alerts. Pure values over the packages
 * {@code rule} and {@code resource}; nothing is written back, and nothing here decides anything. Start reading at
 * {@code Configuration}.
 */
package org.systole.cib.view;
