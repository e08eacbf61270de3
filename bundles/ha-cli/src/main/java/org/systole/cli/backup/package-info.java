/** Backups of a whole cluster. Start reading at {@link org.systole.cli.backup.BackupArchive}. */
package org.systole.cli.backup;
