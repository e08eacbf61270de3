/**
 * Generates the manual's tables of options, subcommands and plug-in parameters from their declarations. It reads the
 * built distribution and starts no node. Start reading at {@link org.systole.itests.reference.ReferenceTablesIT}.
 */
package org.systole.itests.reference;
