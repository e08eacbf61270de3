package org.systole.core.report;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.systole.core.command.NodeReports.PackedFile;
import org.systole.core.command.NodeReports.Part;

/** The form in which the files of a node travel: for each its name, its time and its packed content. */
public final class PartCodec {
    private static final Pattern NAME =
            Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.+-]{0,80}(/[A-Za-z0-9_][A-Za-z0-9_.+-]{0,80})?");
    private static final int MOST_FILES = 10_000;

    /** Holds the reason why files are missing. To a node of 0.3.0, it is just another file. */
    private static final String INCOMPLETE = "incomplete.txt";

    private PartCodec() {}

    public static byte[] encode(Part part) {
        List<PackedFile> files = new ArrayList<>(part.files());
        if (!part.trouble().isEmpty()) {
            long at = files.isEmpty() ? 0 : files.getFirst().at();
            files.add(PackedFile.of(INCOMPLETE, at, part.trouble().getBytes(StandardCharsets.UTF_8)));
        }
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

    /** If the bytes end early or are invalid, the result has the files before that place, and says so. */
    public static Part decode(byte[] bytes) {
        List<PackedFile> files = new ArrayList<>();
        try {
            read(bytes, files);
            if (files.isEmpty() || !files.getLast().name().equals(INCOMPLETE)) {
                return new Part(files, "");
            }
            String trouble = new String(files.removeLast().content(), StandardCharsets.UTF_8);
            return new Part(files, trouble);
        } catch (IOException e) {
            return new Part(files, e.getMessage());
        }
    }

    private static void read(byte[] bytes, List<PackedFile> files) throws IOException {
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
    }
}
