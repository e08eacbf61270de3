package org.systole.itests.chaos;

/**
 * One call on a register in which every value is written at most once.
 *
 * @param expected the value that a compare-and-set replaces; empty for reads
 * @param value what was read or written
 */
record RegisterOperation(OperationType type, long start, long end, String expected, String value) {
    enum OperationType {
        READ,
        /** A read that may return any earlier value. */
        LOCAL_READ,
        WRITE,
        /** A compare-and-set that the cluster reported as not applied. */
        REFUSED_WRITE,
        /** A compare-and-set without a result. It may take effect at any later time, or never. */
        UNKNOWN_WRITE
    }

    boolean isRead() {
        return type == OperationType.READ || type == OperationType.LOCAL_READ;
    }
}
