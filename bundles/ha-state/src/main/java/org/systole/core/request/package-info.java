/**
 * The requests that an operator can make, their responses, and the rules that authorize them. This package is pure, and
 * uses nothing of the commands, the node, the controller or replication. Start reading at
 * {@link org.systole.core.request.Verb}, then {@link org.systole.core.request.Rights}.
 */
package org.systole.core.request;
