package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.RecordText;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.workload.GroupPosition;
import dev.vitrine.workload.GroupPosition.Read;
import dev.vitrine.workload.RecordFate;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/// Writes words at the records of a key that is in several partitions: where the key has moved, and
/// in which order a group has read its records, or records with different keys that a text names.
record KeyWords(SignLines lines, StageContent content, RecordContents contents) {
    private static final double GAP = 16;

    /// At each record that is in another partition than the one before it with its key.
    void moved(Box line, List<Cell> cells) {
        new RecordWords(lines).write(line, cells, this::moved);
    }

    private RecordWords.@Nullable Word moved(Cell cell) {
        RecordFate record = wanted(Sign.MOVED, cell);
        if (record == null) {
            return null;
        }
        List<RecordFate> all = new KeyedRecords(content, contents).withKeyOf(record);
        int place = all.indexOf(record);
        if (place < 1 || all.get(place - 1).partition() == record.partition()) {
            return null;
        }
        String former =
                new TopicPartition(record.topic(), all.get(place - 1).partition()).toString();
        return new RecordWords.Word(
                "moved",
                say("key moved"),
                say("moved"),
                say(
                        "The key %s was in %s before",
                        RecordText.onCell(Objects.requireNonNull(cell.record())), former),
                SignMeaning.of(Sign.MOVED, Ink.WARNING_TEXT, lines.replica()));
    }

    void order(Box line, Readings readings) {
        new RecordWords(lines)
                .write(line, readings.cells(), cell -> order(cell, readings.reader()));
        readings.cells().forEach(cell -> caption(cell, readings.reader()));
    }

    /// The word at a record is short. This says more, after the last cell of the row.
    private void caption(Cell cell, ReaderMarks.Reader reader) {
        RecordWords.Word word = order(cell, reader);
        RecordFate record = wanted(Sign.KEY_ORDER, cell);
        if (word == null || record == null) {
            return;
        }
        List<RecordFate> all = new KeyedRecords(content, contents).comparedWith(record);
        String key = RecordText.onCell(Objects.requireNonNull(cell.record()));
        boolean isNewest = all.getLast().equals(record);
        String group = reader.group().name();
        Read read = read(group, record);
        String fate = isNewest ? ofNewest(group, all) : ofOlder(group, record, all.getLast());
        if (read != null && read.isLate()) {
            fate = say("read after the newer one");
        } else if (read == null && fate.isEmpty()) {
            fate = nextReader(reader.group());
        }
        String which = isNewest ? say("%s's newer one", key) : say("%s's older one", key);
        if (all.stream().anyMatch(each -> !Objects.equals(each.key(), record.key()))) {
            which = isNewest ? say("sent last") : say("sent earlier");
        }
        String text = fate.isEmpty() ? which : which + ": " + fate;
        DrawingBuilder drawing = lines.drawing();
        Box cells = lines.track().box();
        double height = TextStyle.TITLE.height();
        double end = lines.track().window().edge(lines.log().row().log().logEndOffset());
        double width = drawing.width(text, TextStyle.TITLE);
        Box box = new Box(end + GAP, cells.centreY() - height / 2, width, height);
        if (new FreeRoom(drawing, cells).isFree(box)) {
            Ink ink = word.meaning().ink();
            drawing.label(box.x(), box.centreY(), text, TextStyle.TITLE, ink, lines.track().on());
        }
    }

    /// Empty if no member has the partition.
    private String nextReader(GroupView group) {
        return group.members().stream()
                .filter(member -> member.assignment().contains(lines.log().row().log().id()))
                .map(member -> TurnControl.nameOf(Membership.clientOf(group, member)))
                .map(name -> say("%s gets it", name))
                .findFirst()
                .orElse("");
    }

    private RecordWords.@Nullable Word order(Cell cell, ReaderMarks.Reader reader) {
        RecordFate record = wanted(Sign.KEY_ORDER, cell);
        List<RecordFate> all =
                record == null
                        ? List.of()
                        : new KeyedRecords(content, contents).comparedWith(record);
        if (record == null
                || all.stream().allMatch(each -> each.partition() == record.partition())) {
            return null;
        }
        String group = reader.group().name();
        boolean isNewest = all.getLast().equals(record);
        String age = isNewest ? say("newer") : say("older");
        String fate = isNewest ? ofNewest(group, all) : ofOlder(group, record, all.getLast());
        String text = fate.isEmpty() ? age : age + ": " + fate;
        Ink ink = fate.isEmpty() ? Ink.WARNING_TEXT : Ink.DANGER_TEXT;
        boolean fits = lines.drawing().pillWidth(fate) <= RecordWords.roomBelowCell(lines);
        return new RecordWords.Word(
                "key-order-" + group,
                text,
                fate.isEmpty() || !fits ? age : fate,
                text,
                reader.meaning(Sign.KEY_ORDER, ink, lines.replica()));
    }

    private String ofNewest(String group, List<RecordFate> all) {
        boolean hasOvertaken =
                read(group, all.getLast()) != null
                        && all.stream()
                                .anyMatch(each ->
                                        read(group, each) == null
                                                || isLate(group, each, all.getLast()));
        return hasOvertaken ? say("read first") : "";
    }

    private String ofOlder(String group, RecordFate record, RecordFate newest) {
        Read read = read(group, record);
        if (read == null) {
            return read(group, newest) == null ? "" : say("still waits");
        }
        return isLate(group, record, newest) ? say("read later") : "";
    }

    /// Whether the group has read a record after a newer one of its key, or after the newest.
    private boolean isLate(String group, RecordFate record, RecordFate newest) {
        Read read = read(group, record);
        Read ofNewest = read(group, newest);
        return read != null
                && (read.isLate() || (ofNewest != null && ofNewest.sequence() < read.sequence()));
    }

    /// The group's first read of a record; null for none.
    private @Nullable Read read(String group, RecordFate record) {
        GroupPosition position =
                contents.position(group, new TopicPartition(record.topic(), record.partition()));
        return position == null
                ? null
                : position.reads().stream()
                        .filter(read -> record.id().equals(read.id()))
                        .findFirst()
                        .orElse(null);
    }

    /// The record of a cell, if a text of the step refers to this sign at it.
    private @Nullable RecordFate wanted(Sign sign, Cell cell) {
        return content.options().refersTo(sign, lines.log().row().log().id(), cell.offset())
                ? new KeyedRecords(content, contents).in(cell)
                : null;
    }
}
