package dev.vitrine.ui.record;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.run.RecordQuery;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// A text divided into pages, each small enough for JavaFX to lay out at once. There is at least
/// one page.
sealed interface Pages {
    int count();

    String page(int number);

    /// A label with the range of characters or bytes that a page shows.
    String extent(int number);

    /// The text of all pages, for the clipboard.
    String whole();

    /// The first page with a match of the query; 0 if there is no match.
    int pageOf(RecordQuery query);

    /// @param starts the index at which each page begins, followed by the length of the text
    record OfText(String whole, List<Integer> starts) implements Pages {
        static final int CHARS_MAX = 6_000;
        static final int LINES_MAX = 200;

        static OfText of(String text) {
            List<Integer> starts = new ArrayList<>(List.of(0));
            do {
                starts.add(end(text, starts.getLast()));
            } while (starts.getLast() < text.length());
            return new OfText(text, starts);
        }

        /// A page ends after a line, unless one line fills it.
        private static int end(String text, int from) {
            int most = Math.min(text.length(), from + CHARS_MAX);
            int lines = 0;
            int afterLine = from;
            for (int at = from; at < most && lines < LINES_MAX; at++) {
                if (text.charAt(at) == '\n') {
                    lines++;
                    afterLine = at + 1;
                }
            }
            if (lines < LINES_MAX && most == text.length()) {
                return most;
            }
            if (lines > 0) {
                return afterLine;
            }
            return Character.isLowSurrogate(text.charAt(most)) ? most - 1 : most;
        }

        @Override
        public int count() {
            return starts.size() - 1;
        }

        @Override
        public String page(int number) {
            return whole.substring(starts.get(number), starts.get(number + 1));
        }

        @Override
        public String extent(int number) {
            return say(
                    "Characters %s to %s of %s",
                    NumberFormats.grouped(starts.get(number) + 1L),
                    NumberFormats.grouped(starts.get(number + 1)),
                    NumberFormats.grouped(whole.length()));
        }

        @Override
        public int pageOf(RecordQuery query) {
            int at = query.indexIn(whole);
            return (int) starts.stream().skip(1).filter(start -> start <= at).count();
        }
    }

    /// A hex dump: each line has a position, the bytes in hexadecimal, and their printable
    /// characters.
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares pages.
    record OfBytes(byte[] bytes) implements Pages {
        static final int BYTES_MAX = 1_024;
        private static final int LINE = 8;

        @Override
        public int count() {
            return Math.max(1, Math.ceilDiv(bytes.length, BYTES_MAX));
        }

        private int end(int number) {
            return Math.min(bytes.length, (number + 1) * BYTES_MAX);
        }

        @Override
        public String page(int number) {
            List<String> lines = new ArrayList<>();
            for (int from = number * BYTES_MAX; from < end(number); from += LINE) {
                lines.add(line(from, Math.min(from + LINE, bytes.length)));
            }
            return String.join("\n", lines);
        }

        private String line(int from, int to) {
            StringBuilder line = new StringBuilder(HexFormat.of().toHexDigits(from, 6));
            line.append("  ").append(HexFormat.ofDelimiter(" ").formatHex(bytes, from, to));
            line.repeat(' ', 2 + 3 * (from + LINE - to));
            for (int at = from; at < to; at++) {
                line.append(bytes[at] >= ' ' && bytes[at] <= '~' ? (char) bytes[at] : '.');
            }
            return line.toString();
        }

        @Override
        public String extent(int number) {
            return say(
                    "Bytes %s to %s of %s",
                    NumberFormats.grouped((long) number * BYTES_MAX + 1),
                    NumberFormats.grouped(end(number)),
                    NumberFormats.grouped(bytes.length));
        }

        @Override
        public String whole() {
            return HexFormat.of().formatHex(bytes);
        }

        @Override
        public int pageOf(RecordQuery query) {
            return 0;
        }
    }
}
