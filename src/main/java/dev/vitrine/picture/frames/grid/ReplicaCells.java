package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.cards.CardRows;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.CellOptions;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogLabels;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.Signs;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.picture.signs.LogLines;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.picture.signs.marks.EmptyDisk;
import dev.vitrine.picture.signs.marks.LogMarks;
import dev.vitrine.picture.signs.marks.LogSlot;
import dev.vitrine.picture.signs.rules.ProgressRule;
import dev.vitrine.picture.signs.rules.RoleRule;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Draws a replica where its row meets its broker's column. The leader is the strong one of a row.
final class ReplicaCells {
    private static final double SQUARE_HEIGHT = 24;
    private static final double RADIUS = 5;
    private static final double AIR = 5;

    private final Grid grid;
    private final GridModel model;
    private final GridFrame frame;
    private final DrawingBuilder drawing;
    private final Placer placer;
    private final RowWindows windows;
    private final ThinLogs thin;

    ReplicaCells(Grid grid, RowWindows windows) {
        this.grid = grid;
        this.model = grid.model();
        this.frame = grid.frame();
        this.drawing = grid.above();
        this.placer = grid.placer();
        this.windows = windows;
        this.thin = new ThinLogs(grid, windows);
    }

    void draw(GridRow row, NodeView node) {
        Box cells = frame.cells(row, node.id());
        PartitionView partition = row.partition();
        if (row.isFolded() && !model.joinsBrokers() && !frame.isCompact()) {
            folded(row, node, cells);
        }
        if (row.isFolded() || !model.shows(node.id(), partition)) {
            return;
        }
        boolean isInBand = row.isSpread() && row.spreadBroker() != node.id();
        Box column = GridFrame.inner(frame.column(node.id()));
        Box whole =
                row.isSpread()
                        ? row.band(column).union(row.belowBand(column))
                        : row.isLarge() ? cells.union(row.words(cells)) : cells;
        if (row.isSpread() && !isInBand) {
            panel(row, node);
        }
        if (model.isSelected(new Replication(model.scene(), partition).replica(node.id()))) {
            Box ring = cells.inset(-2);
            placer.addLast(() ->
                    drawing.add(
                            new Shape.Plate(
                                    ring,
                                    RADIUS + 2,
                                    null,
                                    Tint.of(Ink.ACCENT),
                                    1.5,
                                    Shape.Dash.SOLID)));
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
        if (isInBand) {
            records(row, node, row.belowBand(cells), LogLines.NONE, signs);
        } else if (row.isLarge()) {
            records(row, node, row.words(cells), row.parts().lines(), signs);
        } else {
            thin.draw(row, node, signs);
        }
        drawing.add(below, CardRows.element(node, partition, signs, whole));
    }

    /// The background of a leader's log that lies across all columns. Its tab stands in the
    /// leader's column, with small cells like the followers'.
    private void panel(GridRow row, NodeView node) {
        Box all = frame.allBrokers();
        Box panel =
                new Box(
                        all.x() + 2,
                        row.laneIn(),
                        all.width() - 4,
                        row.laneOut() - row.laneIn() + 1);
        Box band = row.band(GridFrame.inner(frame.column(node.id())));
        Box tab =
                new Box(
                        band.x() - 3,
                        band.y() - 3,
                        band.width() + 6,
                        panel.y() - band.y() + 3 + RADIUS);
        Tint on = Grid.ground(node);
        Tint edge =
                Tint.of(
                        node.isUp()
                                ? Ink.hue(model.scene().hue(row.partition().id()))
                                : Ink.DEAD_BORDER);
        drawing.add(new Shape.Plate(panel, RADIUS, on, edge, 1, Shape.Dash.SOLID));
        drawing.add(
                new Shape.Path(
                        List.of(tab.x(), tab.x(), tab.right(), tab.right()),
                        List.of(panel.y(), tab.y(), tab.y(), panel.y()),
                        1,
                        edge,
                        Shape.Dash.SOLID));
        ReplicaView log = row.partition().log(node.id());
        if (log != null) {
            OffsetWindow window = windows.of(row, band);
            new LogDrawing(
                            grid.logs().briefRow(node, row.partition(), log, window),
                            new LogTrack(drawing, grid.palette(), band, window, on, new Signs()))
                    .draw(RecordHighlight.NONE);
        }
        drawing.add(
                new DrawnElement(
                        "log-" + row.partition().id(),
                        DrawnElement.Role.PARTITION,
                        row.partition().id().toString(),
                        "",
                        "",
                        panel,
                        new Replication(model.scene(), row.partition()).subject()));
    }

    /// The lines for marks on a replica, the best first. On a narrow stage, a log that lies across
    /// all columns names its broker, and has these marks in that broker's column.
    private List<Box> title(GridRow row, NodeView node, Box words) {
        if (!frame.isCompact()
                || !row.isSpread()
                || row.spreadBroker() != node.id()
                || model.joinsBrokers()) {
            return List.of(words);
        }
        Subject replica = new Replication(model.scene(), row.partition()).replica(node.id());
        placer.add(
                Note.of(
                        "home-" + row.partition().id(),
                        Note.Look.QUIET,
                        SignMeaning.of(Sign.NOTE, Ink.MUTED, replica),
                        say("on broker %s", node.id())),
                List.of(Place.leftIn(words, Grid.ground(node))));
        return List.of(row.words(GridFrame.inner(frame.column(node.id()))), words);
    }

    private void records(GridRow row, NodeView node, Box words, LogLines lines, Signs signs) {
        PartitionView partition = row.partition();
        Box cells = frame.cells(row, node.id());
        Tint on = Grid.ground(node);
        Replication replication = new Replication(model.scene(), partition);
        Optional<Note> role =
                new RoleRule(replication).news(node).filter(_ -> !model.joinsBrokers());
        List<Place> ofRole =
                Stream.of(
                                row.isSpread()
                                        ? row.belowBand(GridFrame.inner(frame.column(node.id())))
                                        : words,
                                words)
                        .map(line -> Place.leftIn(line, on))
                        .toList();
        ReplicaView log = partition.log(node.id());
        if (log == null) {
            if (node.faults().wiped()) {
                EmptyDisk.draw(drawing, replication, node.id(), cells);
            } else {
                noRecords(node, cells);
            }
            Stream.concat(
                            role.stream(),
                            model.rules().ofReplica(partition, node.id(), null, List.of()).stream())
                    .forEach(note -> placer.add(note, ofRole));
            return;
        }
        OffsetWindow window = windows.of(row, cells, node.id());
        boolean isNamed = window.detail() == Detail.NAMED;
        double height = isNamed ? cells.height() : Math.min(SQUARE_HEIGHT, cells.height());
        Box box = new Box(cells.x(), cells.bottom() - height, cells.width(), height);
        Box segments =
                isNamed
                                && windows.hasSegments()
                                && partition.leader() == node.id()
                                && !log.segments().isEmpty()
                        ? new Box(
                                cells.x(),
                                words.y() - 1,
                                cells.width(),
                                cells.bottom() + lines.offsets() + 3 - words.y())
                        : null;
        CellOptions options = windows.options(row, cells, window);
        LogDrawing drawn =
                grid.logs()
                        .drawBriefly(
                                node,
                                partition,
                                log,
                                new LogTrack(
                                        drawing,
                                        grid.palette(),
                                        box,
                                        segments == null ? window : window.brokenAt(log.segments()),
                                        on,
                                        signs),
                                lines,
                                segments,
                                options);
        boolean isApart =
                window.from() != windows.of(row, cells).from()
                        || replication.thinksItLeads(node.id());
        if (isApart
                && partition.leader() != node.id()
                && lines.offsets() > 0
                && model.explains(Term.OFFSET)) {
            new LogLabels(drawn.row(), drawn.track()).offsets(box.bottom() + LogLines.TO_OFFSETS);
        }
        boolean seemsEmpty = drawn.row().cells(window).isEmpty();
        if (log.logEndOffset() > log.logStartOffset()
                && isNamed
                && window.from() > log.logStartOffset()) {
            moreRecords(cells.x() - 2, cells.centreY(), -1);
            scrollButton(
                    log,
                    cells,
                    Math.max(log.logStartOffset(), window.from() - window.columns() + 1),
                    true);
        }
        if (window.to() < log.logEndOffset()) {
            moreRecords(cells.right() + 2, cells.centreY(), 1);
            scrollButton(
                    log,
                    cells,
                    window.to() + window.columns() > partition.logEnd()
                            ? GridButton.ScrollLog.NEWEST
                            : window.to() - 1,
                    false);
        }
        if (seemsEmpty) {
            noRecords(node, cells);
        }
        // Without lines below the cells, the marks need the line of the role.
        role.filter(_ -> lines.count() > 0)
                .ifPresent(note ->
                        placer.add(
                                note.named(
                                        note.isNamed()
                                                || partition.leader() == node.id()
                                                || replication.thinksItLeads(node.id())),
                                ofRole));
        List<Box> title = title(row, node, words);
        LogSlot slot =
                new LogMarks(model.scene(), model.contents(), placer, drawnElsewhere())
                        .add(partition, drawn, title, lines, model.marked(partition.id()));
        if (partition.leader() == node.id()) {
            otherGroups(row, drawn, slot);
        }
        role.filter(_ -> lines.count() == 0).ifPresent(note -> placer.add(note, ofRole));

        // A running follower has a note for that.
        if (!node.isUp()
                && !model.scene().snapshot().isWatched()
                && (seemsEmpty || window.from() > log.logStartOffset())) {
            fallenBehind(
                    partition,
                    log,
                    seemsEmpty ? List.of(middleOf(cells)) : slot.all(false),
                    seemsEmpty,
                    on);
        }
        if (partition.leader() == node.id() && frame.isCompact()) {
            thin.lags(partition).filter(Note::isNamed).forEach(slot::add);
        }
        if ((partition.leader() == node.id() || isApart)
                && lines.offsets() == 0
                && options.tab() == 0) {
            lastOffset(drawn, words, replication.replica(node.id()));
        }
    }

    /// What a text says of a group without marks in the log stands in the group's column.
    private void otherGroups(GridRow row, LogDrawing drawn, LogSlot slot) {
        TopicPartition id = row.partition().id();
        if (model.scene().options().references().isEmpty()) {
            return;
        }
        List<Cell> cells =
                drawn.row().cells(drawn.track().window()).stream()
                        .filter(cell -> cell.ghost() == null)
                        .toList();
        for (Snapshot.GroupView group : model.scene().shownGroups().shown(id)) {
            if (!model.marked(id).contains(group)) {
                List<Place> places =
                        frame.groups().stream()
                                .filter(each -> each.readers().name().equals(group.name()))
                                .flatMap(each -> GroupColumns.linesOf(each, row).stream())
                                .toList();
                for (Note note :
                        ProgressRule.of(model.scene(), model.contents(), group, drawn.row(), cells)
                                .named()) {
                    if (places.isEmpty()) {
                        slot.add(note);
                    } else {
                        placer.add(note.plain(), places);
                    }
                }
            }
        }
    }

    /// A lesson also has words for the bar on the wire of a copy.
    private Set<Sign> drawnElsewhere() {
        if (frame.isCompact()) {
            return Set.of();
        }
        return model.scene().options().isLesson()
                ? Set.of(Sign.NOBODY_READS)
                : Set.of(Sign.NOBODY_READS, Sign.BARRIER);
    }

    /// Without it, logs of different lengths would look alike in a row that has no offsets.
    private void lastOffset(LogDrawing drawn, Box line, Subject replica) {
        OffsetWindow window = drawn.track().window();
        long last = Math.min(window.to(), drawn.row().log().logEndOffset()) - 1;
        if (last >= window.from()
                && model.explains(Term.OFFSET)
                && (window.from() > 0 || model.scene().names(Sign.OFFSETS))) {
            placer.add(
                    Note.of(
                            drawn.row().id("last-offset"),
                            Note.Look.QUIET,
                            SignMeaning.of(Sign.OFFSETS, Ink.MUTED, replica),
                            say("offset %s", grouped(last)),
                            grouped(last)),
                    List.of(
                            Place.around(
                                    drawn.track().cell(last).centreX(), line, drawn.track().on())));
        }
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

    private static Box middleOf(Box cells) {
        double height = DrawingBuilder.PILL_HEIGHT;
        return new Box(
                cells.x() + AIR, cells.centreY() - height / 2, cells.width() - 2 * AIR, height);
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

    private void scrollButton(ReplicaView log, Box cells, long first, boolean isBack) {
        if (model.scene().isExplored()) {
            String words = say(isBack ? "Show older records" : "Show newer records");
            Box box =
                    new Box(
                            isBack ? cells.x() - 2 * AIR : cells.right() - AIR,
                            cells.y(),
                            3 * AIR,
                            cells.height());
            drawing.add(
                    new DrawnElement(
                                    (isBack ? "older-" : "newer-") + log.id() + "@" + log.node(),
                                    DrawnElement.Role.READING,
                                    words,
                                    "",
                                    words,
                                    box)
                            .with(new GridButton.ScrollLog(log.id(), first, isBack)));
        }
    }

    /// An empty place means no replica, so a replica without visible records has an outline.
    private void noRecords(NodeView node, Box cells) {
        Tint edge = Tint.of(node.isUp() ? Ink.FAINT : Ink.DEAD_BORDER);
        drawing.add(new Shape.Plate(cells, RADIUS, null, edge, 1, Shape.Dash.DOTTED));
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
