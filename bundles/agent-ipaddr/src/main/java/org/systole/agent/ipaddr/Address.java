package org.systole.agent.ipaddr;

import java.math.BigInteger;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** An IP address as a number; equal however it was spelled. */
record Address(InetAddress number) {
    /** Reads a literal address; a name is none, and nobody is asked for it. */
    static Optional<Address> of(String text) {
        if (!text.matches("[0-9]{1,3}([.][0-9]{1,3}){3}|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*")) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Address(InetAddress.getByName(text)));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    boolean isVersion6() {
        return number instanceof Inet6Address;
    }

    int bits() {
        return isVersion6() ? 128 : 32;
    }

    /** The option by which {@code ip} is told the version. */
    String family() {
        return isVersion6() ? "-6" : "-4";
    }

    /** Whether it is the usual broadcast address of its subnet. With 31 bits or more there is none (RFC 3021). */
    boolean isLast(int prefix) {
        if (isVersion6() || prefix >= 31) {
            return false;
        }
        int host = -1 >>> prefix;
        int bits = ByteBuffer.wrap(number.getAddress()).getInt() & host;
        return bits == host;
    }

    /** The address that many after this one; empty beyond the last. */
    Optional<Address> plus(int offset) {
        BigInteger sum = new BigInteger(1, number.getAddress()).add(BigInteger.valueOf(offset));
        return sum.bitLength() > bits() ? Optional.empty() : Optional.of(withValue(sum));
    }

    /** The middles of this many equal parts of the subnet around this address. */
    List<Address> spreadOver(int hostBits, int parts) {
        BigInteger first =
                new BigInteger(1, number.getAddress()).shiftRight(hostBits).shiftLeft(hostBits);
        BigInteger halfPart = BigInteger.ONE.shiftLeft(hostBits).divide(BigInteger.valueOf(2L * parts));
        return IntStream.range(0, parts)
                .mapToObj(part -> withValue(first.add(halfPart.multiply(BigInteger.valueOf(2L * part + 1)))))
                .toList();
    }

    private Address withValue(BigInteger value) {
        byte[] bytes = number.getAddress();
        for (int i = 0; i < bytes.length; i++) {
            bytes[bytes.length - 1 - i] = value.shiftRight(8 * i).byteValue();
        }
        try {
            return new Address(InetAddress.getByAddress(bytes));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address of " + bytes.length + " bytes", e);
        }
    }

    boolean is(String spelled) {
        return of(spelled).filter(this::equals).isPresent();
    }

    @Override
    public String toString() {
        return number.getHostAddress();
    }
}
