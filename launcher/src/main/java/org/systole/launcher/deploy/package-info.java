/**
 * Keeps the running plug-ins equal to the files in the plug-in directories, and keeps a faulty bundle from harming the
 * node. It may use the framework and SLF4J.
 * Start reading at {@link org.systole.launcher.deploy.Deployer}, then {@link org.systole.launcher.deploy.Change}.
 */
package org.systole.launcher.deploy;
