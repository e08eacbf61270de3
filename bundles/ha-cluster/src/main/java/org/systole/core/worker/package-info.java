/**
 * The connections between workers and voters. Start reading at {@link org.systole.core.worker.WorkerGateway} for the
 * voter's side, and at {@link org.systole.core.worker.WorkerSession} for the worker's.
 */
package org.systole.core.worker;
