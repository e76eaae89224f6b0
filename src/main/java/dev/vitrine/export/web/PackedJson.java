package dev.vitrine.export.web;

import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.export.handout.Html;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/// Packs values for the script of a page: a line of JSON for each, in gzip and Base64. Thus no text
/// of a user can close the HTML element that holds the values.
final class PackedJson {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// The best compression makes a lesson's shapes a tenth smaller than the default does.
    private static final class SmallestGzip extends GZIPOutputStream {
        SmallestGzip(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_COMPRESSION);
        }
    }

    private final ByteArrayOutputStream packed = new ByteArrayOutputStream();
    private final OutputStream out;
    private int count;
    private long bytes;

    PackedJson() {
        try {
            out = new BufferedOutputStream(new SmallestGzip(packed));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @return the index of the value
    int add(Object value) {
        try {
            byte[] line = JSON.writeValueAsBytes(value);
            out.write(line);
            out.write('\n');
            bytes += line.length;
            return count++;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The size before compression.
    long bytes() {
        return bytes;
    }

    /// Nothing can be added afterwards.
    void writeTo(Html html, String id) {
        try {
            out.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        html.open("script", "type", "application/gzip", "id", id)
                .insert(Base64.getEncoder().encodeToString(packed.toByteArray()))
                .close("script");
    }
}
