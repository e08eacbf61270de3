package org.systole.management.rmi;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectOutputStream;
import java.rmi.server.ObjID;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LookupDetectorTest {
    private static final int LOOKUP = 2;
    private static final int UNBIND = 4;

    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    private void call(int operation, String name) throws IOException {
        sent.write(0x50);
        try (ObjectOutputStream out = new ObjectOutputStream(sent)) {
            new ObjID(ObjID.REGISTRY_ID).write(out);
            out.writeInt(operation);
            out.writeLong(4905912898345647071L);
            out.writeObject(name);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 4096})
    void reportsEachLookupHoweverTheBytesArrive(int piece) throws IOException {
        sent.write(0x50);
        call(LOOKUP, "jmxrmi");
        call(UNBIND, "other");
        call(LOOKUP, "");
        call(LOOKUP, "P".repeat(300));
        List<String> names = new ArrayList<>();
        ByteArrayOutputStream passed = new ByteArrayOutputStream();

        try (InputStream in = new LookupDetector(new ByteArrayInputStream(sent.toByteArray()), names::add)) {
            for (int next = in.read(); next >= 0; next = in.read()) {
                passed.write(next);
                passed.write(in.readNBytes(piece));
            }
        }

        assertThat(names).containsExactly("jmxrmi", "", "P".repeat(300));
        assertThat(passed.toByteArray()).isEqualTo(sent.toByteArray());
    }
}
