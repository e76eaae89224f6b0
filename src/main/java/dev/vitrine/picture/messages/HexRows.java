package dev.vitrine.picture.messages;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/// A frame's bytes as lines: the position, the bytes as hexadecimal numbers, and the bytes as text.
@SuppressWarnings("ArrayRecordComponent") // A copy of each frame would cost too much.
public record HexRows(byte[] bytes, int perRow) {
    /// A part of a line.
    ///
    /// @param at the position of its byte; -1 for a part that is not a byte
    public record Piece(String text, int at) {}

    public int count() {
        return Math.ceilDiv(bytes.length, perRow);
    }

    public List<Piece> row(int index) {
        int from = index * perRow;
        int to = Math.min(bytes.length, from + perRow);
        List<Piece> pieces = new ArrayList<>();
        pieces.add(new Piece(HexFormat.of().toHexDigits((short) from) + "  ", -1));
        for (int at = from; at < to; at++) {
            pieces.add(new Piece(HexFormat.of().toHexDigits(bytes[at]) + " ", at));
        }
        pieces.add(new Piece(" ".repeat(3 * (from + perRow - to) + 1), -1));
        for (int at = from; at < to; at++) {
            boolean isPrintable = bytes[at] >= ' ' && bytes[at] <= '~';
            pieces.add(new Piece(isPrintable ? Character.toString(bytes[at]) : "·", at));
        }
        return pieces;
    }

    public String text(int index) {
        return row(index).stream().map(Piece::text).collect(Collectors.joining());
    }
}
