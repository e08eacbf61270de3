/** Cluster tests with a real NFS server and client. */
package org.systole.itests.nfs;
