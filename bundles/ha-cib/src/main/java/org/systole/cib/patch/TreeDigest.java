package org.systole.cib.patch;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import org.systole.cib.Derived;
import org.systole.cib.Element;

/**
 * A digest of a CIB that is made of the digests of its sections, and these of the digests of their objects. After a
 * change, only the changed objects are read again. Patches in the Raft log contain it, so its form must not change.
 */
final class TreeDigest {
    /** Enough to notice a difference. A section's digest reads this much for each of its objects. */
    private static final int PART_BYTES = 12;

    private static final Derived<byte[]> OBJECT = new Derived<>(object -> part(Digest.bytes(object)));
    private static final Derived<byte[]> SECTION = new Derived<>(section -> part(combined(section, OBJECT)));
    private static final Derived<byte[]> CONFIGURATION = new Derived<>(element -> part(combined(element, SECTION)));

    private TreeDigest() {}

    /** The digest as 64 hexadecimal digits. */
    static String of(Element cib) {
        return HexFormat.of().formatHex(combined(cib, CONFIGURATION));
    }

    private static byte[] combined(Element element, Derived<byte[]> children) {
        MessageDigest digest = Digest.sha256();
        Digest.feed(digest, element, false);
        element.children().forEach(child -> digest.update(children.of(child)));
        return digest.digest();
    }

    private static byte[] part(byte[] digest) {
        return Arrays.copyOf(digest, PART_BYTES);
    }
}
