package org.systole.pvfs2.command.file;

import java.math.BigInteger;
import java.util.List;
import java.util.regex.Pattern;
import org.systole.pvfs2.support.Pvfs2Configuration;
import org.systole.pvfs2.support.Pvfs2Setting;

/** The numbers, inclusive, of the objects that one PVFS2 server stores. */
record HandleRange(Pvfs2Setting line, BigInteger first, BigInteger last) {
    private static final Pattern BOUNDS = Pattern.compile("(?<![0-9])([0-9]{1,20})-([0-9]{1,20})(?![0-9])");

    /** Those of one file system. */
    static List<HandleRange> allOf(Pvfs2Configuration fileSystem) {
        return fileSystem.named("Range").flatMap(line -> of(line).stream()).toList();
    }

    static List<HandleRange> of(Pvfs2Setting line) {
        return line.fields().stream()
                .skip(2)
                .flatMap(field -> BOUNDS.matcher(field).results())
                .map(found -> new HandleRange(line, new BigInteger(found.group(1)), new BigInteger(found.group(2))))
                .toList();
    }

    String alias() {
        return line.value();
    }

    boolean isForMetadata() {
        return line.section().equals("metahandleranges");
    }

    boolean contains(BigInteger handle) {
        return first.compareTo(handle) <= 0 && handle.compareTo(last) <= 0;
    }

    String bounds() {
        return first + "-" + last;
    }
}
