package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.geometry.LogScroll;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.rules.GroupRule;
import dev.vitrine.picture.signs.rules.RoleRule;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Draws the logs of thin rows: small cells or a bar, a line at one group's committed offset, and
/// short notes. All logs of a topic have the same scale. A column that is too narrow shows a dot
/// for each replica.
final class ThinLogs {
    private static final double RADIUS = 4;
    private static final double PADDING = 3;

    private static final double PITCH_MAX = 15;

    /// The share of a log's width that is reserved for notes. A log narrower than `WORDS_FROM`
    /// reserves nothing.
    private static final double WORDS_SHARE = 0.45;

    private static final double WORDS_MAX = 130;
    private static final double WORDS_FROM = 80;

    private final Grid grid;
    private final StageScene scene;
    private final RowWindows windows;
    private final Map<String, Long> longest = new HashMap<>();

    ThinLogs(Grid grid, RowWindows windows) {
        this.grid = grid;
        this.windows = windows;
        this.scene = grid.model().scene();
        longest.putAll(scene.chapterNeeds().logs().records());
        scene.partitions()
                .forEach(each ->
                        longest.merge(
                                each.id().topic(),
                                LogScroll.end(each) - LogScroll.start(each),
                                Math::max));
    }

    void draw(GridRow row, NodeView node, ReplicaWords signs) {
        PartitionView partition = row.partition();
        Box box = grid.frame().cells(row, node.id());
        ReplicaRole role = ReplicaRole.of(node, partition);
        Paint on = grid.ground(node);
        Colour hue = Colour.hue(scene.hue(partition.id()));
        Paint edge =
                switch (role) {
                    case LEADER -> Paint.of(hue);
                    case IN_SYNC -> Paint.mix(hue, grid.palette().paleShare(), on);
                    case OUT_OF_SYNC -> Paint.of(Colour.WARNING);
                    case GONE -> Paint.of(Colour.DEAD_BORDER);
                };
        Shape.Dash dash = role == ReplicaRole.OUT_OF_SYNC ? Shape.Dash.DASHED : Shape.Dash.SOLID;
        ReplicaView log = partition.log(node.id());
        if (grid.frame().hasDots()) {

            // A leader's dot is a square, so that the role does not depend on colour alone.
            grid.above()
                    .add(
                            new Shape.Plate(
                                    box,
                                    role == ReplicaRole.LEADER ? 2 : box.width() / 2,
                                    partition.isr().contains(node.id()) && node.isUp() ? edge : on,
                                    edge,
                                    1.5,
                                    dash));
            if (role == ReplicaRole.GONE) {
                grid.above()
                        .add(new Shape.Icon(Shape.Glyph.CROSS, box, Paint.of(Colour.DEAD_TEXT)));
            }
        } else {
            grid.above()
                    .add(
                            new Shape.Plate(
                                    box,
                                    RADIUS,
                                    on,
                                    role == ReplicaRole.IN_SYNC
                                            ? Paint.of(Colour.CARD_BORDER)
                                            : edge,
                                    role == ReplicaRole.LEADER ? 1.5 : 1,
                                    dash));
            if (log != null) {
                log(node, partition, log, box, signs);
            }
        }
        addNotes(row, node, box);
    }

    private void log(
            NodeView node, PartitionView partition, ReplicaView log, Box box, ReplicaWords signs) {
        Box inner = box.inset(PADDING);
        double room =
                inner.width()
                        - (box.width() < WORDS_FROM
                                ? 0
                                : Math.min(WORDS_MAX, box.width() * WORDS_SHARE));
        long most =
                Math.clamp(
                        longest.getOrDefault(partition.id().topic(), 0L), 1, Integer.MAX_VALUE / 2);
        // A bar's capacity is a power of two, so that bars visibly grow between two changes of
        // scale.
        boolean hasCells = Detail.of(room / most) != Detail.BAR;
        long columns = hasCells ? most : Long.highestOneBit(2 * most - 1);
        OffsetWindow window =
                new OffsetWindow(
                        inner.x(),
                        hasCells ? Math.min(PITCH_MAX, Math.floor(room / most)) : room / columns,
                        LogScroll.start(partition),
                        (int) columns);
        ReplicaRole role = ReplicaRole.of(node, partition);
        LogRow row =
                new LogRow(
                        log,
                        role,
                        node.isUp() && grid.model().scene().has(Feature.UNCOPIED_RECORDS)
                                ? partition.highWatermark()
                                : LogRow.NEVER,
                        LogRow.NEVER,
                        scene.hue(log.id()),
                        List.of(),
                        List.of(),
                        null);
        new LogDrawing(
                        row,
                        new LogTrack(
                                grid.above(),
                                grid.palette(),
                                inner,
                                window,
                                grid.ground(node),
                                signs))
                .draw(hasCells ? grid.logs().wanted() : RecordHighlight.NONE);
        if (role == ReplicaRole.LEADER && grid.model().scene().allows(Sign.COMMITTED)) {
            for (GroupView group : grid.model().marked(log.id())) {
                Stream.ofNullable(group.lag(log.id()))
                        .filter(lag -> lag.committed() > 0 && window.showsEdge(lag.committed()))
                        .mapToDouble(lag -> window.edge(lag.committed()))
                        .forEach(x ->
                                grid.above()
                                        .add(
                                                new Shape.Line(
                                                        x,
                                                        box.y() - 1,
                                                        x,
                                                        box.bottom() + 1,
                                                        2,
                                                        Paint.of(ClientColours.colour(group)))));
            }
        }
    }

    private void addNotes(GridRow row, NodeView node, Box box) {
        PartitionView partition = row.partition();
        Replication replication = new Replication(scene, partition);
        boolean leads = partition.leader() == node.id();
        Map<String, Note> notes = new LinkedHashMap<>();
        Stream.concat(
                        grid
                                .model()
                                .rules()
                                .ofReplica(partition, node.id(), null, List.of())
                                .stream(),
                        leads
                                ? Stream.concat(
                                        windows.namedSigns(partition).stream(),
                                        grid.frame().isCompact()
                                                ? lags(partition).filter(Note::isReferenced)
                                                : Stream.empty())
                                : Stream.empty())
                .filter(note -> !note.forms().getFirst().isEmpty())
                .forEach(note ->
                        notes.putIfAbsent(
                                note.meaning().sign() + " " + note.meaning().about(), note));
        List<Place> inLog =
                List.of(
                        Place.rightIn(
                                new Box(
                                        box.x() + PADDING,
                                        box.y(),
                                        box.width() - 3 * PADDING,
                                        box.height()),
                                grid.ground(node)));
        for (Note note : notes.values()) {
            Stream<Place> atMember =
                    grid.frame().groups().stream()
                            .filter(group ->
                                    note.meaning()
                                            .isAbout(new Subject.OfGroup(group.readers().name())))
                            .map(group ->
                                    Place.leftIn(
                                            row.cells(GridFrame.inner(group.frame())),
                                            Paint.of(Colour.CARD)));
            grid.placer().add(note.plain(), Stream.concat(inLog.stream(), atMember).toList());
        }
        // The log's style shows its role, so the element needs no text.
        new RoleRule(replication)
                .notableRole(node)
                .ifPresent(role -> {
                    grid.above().add(role.element("", box));
                    // A replica that is being added has its own note.
                    if (role.isReferenced() || !(leads || partition.adding().contains(node.id()))) {
                        grid.placer()
                                .add(
                                        Note.of(
                                                "word-" + role.id(),
                                                role.look(),
                                                role.meaning(),
                                                role.forms().getFirst()),
                                        inLog);
                    }
                });
        if (leads && !grid.frame().hasDots()) {
            String end = grouped(partition.logEnd());
            grid.placer()
                    .add(
                            Note.of(
                                    "end-" + partition.id() + "@" + node.id(),
                                    Look.QUIET,
                                    SignMeaning.ofWords(
                                            node.isUp() ? Colour.MUTED : Colour.DEAD_TEXT,
                                            replication.replica(node.id())),
                                    partition.logEnd() == 0 ? say("empty") : say("end %s", end)),
                            inLog);
        }
    }

    /// The notes with each group's lag in the partition. A narrow stage uses them, because it has
    /// no columns for groups.
    Stream<Note> lags(PartitionView partition) {
        return scene.shownGroups().shown(partition.id()).stream()
                .flatMap(group -> new GroupRule(scene, group).lagIn(partition).stream());
    }
}
