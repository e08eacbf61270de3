package org.systole.core.node.history;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.systole.cib.Element;
import org.systole.cib.Xml;

/**
 * Compresses successive versions of a configuration. A gzip file may consist of several members, so a long section is
 * cut into runs of objects, and only the runs that have changed are compressed again. Not thread-safe.
 */
final class CompressedXml {
    /** The average number of objects in a run. Ids decide where a run ends, so an insertion changes only one. */
    private static final int RUN = 128;

    /** The runs of the previous version, by their first object. */
    private IdentityHashMap<Element, Run> runs = new IdentityHashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // runs are never compared
    private record Run(List<Element> objects, byte[] compressed) {}

    /** The prefix, followed by what {@link Xml#compact} makes of the configuration. */
    byte[] of(String prefix, Element configuration) throws IOException {
        if (configuration.children().stream().noneMatch(CompressedXml::isLong)) {
            runs = new IdentityHashMap<>();
            return gzip(prefix + Xml.compact(configuration));
        }
        IdentityHashMap<Element, Run> used = new IdentityHashMap<>();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StringBuilder text = new StringBuilder(prefix).append(startTag(configuration));
        for (Element section : configuration.children()) {
            if (isLong(section)) {
                out.write(gzip(text.append(startTag(section)).toString()));
                writeRuns(section.children(), used, out);
                text = new StringBuilder("</" + section.name() + ">");
            } else {
                text.append(Xml.compact(section));
            }
        }
        out.write(gzip(text + "</" + configuration.name() + ">"));
        runs = used;
        return out.toByteArray();
    }

    private static boolean isLong(Element section) {
        return section.children().size() > RUN;
    }

    private void writeRuns(List<Element> objects, IdentityHashMap<Element, Run> used, OutputStream out)
            throws IOException {
        int start = 0;
        for (int end = 1; end <= objects.size(); end++) {
            if (end == objects.size() || endsRun(objects.get(end - 1))) {
                Run run = run(objects.subList(start, end));
                used.put(objects.get(start), run);
                out.write(run.compressed());
                start = end;
            }
        }
    }

    /** The multiplication spreads ids that differ only in a number. */
    private static boolean endsRun(Element object) {
        return ((object.id().hashCode() * 0x9E3779B9) >>> 16) % RUN == 1;
    }

    private Run run(List<Element> objects) throws IOException {
        Run known = runs.get(objects.get(0));
        if (known != null && known.objects().equals(objects)) {
            return known;
        }
        StringBuilder text = new StringBuilder();
        objects.forEach(object -> text.append(Xml.compact(object)));
        return new Run(List.copyOf(objects), gzip(text.toString()));
    }

    private static String startTag(Element element) {
        String empty = Xml.compact(element.withChildren(List.of()));
        return empty.substring(0, empty.length() - "/>".length()) + ">";
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }
}
