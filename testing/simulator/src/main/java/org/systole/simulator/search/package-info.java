/**
 * Plays generated stories under all checks, and shrinks those that fail. It may use all other packages of the
 * simulator. Start reading at {@code Run}.
 */
package org.systole.simulator.search;
