package org.systole.core.report;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.systole.core.command.NodeReports.PackedFile;

/** The form in which the files of a node travel: for each its name, its time and its packed content. */
public final class PartCodec {
    private static final Pattern NAME =
            Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.+-]{0,80}(/[A-Za-z0-9_][A-Za-z0-9_.+-]{0,80})?");
    private static final int MOST_FILES = 10_000;

    private PartCodec() {}

    public static byte[] encode(List<PackedFile> files) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(files.size());
            for (PackedFile file : files) {
                out.writeUTF(file.name());
                out.writeLong(file.at());
                out.writeInt(file.packed().length);
                out.write(file.packed());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // memory does not fail so
        }
        return bytes.toByteArray();
    }

    /** @throws IOException if that was not written by {@link #encode}; the message is a sentence */
    public static List<PackedFile> decode(byte[] bytes) throws IOException {
        List<PackedFile> files = new ArrayList<>();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            int count = in.readInt();
            if (count < 0 || count > MOST_FILES) {
                throw new IOException("its response has an invalid number of files: " + count);
            }
            for (int i = 0; i < count; i++) {
                String name = in.readUTF();
                if (!NAME.matcher(name).matches()) {
                    throw new IOException("its response contains an invalid file name");
                }
                long at = in.readLong();
                int length = in.readInt();
                if (length < 0 || length > in.available()) {
                    throw new IOException("its response is truncated in " + name);
                }
                files.add(new PackedFile(name, at, in.readNBytes(length)));
            }
        } catch (java.io.EOFException | java.io.UTFDataFormatException e) {
            throw new IOException("its response is corrupt", e);
        }
        return files;
    }
}
