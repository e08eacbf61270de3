/**
 * Agent calls on this node, whether the controller or an operator requests them, and the attributes that agents set.
 * Does not use the wiring in the parent package.
 * Start reading at {@link org.systole.core.node.operation.LocalOperations}.
 */
package org.systole.core.node.operation;
