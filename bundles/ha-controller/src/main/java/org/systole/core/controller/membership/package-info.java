/**
 * Decides which nodes join, are declared lost, or have finished their shutdown. Pure; uses the packages {@code event},
 * {@code planning} and {@code fencing}. Start reading at {@code MembershipDecisions}.
 */
package org.systole.core.controller.membership;
