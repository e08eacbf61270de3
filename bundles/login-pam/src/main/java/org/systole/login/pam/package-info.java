/**
 * Logs users in through PAM, and maps their groups to roles. It uses only the plug-in API, and calls PAM in a child
 * process. Start reading at {@link org.systole.login.pam.PamLoginProvider}.
 */
package org.systole.login.pam;
