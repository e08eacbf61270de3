/**
 * The subcommands of {@code systole} that edit, apply and roll back the configuration.
 * They use {@code edit}, {@code yaml} and operations, and submit each change as one patch.
 * Start reading at {@link org.systole.core.command.configuration.ObjectCommand}.
 */
package org.systole.core.command.configuration;
