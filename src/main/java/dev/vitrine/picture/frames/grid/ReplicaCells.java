package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.CellOptions;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogElements;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.Signs;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.picture.signs.Anchor;
import dev.vitrine.picture.signs.LogSite;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Draws a replica where its row meets its broker's column: named records, plain records, the end
/// of its log, or a dot. The leader is the strong one of a row.
final class ReplicaCells {

    private static final double SQUARE_HEIGHT = 24;
    private static final double RADIUS = 5;
    private static final double AIR = 5;
    private static final double DOT = 14;

    /// About what the word for the leader takes of its line, with the air around it.
    private static final double ROLE_WIDTH = 72;

    /// From this width on, a low row has records beside the end of its log.
    private static final double RECORDS_BESIDE_FROM = 300;

    private static final double END_WIDTH = 110;

    /// The share of the hue for text in a leader's cell, as in its records.
    private static final double DEEP = 0.65;

    private final GridScene scene;
    private final GridFrame frame;
    private final DrawingBuilder drawing;
    private final Palette palette;
    private final Placer placer;

    ReplicaCells(Grid grid) {
        this.scene = grid.scene();
        this.frame = grid.frame();
        this.drawing = grid.above();
        this.palette = grid.palette();
        this.placer = grid.placer();
    }

    void draw(GridRow row, NodeView node) {
        Box cells = frame.cells(row, node.id());
        if (row.isFolded()) {
            if (!scene.joinsBrokers()) {
                folded(row, node, cells);
            }
            return;
        }
        PartitionView partition = row.partition();
        if (!scene.shows(node.id(), partition)) {
            return;
        }
        TopicPartition id = partition.id();
        if (frame.level() == ZoomLevel.MATRIX) {
            cells =
                    new Box(
                            Math.round(cells.centreX() - DOT / 2),
                            cells.centreY() - DOT / 2,
                            DOT,
                            DOT);
        }
        Box whole = row.isTall() ? cells.union(row.words(cells)) : cells;
        if (scene.isSelected(new Subject.OfReplica(id.topic(), id.partition(), node.id()))) {
            Tint edge = Tint.of(Ink.ACCENT);
            drawing.add(
                    new Shape.Plate(
                            whole.inset(-2), RADIUS + 2, null, edge, 1.5, Shape.Dash.SOLID));
        }
        Signs signs = new Signs();
        ReplicaRole role = ReplicaRole.of(node, partition);
        if (role == ReplicaRole.GONE && partition.leader() == node.id()) {
            signs.add(Signs.LEADS);
        }
        signs.add(
                switch (role) {
                    case LEADER -> Signs.LEADS;
                    case IN_SYNC -> Signs.FOLLOWS;
                    case OUT_OF_SYNC -> Signs.OUT_OF_SYNC;
                    case GONE -> Signs.OFFLINE;
                });
        if (partition.isOffline() && node.isUp()) {
            signs.add(Signs.NO_LEADER);
        }
        // The elements of records lie on top of the replica's.
        int below = drawing.elementCount();
        if (row.isTall()) {
            records(row, node, cells, signs);
        } else if (frame.level() == ZoomLevel.ROWS && cells.width() >= RECORDS_BESIDE_FROM) {
            end(node, partition, role, new Box(cells.x(), cells.y(), END_WIDTH, cells.height()));
            double x = cells.x() + END_WIDTH + 2 * AIR;
            Box rest = new Box(x, cells.y(), cells.right() - x, cells.height());
            log(node, row, new RowWindows(scene, frame.level()).of(row, rest), rest, signs);
        } else {
            end(node, partition, role, cells);
        }
        drawing.add(below, scene.element(node, partition, signs, whole));
    }

    // ---- tall rows -----------------------------------------------------------------------------

    private void records(GridRow row, NodeView node, Box cells, Signs signs) {
        PartitionView partition = row.partition();
        Tint on = Grid.ground(node);
        OffsetWindow window = new RowWindows(scene, frame.level()).of(row, cells);
        ReplicaView log = partition.log(node.id());
        LogDrawing drawn = log(node, row, window, cells, signs);
        List<Cell> shown = drawn == null ? List.of() : drawn.row().cells(window);
        boolean hasOffsetsBelow = row.hasSecondLine() && tab(row, window) == 0;
        if (drawn != null && partition.leader() == node.id() && hasOffsetsBelow) {
            new RowOffsets(scene, placer, drawn).below(row.secondLine(cells));
        }
        if (drawn != null && partition.leader() == node.id()) {
            scene.offerAnswers(drawn, placer.taken());
        }
        if (log != null
                && log.logEndOffset() > log.logStartOffset()
                && window.detail() == Detail.NAMED
                && window.from() > log.logStartOffset()) {
            moreRecords(cells.x() - 2, cells.centreY(), -1);
        }
        if (log != null && window.to() < log.logEndOffset()) {
            moreRecords(cells.right() + 2, cells.centreY(), 1);
        }
        if (shown.isEmpty()) {
            noRecords(node, cells);
        }
        // What is true of the only replica is true of the partition, and may stand at its name.
        List<Box> names =
                partition.replicas().size() == 1
                        ? List.of(row.words(cells), row.secondLine(frame.labels()))
                        : List.of(row.words(cells));
        List<Note> notes = scene.notes(node, partition, drawn == null ? null : drawn.row(), shown);
        // The word for the leader gives way only to what a text says of the records below it.
        boolean isLineNeeded =
                !row.hasThirdLine()
                        && notes.stream().anyMatch(note -> isAtFirstCells(note, window, cells));
        for (Note note : notes) {
            if (isLineNeeded && note.meaning().sign() == Sign.LEADER && !note.isNamed()) {
                continue;
            }
            if (drawn == null) {
                placer.add(note, List.of(Place.leftIn(names.getFirst(), on)));
            } else {
                new LogSite(
                                drawn,
                                names,
                                row.lines(cells),
                                hasOffsetsBelow ? Map.of() : linesOfGroups(row, cells))
                        .add(
                                placer,
                                note.named(note.isNamed() || note.meaning().sign() == Sign.LEADER));
            }
        }
        if (log != null
                && shown.isEmpty()
                && log.logEndOffset() > log.logStartOffset()
                && log.logEndOffset() >= partition.logEnd()) {
            outOfView(log, middleOf(cells), on);
        }
        // A running follower has a note for that.
        if (log != null
                && !node.isUp()
                && (shown.isEmpty() || window.from() > log.logStartOffset())) {
            fallenBehind(
                    partition,
                    log,
                    shown.isEmpty() ? List.of(middleOf(cells)) : row.lines(cells),
                    shown.isEmpty(),
                    on);
        }
        if (drawn != null && partition.leader() == node.id() && !hasOffsetsBelow) {
            RowOffsets offsets = new RowOffsets(scene, placer, drawn);
            if (tab(row, window) > 0) {
                offsets.atCells();
            } else {
                offsets.last(row.words(cells));
            }
        }
    }

    /// The first groups that read a row have a line each, in the order of their columns.
    private Map<String, Box> linesOfGroups(GridRow row, Box cells) {
        Map<String, Box> lines = new HashMap<>();
        Iterator<Box> free = row.linesBelow(cells).iterator();
        for (Readers group : scene.readers()) {
            if (free.hasNext() && group.rows().containsKey(row.partition().id())) {
                lines.put(group.name(), free.next());
            }
        }
        return lines;
    }

    /// Cells that a text has made narrow have no room for their offsets.
    private double tab(GridRow row, OffsetWindow window) {
        double tab = new RowWindows(scene, frame.level()).tab(row);
        return Detail.of(window.pitch() - tab) == Detail.NAMED ? tab : 0;
    }

    /// A copy that has fallen behind would seem to have only the records that are in view.
    private void fallenBehind(
            PartitionView partition,
            ReplicaView log,
            List<Box> lines,
            boolean seemsEmpty,
            Tint on) {
        long behind = partition.logEnd() - log.logEndOffset();
        if (behind > 0) {
            String whole =
                    say(
                            "has %s, lacks %s",
                            grouped(log.logEndOffset() - log.logStartOffset()), grouped(behind));
            Subject replica =
                    new Subject.OfReplica(log.id().topic(), log.id().partition(), log.node());
            placer.add(
                    Note.of(
                            "has-" + log.id() + "@" + log.node(),
                            Note.Look.QUIET,
                            SignMeaning.of(Sign.NOTE, Ink.DEAD_TEXT, replica),
                            whole,
                            seemsEmpty ? say("%s behind", grouped(behind)) : whole),
                    lines.stream().map(line -> Place.leftIn(line, on)).toList());
        }
    }

    /// A former leader can be so far ahead that no record of the other logs is in view.
    private void outOfView(ReplicaView log, Box line, Tint on) {
        Subject replica = new Subject.OfReplica(log.id().topic(), log.id().partition(), log.node());
        placer.add(
                Note.of(
                        "end-" + log.id() + "@" + log.node(),
                        Note.Look.STRONG,
                        SignMeaning.of(Sign.NOTE, Ink.TEXT, replica),
                        say("ends at %s", grouped(log.logEndOffset()))),
                List.of(Place.leftIn(line, on)));
    }

    private static Box middleOf(Box cells) {
        double height = DrawingBuilder.PILL_HEIGHT;
        return new Box(
                cells.x() + AIR, cells.centreY() - height / 2, cells.width() - 2 * AIR, height);
    }

    private static boolean isAtFirstCells(Note note, OffsetWindow window, Box cells) {
        if (!note.isNamed()
                || note.forms().getFirst().isEmpty()
                || !(note.at() instanceof Anchor.Cells at)) {
            return false;
        }
        double x = window.x(Math.max(window.from(), at.offsets().from()));
        return x < cells.x() + ROLE_WIDTH;
    }

    /// @return null if the broker has no log yet
    private @Nullable LogDrawing log(
            NodeView node, GridRow row, OffsetWindow window, Box cells, Signs signs) {
        PartitionView partition = row.partition();
        ReplicaView log = partition.log(node.id());
        if (log == null) {
            return null;
        }
        double height =
                window.detail() == Detail.NAMED
                        ? cells.height()
                        : Math.min(SQUARE_HEIGHT, cells.height());
        Box box =
                new Box(cells.x(), Math.floor(cells.centreY() - height / 2), cells.width(), height);
        LogTrack track = new LogTrack(drawing, palette, box, window, Grid.ground(node), signs);
        LogDrawing drawn = new LogDrawing(scene.row(node, partition, log, window), track);
        drawn.draw(
                scene.wantedRecords(),
                new CellOptions(
                        scene.valueWidth(),
                        scene.keys(partition.id().topic()),
                        tab(row, window),
                        false));
        new LogElements(drawn).addCells(scene.isExplored());
        return drawn;
    }

    /// An arrowhead beside the cells says that the log goes on.
    ///
    /// @param side -1 for older records, 1 for newer ones
    private void moreRecords(double x, double y, int side) {
        drawing.add(
                new Shape.Path(
                        List.of(x, x + 4 * side, x),
                        List.of(y - 5, y, y + 5),
                        2,
                        Tint.of(Ink.MUTED),
                        Shape.Dash.SOLID));
    }

    /// An empty place means no replica, so a replica without visible records has an outline.
    private void noRecords(NodeView node, Box cells) {
        Tint edge = Tint.of(node.isUp() ? Ink.FAINT : Ink.DEAD_BORDER);
        drawing.add(new Shape.Plate(cells, RADIUS, null, edge, 1, Shape.Dash.DOTTED));
    }

    // ---- low rows ------------------------------------------------------------------------------

    /// Filled: in sync. A dashed edge: out of sync. A pale edge: its broker is down.
    private void end(NodeView node, PartitionView partition, ReplicaRole role, Box box) {
        int hue = scene.hue(partition.id());
        Tint on = Grid.ground(node);
        boolean isDot = frame.level() == ZoomLevel.MATRIX;

        Tint fill =
                switch (role) {
                    case LEADER -> Tint.mix(Ink.hueText(hue), DEEP, Ink.hue(hue));
                    case IN_SYNC -> Tint.mix(Ink.hue(hue), palette.paleShare(), on);
                    case OUT_OF_SYNC, GONE -> on;
                };
        Tint edge =
                switch (role) {
                    case LEADER, IN_SYNC -> null;
                    case OUT_OF_SYNC -> Tint.of(Ink.WARNING);
                    case GONE -> Tint.of(Ink.DEAD_BORDER);
                };
        Shape.Dash dash = role == ReplicaRole.OUT_OF_SYNC ? Shape.Dash.DASHED : Shape.Dash.SOLID;
        // A leader's dot is a square, so that the shape tells it too.
        double radius = !isDot ? RADIUS : role == ReplicaRole.LEADER ? 2 : DOT / 2;
        drawing.add(new Shape.Plate(box, radius, fill, edge, edge == null ? 0 : 1.5, dash));
        if (isDot && role == ReplicaRole.GONE) {
            drawing.add(new Shape.Icon(Shape.Glyph.CROSS, box, Tint.of(Ink.DEAD_TEXT)));
        }
        Ink ink =
                switch (role) {
                    case LEADER, IN_SYNC -> palette.letterOn(fill);
                    case OUT_OF_SYNC -> Ink.WARNING_TEXT;
                    case GONE -> Ink.DEAD_TEXT;
                };
        ReplicaView log = partition.log(node.id());
        String number = log == null || isDot ? "" : grouped(log.logEndOffset());
        // Beside records, a bare number would look like one more of them.
        number = scene.joinsBrokers() && !number.isEmpty() ? say("end %s", number) : number;
        words(scene.notes(node, partition, null, List.of()), number, box, ink, fill);
    }

    /// A low cell has room for one note. The number gives way only to a loss, and to a note that a
    /// text refers to.
    private void words(List<Note> notes, String number, Box box, Ink ink, Tint fill) {
        if (box.height() >= 2 * DrawingBuilder.PILL_HEIGHT && !number.isEmpty()) {
            // A phone's cell has the number in a second line.
            double half = box.height() / 2;
            words(
                    notes,
                    "",
                    new Box(box.x() - AIR + 2, box.y() + 2, box.width() + 2 * AIR - 3, half),
                    ink,
                    fill);
            drawing.labelRight(
                    box.right() - AIR,
                    box.bottom() - half / 2 - 1,
                    number,
                    TextStyle.MONO,
                    ink,
                    fill);
            return;
        }
        double room = box.width() - 2 * AIR;
        double numberWidth = drawing.width(number, TextStyle.MONO);
        double used = 0;
        for (Note note :
                notes.stream().sorted(Comparator.comparing(it -> !it.isNamed())).toList()) {
            boolean isNews = note.isNamed() || note.meaning().sign() == Sign.LOST;
            double left =
                    used > 0 ? 0 : room - (isNews || number.isEmpty() ? 0 : numberWidth + AIR);
            Optional<String> text =
                    note.forms().stream()
                            .filter(form -> drawing.width(form, TextStyle.SMALL_STRONG) <= left)
                            .findFirst();
            Sign sign = note.meaning().sign();
            if (text.isPresent()) {
                double x = box.x() + AIR;
                used =
                        drawing.label(
                                        x,
                                        box.centreY(),
                                        text.get(),
                                        TextStyle.SMALL_STRONG,
                                        ink,
                                        fill)
                                - box.x();
                drawing.add(note.element(text.get(), box));
            } else if (sign == Sign.LEADER || sign == Sign.FOLLOWER) {
                // The look of the cell says it.
                drawing.add(note.element("", box));
            } else {
                placer.add(note, List.of());
            }
        }
        if (!number.isEmpty() && used + numberWidth <= room) {
            drawing.labelRight(box.right() - AIR, box.centreY(), number, TextStyle.MONO, ink, fill);
        }
    }

    private void folded(GridRow row, NodeView node, Box cells) {
        long led = row.partitions().stream().filter(each -> each.leader() == node.id()).count();
        Tint ink = Tint.of(node.isUp() ? Ink.MUTED : Ink.DEAD_TEXT);
        Stream.of(say("leads %s", grouped(led)), grouped(led))
                .filter(text -> led > 0 && drawing.width(text, TextStyle.SMALL) <= cells.width())
                .findFirst()
                .ifPresent(text ->
                        drawing.labelCentred(
                                cells.centreX(),
                                cells.centreY(),
                                text,
                                TextStyle.SMALL,
                                ink,
                                Grid.ground(node)));
    }
}
