/** What an administrator tries before going live, on Systole and Pacemaker. Start reading at {@code Scenario}. */
package org.systole.itests.acceptance;
