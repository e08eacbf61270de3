/**
 * The resources of a configuration, with their templates, inherited settings and operations resolved. Pure; uses the
 * package {@code rule}. Start reading at {@code Resource}, then {@code ResourceReader}.
 */
package org.systole.cib.view.resource;
