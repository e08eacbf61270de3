/** Damages an idle cluster, and requires that its status names the damage or that a failover still works. */
package org.systole.itests.damage;
