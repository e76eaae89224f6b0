package dev.vitrine.cluster.recording;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;

import dev.vitrine.cluster.live.CapturedBytes;
import dev.vitrine.cluster.live.files.HiddenFolder;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.StoredName;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Reads the lines of a recording, also of an older version.
final class RecordingReader {
    private static final JsonMapper MAPPER = new JsonMapper();

    /// Start of the lines with bytes. Lines with events have other types.
    private static final List<String> BODIES =
            Stream.of(CapturedBytes.class.getPermittedSubclasses())
                    .map(kind -> "{\"type\":\"" + StoredName.of(kind) + "\"")
                    .toList();

    private static final String ENTRY = "{\"atMs\"";
    private static final String IN_ORDER = "{\"" + RecordingWriter.IN_ORDER + "\"";
    private static final String END = "{\"" + RecordingWriter.END + "\"";

    private final PackedLines lines;
    private final Recording into;
    private int version;

    /// The author's data folder, which older versions have recorded.
    private HiddenFolder folder = HiddenFolder.NONE;

    RecordingReader(PackedLines lines, Recording into) {
        this.lines = lines;
        this.into = into;
    }

    /// Reads the first line.
    ///
    /// @throws RecordingException when the file is not a recording of a known version
    void readHeader() throws IOException {
        JsonNode header = header(lines.next());
        JsonNode saved = header.path(RecordingWriter.BEGINNING);
        if (!saved.isInt()) {
            throw new RecordingException("it is not a Vitrine recording");
        }
        version = saved.asInt();
        if (version < RecordingFile.OLDEST || version > RecordingFile.VERSION) {
            throw new RecordingException(
                    "it was made by "
                            + (version > RecordingFile.VERSION ? "a newer" : "an older")
                            + " Vitrine. It has version "
                            + version
                            + "; this Vitrine reads versions "
                            + RecordingFile.OLDEST
                            + " to "
                            + RecordingFile.VERSION);
        }
        into.title(header.path("title").asText(""));
        into.restoreGaps(gaps(header.path("gaps")));
    }

    /// A first line that is no JSON belongs to another kind of file, and has no fields.
    private static JsonNode header(@Nullable String line) {
        try {
            return json(line);
        } catch (RecordingException e) {
            return MAPPER.missingNode();
        }
    }

    /// Only version 3 has all gaps in its header.
    private static List<Long> gaps(JsonNode saved) {
        List<Long> gaps = new ArrayList<>();
        long last = -1;
        for (JsonNode at : saved) {
            if (!at.isIntegralNumber() || at.asLong() <= last) {
                throw new RecordingException("the gaps in its header are not in order");
            }
            last = at.asLong();
            gaps.add(last);
        }
        return gaps;
    }

    /// Reads all other lines.
    ///
    /// @return whether the last line exists
    /// @throws RecordingException when a line is not valid
    boolean readAll() throws IOException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            if (line.startsWith(END)) {
                checkEnd(json(line).path(RecordingWriter.END).asLong(-1));
                return true;
            }
            read(line);
        }
        return false;
    }

    private void read(String line) {
        if (line.startsWith(ENTRY)) {
            LedgerLine entry = read(LedgerLine.LINES, line);
            checkTime(entry.atMs());
            into.add(entry);
        } else if (BODIES.stream().anyMatch(line::startsWith)) {
            CapturedBytes body = read(PayloadStore.LINES, line);
            if (body instanceof CapturedBytes.Frame frame) {
                folder.hideIn(frame.bytes(), frame.length());
            }
            into.restore(body);
        } else if (line.startsWith(IN_ORDER)) {
            into.inOrder(json(line).path(RecordingWriter.IN_ORDER).asBoolean());
        } else {
            Event event =
                    version == RecordingFile.VERSION
                            ? EventJson.read(line)
                            : EventJson.readOlder(line, version);
            checkTime(event.atMs());
            if (event instanceof Event.NodeConfigured node) {
                folder = HiddenFolder.of(node);
            }
            into.add(folder.hiddenIn(event));
        }
    }

    private <T> T read(JsonLines<T> of, String line) {
        return version == RecordingFile.VERSION ? of.read(line) : of.readOlder(line);
    }

    private static void checkTime(long atMs) {
        if (atMs < 0 || atMs > RecordingFile.TIME_MS_MAX) {
            throw new RecordingException("invalid time of an event: " + atMs);
        }
    }

    private void checkEnd(long saved) {
        if (saved != into.size()) {
            throw new RecordingException(
                    "its last line counts " + saved + " events, but it has " + into.size());
        }
    }

    private static JsonNode json(@Nullable String line) {
        try {
            return MAPPER.readTree(line == null ? "" : line);
        } catch (JsonProcessingException e) {
            throw new RecordingException("invalid JSON: " + e.getOriginalMessage(), e);
        }
    }
}
