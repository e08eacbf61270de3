/** Cluster tests of PVFS2 servers. */
package org.systole.itests.pvfs2;
