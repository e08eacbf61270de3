/** Virtual machines as resources, with real libvirt and emulated guests. */
package org.systole.itests.vm;
