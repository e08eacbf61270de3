/**
 * Small values that all modules of the core share, such as Raft positions, views and incarnations. Pure; uses only the
 * plug-in API.
 * Start reading at {@link org.systole.core.model.View}.
 */
package org.systole.core.model;
