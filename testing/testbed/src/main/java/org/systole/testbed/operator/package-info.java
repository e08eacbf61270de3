/**
 * An operator who lives with a running cluster: random changes one after the other, and the kernel as the judge.
 * What is drawn and what should be there is decided purely, from a CIB; only {@code Hands}, {@code Kernel} and
 * {@code Operator} touch the bed. Start reading at {@link org.systole.testbed.operator.Operator}.
 */
package org.systole.testbed.operator;
