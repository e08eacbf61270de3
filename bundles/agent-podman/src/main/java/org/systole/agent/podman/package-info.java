/**
 * The built-in agent for {@code ocf:heartbeat:podman}, which runs one container per resource. It uses the plug-in API,
 * the program {@code podman} and {@code /proc}. Start reading at {@link org.systole.agent.podman.PodmanAgent}.
 */
package org.systole.agent.podman;
