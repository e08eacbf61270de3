/**
 * The stored and transmitted forms of entries and states, and the state as a CIB. Pure; every later release must read
 * what these classes have written. Start reading at {@code EntryCodec}, then {@code StateCodec}.
 */
package org.systole.core.state.codec;
