package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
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
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.PartState;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.LogLines;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.picture.signs.marks.EmptyDisk;
import dev.vitrine.picture.signs.marks.LinesAroundLog;
import dev.vitrine.picture.signs.marks.LogMarks;
import dev.vitrine.picture.signs.rules.ProgressRule;
import dev.vitrine.picture.signs.rules.RoleRule;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Draws a replica where its row meets its broker's column. The leader has the strongest colour in
/// a row.
final class ReplicaCells {
    private static final double SQUARE_HEIGHT = 24;
    private static final double RADIUS = 5;
    private static final double SPACING = 5;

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
        GridRow inset = row.insetBroker() == node.id() ? row.inset() : null;
        Box whole = row.isLarge() ? cells.union(row.labelLine(cells)) : cells;
        if (inset != null) {
            new Insets(grid).draw(row, inset, node);
        }
        if (isHeld(partition, node)) {
            grid.below()
                    .add(
                            PartState.STUCK.plate(
                                    row.hasLanes()
                                            ? row.box(frame.column(node.id()))
                                            : whole.inset(-3),
                                    RADIUS,
                                    false));
        }
        if (model.isSelected(new Replication(model.scene(), partition).replica(node.id()))) {
            Box ring = cells.inset(-2);
            placer.addLast(() ->
                    drawing.add(
                            new Shape.Plate(
                                    ring,
                                    RADIUS + 2,
                                    null,
                                    Paint.of(Colour.ACCENT),
                                    1.5,
                                    Shape.Dash.SOLID)));
        }
        ReplicaWords signs = new ReplicaWords();
        ReplicaRole role = ReplicaRole.of(node, partition);
        if (role == ReplicaRole.GONE && partition.leader() == node.id()) {
            signs.add(ReplicaWords.LEADS);
        }
        signs.add(
                switch (role) {
                    case LEADER -> ReplicaWords.LEADS;
                    case IN_SYNC -> ReplicaWords.FOLLOWS;
                    case OUT_OF_SYNC -> ReplicaWords.OUT_OF_SYNC;
                    case GONE -> ReplicaWords.OFFLINE;
                });
        if (partition.isOffline() && node.isUp()) {
            signs.add(ReplicaWords.NO_LEADER);
        }
        // The elements of records lie on top of the replica's.
        int below = drawing.elementCount();
        if (inset != null) {
            smallCells(row, node);
            records(inset, node, signs);
        } else if (row.isLarge()) {
            records(row, node, signs);
        } else {
            thin.draw(row, node, signs);
        }
        drawing.add(below, CardRows.element(node, partition, signs, whole));
    }

    /// Whether a fault stops only this follower's fetches, while its broker and the leader's are
    /// healthy.
    private boolean isHeld(PartitionView partition, NodeView node) {
        NodeView leader = model.scene().snapshot().node(partition.leader());
        return leader != null
                && node.id() != leader.id()
                && Stream.of(node, leader)
                        .noneMatch(each -> model.scene().stateOf(each).isTrouble())
                && new Replication(model.scene(), partition).isStopped(node.id());
    }

    /// Draws the role and the small cells of a replica whose marks are in the inset.
    private void smallCells(GridRow row, NodeView node) {
        Box cells = frame.cells(row, node.id());
        role(row, node)
                .ifPresent(note ->
                        placer.add(
                                note.referenced(true),
                                List.of(Place.leftIn(row.labelLine(cells), grid.ground(node)))));
        ReplicaView log = row.partition().log(node.id());
        if (log == null || log.logEndOffset() == log.logStartOffset()) {
            noRecords(node, cells);
        } else {
            OffsetWindow window = windows.of(row, cells, node.id());
            new LogDrawing(
                            grid.logs().briefRow(node, row.partition(), log, window),
                            new LogTrack(
                                    drawing,
                                    grid.palette(),
                                    cells,
                                    window,
                                    grid.ground(node),
                                    new ReplicaWords()))
                    .draw(RecordHighlight.NONE);
        }
    }

    private Optional<Note> role(GridRow row, NodeView node) {
        return new RoleRule(new Replication(model.scene(), row.partition()))
                .notableRole(node)
                .or(() -> roleLabelOfFirstRow(row, node))
                .filter(_ -> !model.joinsBrokers() && !row.isInset());
    }

    private void records(GridRow row, NodeView node, ReplicaWords signs) {
        Box words = row.labelLine(frame.cells(row, node.id()));
        LogLines lines = row.parts().lines();
        PartitionView partition = row.partition();
        Box cells = frame.cells(row, node.id());
        Replication replication = new Replication(model.scene(), partition);
        Optional<Note> role = role(row, node);
        List<Place> ofRole = List.of(Place.leftIn(words, grid.ground(node)));
        ReplicaView log = partition.log(node.id());
        if (log == null) {
            withoutLog(replication, node, cells);
            Stream.concat(
                            role.stream(),
                            model.rules().ofReplica(partition, node.id(), null, List.of()).stream())
                    .forEach(note -> placer.add(note, ofRole));
            return;
        }
        OffsetWindow window = windows.of(row, cells, node.id());
        CellOptions options = windows.options(row, cells, window, node.id());
        LogDrawing drawn = log(row, node, log, words, lines, signs);
        boolean leads = partition.leader() == node.id();
        boolean thinksItLeads = replication.thinksItLeads(node.id());
        boolean isApart = window.from() != windows.of(row, cells).from() || thinksItLeads;
        if (isApart && !leads && lines.offsets() > 0 && model.scene().shows(Sign.OFFSETS)) {
            new LogLabels(drawn.row(), drawn.track())
                    .offsets(drawn.track().box().bottom() + LogLines.TO_OFFSETS);
        }
        if (options.content() != CellOptions.Content.NONE) {
            ends(partition, log, cells, window);
        }
        boolean seemsEmpty = drawn.row().cells(window).isEmpty();
        if (seemsEmpty) {
            noRecords(node, cells);
        }
        // Without lines below the cells, the marks need the line of the role.
        role.filter(_ -> lines.count() > 0)
                .ifPresent(note ->
                        placer.add(
                                note.referenced(note.isReferenced() || leads || thinksItLeads),
                                ofRole));
        LinesAroundLog around =
                new LogMarks(model.scene(), model.contents(), placer, drawnElsewhere())
                        .add(partition, drawn, List.of(words), lines, model.marked(partition.id()));
        if (leads) {
            otherGroups(row, drawn, around);
        }
        role.filter(_ -> lines.count() == 0).ifPresent(note -> placer.add(note, ofRole));
        if (seemsEmpty || window.from() > log.logStartOffset()) {
            addDeadReplicaLagNote(
                    partition,
                    log,
                    node,
                    seemsEmpty ? List.of(middleOf(cells)) : around.all(false),
                    cells.x(),
                    seemsEmpty);
        }
        if (leads && frame.isCompact()) {
            thin.lags(partition).filter(Note::isReferenced).forEach(around::add);
        }
        if ((leads || isApart) && lines.offsets() == 0 && options.tab() == 0) {
            lastOffset(drawn, words, replication.replica(node.id()));
        }
    }

    /// The role label for a replica in the first row. It explains the unlabelled replicas while
    /// there is no legend.
    private Optional<Note> roleLabelOfFirstRow(GridRow row, NodeView node) {
        RoleRule rule = new RoleRule(new Replication(model.scene(), row.partition()));
        boolean isFirst = row.top() == frame.rows().getFirst().top();
        return isFirst && node.isUp() && !model.scene().details().ofStage() && rule.hasLabel(node)
                ? Optional.of(rule.role(node))
                : Optional.empty();
    }

    private void withoutLog(Replication replication, NodeView node, Box cells) {
        if (node.faults().wiped()) {
            EmptyDisk.draw(drawing, replication, node.id(), cells);
        } else {
            noRecords(node, cells);
        }
    }

    /// Draws the cells, and on the leader the boxes of the segments.
    private LogDrawing log(
            GridRow row,
            NodeView node,
            ReplicaView log,
            Box words,
            LogLines lines,
            ReplicaWords signs) {
        Box cells = frame.cells(row, node.id());
        OffsetWindow window = windows.of(row, cells, node.id());
        boolean hasTexts = window.detail() == Detail.NAMED;
        double height = hasTexts ? cells.height() : Math.min(SQUARE_HEIGHT, cells.height());
        Box box = new Box(cells.x(), cells.bottom() - height, cells.width(), height);
        boolean hasSegments =
                hasTexts
                        && windows.hasSegments()
                        && row.partition().leader() == node.id()
                        && !log.segments().isEmpty();
        Box segments =
                hasSegments
                        ? new Box(
                                cells.x(),
                                words.y() - 1,
                                cells.width(),
                                cells.bottom() + lines.offsets() + 3 - words.y())
                        : null;
        LogTrack track =
                new LogTrack(
                        drawing,
                        grid.palette(),
                        box,
                        hasSegments ? window.brokenAt(log.segments()) : window,
                        grid.ground(node),
                        signs);
        return grid.logs()
                .drawBriefly(
                        node,
                        row.partition(),
                        log,
                        track,
                        lines,
                        segments,
                        windows.options(row, cells, window, node.id()));
    }

    /// Draws arrowheads and scroll buttons at each end of a log that has more records than are in
    /// view.
    private void ends(PartitionView partition, ReplicaView log, Box cells, OffsetWindow window) {
        long start = log.logStartOffset();
        if (log.logEndOffset() > start
                && window.detail() == Detail.NAMED
                && window.from() > start
                && model.scene().details().ofLeader(log.id())) {
            moreRecords(cells.x() - 2, cells.centreY(), -1);
            scrollButton(log, cells, Math.max(start, window.from() - window.columns() + 1), true);
        }
        if (window.to() < log.logEndOffset()) {
            boolean isLastPage = window.to() + window.columns() > partition.logEnd();
            moreRecords(cells.right() + 2, cells.centreY(), 1);
            scrollButton(
                    log, cells, isLastPage ? GridButton.ScrollLog.NEWEST : window.to() - 1, false);
        }
    }

    /// Adds the referenced notes of groups that have no marks in the log. They stand in the group's
    /// column, or at the log if the group has no column.
    private void otherGroups(GridRow row, LogDrawing drawn, LinesAroundLog around) {
        TopicPartition id = row.partition().id();
        if (!model.scene().has(Feature.NOTES_OF_OTHER_GROUPS)) {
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
                        around.add(note);
                    } else {
                        placer.add(note.plain(), places);
                    }
                }
            }
        }
    }

    /// The signs that other parts of the grid draw, so that the log's marks skip them. In a lesson
    /// the marks still label the barrier on a copy wire.
    private Set<Sign> drawnElsewhere() {
        if (frame.isCompact()) {
            return Set.of();
        }
        return model.scene().has(Feature.BARRIER_WORDS)
                ? Set.of(Sign.NOBODY_READS)
                : Set.of(Sign.NOBODY_READS, Sign.BARRIER);
    }

    /// Labels the last visible offset. Otherwise logs of different lengths would look alike in a
    /// row without offsets.
    private void lastOffset(LogDrawing drawn, Box line, Subject replica) {
        OffsetWindow window = drawn.track().window();
        long last = Math.min(window.to(), drawn.row().log().logEndOffset()) - 1;
        if (last >= window.from()
                && model.scene().shows(Sign.OFFSETS)
                && (window.from() > 0 || model.scene().has(Feature.FIRST_OFFSETS))) {
            placer.add(
                    Note.of(
                            drawn.row().id("last-offset"),
                            Note.Look.QUIET,
                            SignMeaning.of(Sign.OFFSETS, Colour.MUTED, replica),
                            say("offset %s", grouped(last)),
                            grouped(last)),
                    List.of(
                            Place.around(
                                    drawn.track().cell(last).centreX(), line, drawn.track().on())));
        }
    }

    /// Adds a note on how many records a dead broker's replica has and lacks. Otherwise it would
    /// seem to have only the records in view.
    private void addDeadReplicaLagNote(
            PartitionView partition,
            ReplicaView log,
            NodeView node,
            List<Box> lines,
            double x,
            boolean seemsEmpty) {
        long behind = partition.logEnd() - log.logEndOffset();
        // A running follower already has a note on its lag.
        if (behind > 0 && !node.isUp() && !model.scene().snapshot().isWatched()) {
            Paint on = grid.ground(node);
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
                            SignMeaning.ofWords(Colour.DEAD_TEXT, replica),
                            whole,
                            seemsEmpty ? say("%s behind", grouped(behind)) : whole),
                    lines.stream().map(line -> new Place(line, x, on)).toList());
        }
    }

    private static Box middleOf(Box cells) {
        double height = DrawingBuilder.PILL_HEIGHT;
        return new Box(
                cells.x() + SPACING,
                cells.centreY() - height / 2,
                cells.width() - 2 * SPACING,
                height);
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
                        Paint.of(Colour.MUTED),
                        Shape.Dash.SOLID));
    }

    private void scrollButton(ReplicaView log, Box cells, long first, boolean isBack) {
        if (model.scene().has(Feature.CONTROLS)) {
            String words = say(isBack ? "Show older records" : "Show newer records");
            Box box =
                    new Box(
                            isBack ? cells.x() - 2 * SPACING : cells.right() - SPACING,
                            cells.y(),
                            3 * SPACING,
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

    /// Draws a dotted outline for a replica without visible records, because a blank area means
    /// that there is no replica.
    private void noRecords(NodeView node, Box cells) {
        Paint edge = Paint.of(node.isUp() ? Colour.FAINT : Colour.DEAD_BORDER);
        drawing.add(new Shape.Plate(cells, RADIUS, null, edge, 1, Shape.Dash.DOTTED));
    }

    private void folded(GridRow row, NodeView node, Box cells) {
        long led = row.partitions().stream().filter(each -> each.leader() == node.id()).count();
        Paint colour = Paint.of(node.isUp() ? Colour.MUTED : Colour.DEAD_TEXT);
        Stream.of(say("leads %s", grouped(led)), grouped(led))
                .filter(text -> led > 0 && drawing.width(text, TextStyle.SMALL) <= cells.width())
                .findFirst()
                .ifPresent(text ->
                        drawing.labelCentred(
                                cells.centreX(),
                                cells.centreY(),
                                text,
                                TextStyle.SMALL,
                                colour,
                                grid.ground(node)));
    }
}
