package dev.vitrine.picture;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.CardFit;
import dev.vitrine.picture.frames.CardStage;
import dev.vitrine.picture.frames.FlowStage;
import dev.vitrine.picture.frames.GridStage;
import dev.vitrine.picture.frames.Pins;
import dev.vitrine.picture.frames.StageDrawing;
import dev.vitrine.picture.frames.charts.GroupsSideBySide;
import dev.vitrine.picture.frames.charts.StreamsPicture;
import dev.vitrine.picture.frames.clients.ClientColumns;
import dev.vitrine.picture.frames.clients.ClientSummary;
import dev.vitrine.picture.frames.description.DescriptionLayout;
import dev.vitrine.picture.frames.description.StageDescription;
import dev.vitrine.picture.frames.geometry.ExploredLevels;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.grid.GridButton;
import dev.vitrine.picture.frames.grid.GridFrame;
import dev.vitrine.picture.frames.grid.GridModel;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.motion.StageMotion;
import dev.vitrine.picture.motion.records.RecordDots;
import dev.vitrine.picture.motion.timing.RecordFlow.Transfer;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.playback.PhaseList;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.ReferencedRows;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.scene.StreamsProgram;
import dev.vitrine.picture.scene.ViewState;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawingSource.Gesture;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.WheelSteps;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Draws the stage: as the grid, or as the brokers' cards for one partition or one broker. It takes
/// the closest [ZoomLevel] at which everything fits, or the one that the user chose.
public final class StageLayout implements DrawingSource {

    /// The number of values of [GridFrame#detail].
    private static final int GRID_DETAILS = 4;

    /// The height of a plain card of a client.
    private static final double BAND_MIN = 60;

    /// The minimum stage width at which a row of free play has its producer and its consumer beside
    /// it.
    private static final double WHOLE_ROWS_FROM = 620;

    private final StageMotion motion = new StageMotion();
    private final LastDrawing last = new LastDrawing();
    private StageOptions options = StageOptions.EXPLORE;
    private @Nullable StepNeeds needs;
    private ReceivedRecords received = ReceivedRecords.NONE;
    private RecordContents contents = RecordContents.NONE;
    private RecordContents ownContents = RecordContents.NONE;
    private long drawnContents;
    private boolean isWaiting;

    /// Whether the newest drawing reused the layout of another state.
    private boolean isBehind;

    /// Whether nothing moves in the newest drawing.
    private boolean isAtRest;

    private boolean isCompact;
    private boolean isNarrow;
    private boolean isFrozen;
    private boolean showsAllDetails;

    /// The subject under the pointer or with the keyboard focus; null for none.
    private @Nullable Subject pointedAt;

    /// Has the phase and the records that travel.
    private Frame frame = Frame.EMPTY;

    /// The transfers of the frame that this stage has a route for.
    private List<Transfer> transfers = List.of();

    private boolean showsCommits;
    private @Nullable ZoomLevel chosen;

    private @Nullable Predicate<DrawnElement> onPress;
    private ZoomLevel shown = ZoomLevel.LANES;
    private Drawing drawn = Drawing.EMPTY;

    /// The newest complete drawing; null for an empty stage.
    private @Nullable StageDrawing staticDrawing;

    /// The pulse's time of the newest drawing.
    private long frameMs;

    /// When the controls of the student's turn stop pulsing; empty until they are drawn.
    private OptionalLong pulsingEndMs = OptionalLong.empty();

    private final WheelSteps zoomSteps = new WheelSteps(WheelSteps.NOTCH_PIXELS);
    private final StageScroll scroll = new StageScroll(last::forget);

    /// The partition whose row the user has opened; null for none.
    private @Nullable TopicPartition opened;

    /// The selection of the newest layout. The grid scrolls to a new one.
    private @Nullable Subject laidOutSelection;

    /// See [ViewState#keptHues]. Only the stage of a lesson fills this map.
    private Map<String, List<Integer>> hues = new LinkedHashMap<>();

    @Override
    public String id() {
        return "stage";
    }

    /// The level of the newest drawing.
    public ZoomLevel level() {
        return shown;
    }

    /// The level that the user chose; null for automatic.
    public @Nullable ZoomLevel chosen() {
        return chosen;
    }

    /// Sets the zoom level.
    ///
    /// @param level null for the closest level at which everything fits
    public void choose(@Nullable ZoomLevel level) {
        chosen = level;
    }

    /// Lets the user explore this stage; see [ExploredLevels].
    ///
    /// @param onPress gets each element that is pressed, and says whether it has handled it
    public void setOnPress(Predicate<DrawnElement> onPress) {
        this.onPress = onPress;
        last.forget();
    }

    /// Shows the picture of one partition.
    ///
    /// @param id null for the grid
    public void open(@Nullable TopicPartition id) {
        opened = id;
        last.forget();
        choose(null);
    }

    private boolean isExplored() {
        return onPress != null && !options.isLesson();
    }

    @Override
    public boolean pressed(DrawnElement element) {
        if (element.value() instanceof GridButton button) {
            switch (button) {
                case GridButton.ScrollLog log -> scroll.press(log);
                case GridButton.Close() -> open(null);
                case GridButton.Scroll(int rows) -> scroll.byRows(rows);
            }
            return true;
        }
        return onPress != null && onPress.test(element);
    }

    @Override
    public boolean isButton(DrawnElement element) {
        return element.action() != null
                || element.value() instanceof StageButton
                || element.value() instanceof GridButton
                || (isExplored() && element.subject() != null);
    }

    public StageOptions options() {
        return options;
    }

    /// @param contents the records in the logs
    public void setContents(RecordContents contents) {
        this.ownContents = contents;
        this.contents = contents;
        last.forget();
    }

    /// The caller must redraw the stage.
    public void setOptions(StageOptions options) {
        this.options = options;
        pulsingEndMs = OptionalLong.empty();
        last.forget();
    }

    /// The caller must redraw the stage.
    ///
    /// @param needs of the lesson's step; null to show everything
    public void setNeeds(@Nullable StepNeeds needs) {
        this.needs = needs;
        last.forget();
    }

    /// Takes the phase and the travelling records of a frame. Its state comes with the input of
    /// [#draw].
    ///
    /// @return whether the caller must redraw the stage
    public boolean show(Frame next) {
        Frame before = frame;
        List<Transfer> waysBefore = transfers;
        frame = next;
        transfers =
                next.transfers().stream()
                        .filter(each -> showsCommits || !each.kind().isOfGroup())
                        .toList();
        motion.setSlowdown(ShownPhase.slowdown(next.phase()));
        if (!ShownPhase.areLaidOutAlike(next.phase(), before.phase())) {
            last.forget();
        }
        return !Objects.equals(next.phase(), before.phase()) || !transfers.equals(waysBefore);
    }

    /// Copies the options, needs and display flags of the stage beside this one.
    public void followOptions(StageLayout other) {
        if (!options.equals(other.options) || !Objects.equals(needs, other.needs)) {
            setOptions(other.options);
            setNeeds(other.needs);
        }
        if (showsAllDetails != other.showsAllDetails) {
            showDetails(other.showsAllDetails);
        }
        setFrozen(other.isFrozen);
        setNarrow(other.isNarrow);
    }

    /// Lets partitions keep the colours that they have on the stage of a lesson.
    public void keepHuesOf(StageLayout lesson) {
        hues = lesson.hues;
    }

    private void noteHues(StageScene scene) {
        hues.keySet()
                .retainAll(
                        scene.snapshot().topics().stream()
                                .map(Snapshot.TopicView::topicId)
                                .toList());
        scene.topics()
                .forEach(topic ->
                        hues.put(
                                topic.topicId(),
                                topic.partitions().stream()
                                        .map(each -> scene.hue(each.id()))
                                        .toList()));
    }

    /// @param isFrozen whether the pulse's time stands still. An animation would never end then, so
    ///   a new layout is shown at once
    public void setFrozen(boolean isFrozen) {
        this.isFrozen = isFrozen;
        motion.setOff(isFrozen);
    }

    /// @param received the records that the consumers of a lesson received
    public void setReceived(ReceivedRecords received) {
        this.received = received;
    }

    /// The caller must redraw the stage.
    ///
    /// @param isNarrow whether producers are above the brokers, and consumers below
    public void setNarrow(boolean isNarrow) {
        if (this.isNarrow != isNarrow) {
            this.isNarrow = isNarrow;
            last.forget();
        }
    }

    public boolean isNarrow() {
        return isNarrow;
    }

    /// The caller must redraw the stage.
    ///
    /// @param all whether every subject shows its details, also at rest
    public void showDetails(boolean all) {
        showsAllDetails = all;
        last.forget();
    }

    /// Tracks the subject under the pointer, because brokers and clients show more buttons on
    /// hover.
    @Override
    public boolean hovered(@Nullable DrawnElement element) {
        Subject now = element == null || !isExplored() ? null : ownerOf(element);
        if (Objects.equals(now, pointedAt)) {
            return false;
        }
        pointedAt = now;
        last.forget();
        return true;
    }

    private static @Nullable Subject ownerOf(DrawnElement element) {
        DrawingAction action = element.action();
        if (action != null) {
            return new Subject.OfNode(action.node());
        }
        return element.value() instanceof StageButton.Offer offer
                ? offer.subject()
                : element.subject();
    }

    /// The colour in which a sentence names a subject of the newest drawing.
    public Colour colourOf(Subject thing) {
        return staticDrawing == null ? Colour.TEXT : staticDrawing.scene().colourOf(thing);
    }

    /// Keeps the cells of a lesson small, for a picture that shows only a part of the stage.
    public void keepCompact() {
        isCompact = true;
        last.forget();
    }

    /// Zooms in, or out for a negative step.
    public void zoom(int step) {
        choose((chosen == null ? shown : chosen).next(step));
    }

    /// False at the last level in that direction.
    public boolean canZoom(int step) {
        return chosen == null || chosen.next(step) != chosen;
    }

    @Override
    public boolean moved(Gesture gesture) {
        if (gesture.kind() != Gesture.Kind.ZOOM) {
            return scroll.move(
                    gesture,
                    drawn,
                    staticDrawing != null
                            && staticDrawing.arrangement() instanceof GridStage grid
                            && grid.frame().scrolls());
        }
        int steps = zoomSteps.add(gesture.dy());
        if (steps != 0) {
            zoom(steps);
        }
        return true;
    }

    @Override
    public String describe(Snapshot snapshot) {
        ClusterCounts counts = ClusterCounts.of(snapshot);
        if (counts.brokers() == 0) {
            return say("The stage: no brokers yet");
        }
        String brokers =
                say(
                        "The stage: %s {broker|brokers}, %s down",
                        NumberFormats.grouped(counts.brokers()), counts.brokersDown());
        return options.isLesson()
                ? brokers
                : say(
                        "%s, %s {partition|partitions} under-replicated",
                        brokers, NumberFormats.grouped(counts.underReplicated()));
    }

    /// Describes a fresh copy of the stage, without the user's zoom and scroll position.
    @Override
    public String description(DrawingInput input) {
        StageLayout whole = new StageLayout();
        whole.options = options;
        whole.needs = needs;
        whole.received = received;
        whole.opened = opened;
        whole.showsAllDetails = true;
        whole.onPress = _ -> false;
        whole.contents = input.snapshot().isWatched() ? RecordContents.NONE : ownContents;
        return StageDescription.of(
                describe(input.snapshot()),
                input,
                whole.scene(input.snapshot(), input.nowMs(), true, null),
                whole.contents,
                ample -> whole.drawn(ample, DescriptionLayout.LETTERS));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        frameMs = input.frameMs();
        // The stage fetches no records of a watched cluster.
        contents = input.snapshot().isWatched() ? RecordContents.NONE : ownContents;
        if (pulsingEndMs.isEmpty() && !input.isStill()) {
            pulsingEndMs = OptionalLong.of(Pulsing.endMs(frameMs));
            last.forget();
        }
        Snapshot undelayed =
                input.snapshot() == frame.snapshot() ? frame.moment().snapshot() : input.snapshot();
        if (StreamsProgram.wanted(options, undelayed).isPresent()) {
            // No records travel there, so logs and counts change together.
            return drawNow(input.with(undelayed), measure);
        }
        if (shown == ZoomLevel.RECORDS || needs != null) {
            RecordDots.requestContents(contents, undelayed, transfers);
        }
        return drawNow(input, measure);
    }

    private Drawing drawNow(DrawingInput input, TextMeasure measure) {
        isWaiting = contents.sendRequests();
        if (contents.version() != drawnContents
                && (options.isLesson() || !last.mayPostponeRecords(input))) {
            last.forget();
        }
        DrawingKey now = DrawingKey.of(input, chosen);
        StageDrawing lately = staticDrawing;
        boolean isStillSo = last.isDrawingValid(now, input);
        isBehind = contents.version() != drawnContents;
        if (isStillSo
                && isAtRest
                && transfers.isEmpty()
                && !isPulsing()
                && !motion.isMoving()
                && frame.phase() == null) {
            return drawn;
        }
        if (lately != null
                && (isStillSo || last.canReuseLayout(now, input, options.isLesson(), transfers))) {
            isBehind |= !isStillSo && !options.isLesson() && !last.hasPartsOf(now);
            if (!isAtRest || moves(input)) {
                drawn = motion.show(lately, input).at(input, travelling(), frame.phase(), measure);
            }
            isAtRest = !moves(input);
            return drawn;
        }
        isBehind = false;

        drawnContents = contents.version();
        drawn = drawn(input, measure);
        isAtRest = !moves(input);
        isWaiting = contents.sendRequests();
        last.remember(now, input, shown, transfers);
        return drawn;
    }

    private boolean moves(DrawingInput input) {
        return motion.isMoving()
                || frame.phase() != null
                || isPulsing()
                || !transfers.isEmpty()
                || !input.snapshot().traffic().waiting().isEmpty()
                || !input.snapshot().traffic().swallowed().isEmpty();
    }

    private Drawing drawn(DrawingInput input, TextMeasure measure) {
        if (opened != null
                && !input.snapshot().nodes().isEmpty()
                && (options.isLesson()
                        || CardFit.isOfGridOnly(chosen)
                        || input.snapshot().partition(opened.topic(), opened.partition())
                                == null)) {
            opened = null;
        }
        StageScene scene =
                scene(input.snapshot(), input.nowMs(), input.isStill(), input.selection());
        scroll.forgetDeletedLogs(input.snapshot());
        if (scene.brokers().isEmpty()) {
            motion.clear();
            staticDrawing = null;
            return empty(input, measure);
        }
        Optional<Drawing> chart = chart(scene, input, measure);
        if (chart.isPresent()) {
            staticDrawing = null;
            motion.clear();
            return chart.get();
        }
        if (needs != null) {
            noteHues(scene);
        }
        StageDrawing there = arranged(scene, input, measure);
        showsCommits = scene.showsCoordinators() && there.arrangement() instanceof GridStage;
        shown = there.arrangement().level();
        staticDrawing = there;
        motion.take(there, input);
        return motion.show(there, input).at(input, travelling(), frame.phase(), measure);
    }

    private List<Transfer> travelling() {
        return motion.movesLanes() ? List.of() : transfers;
    }

    /// The chart that replaces the brokers, if the step asks for one: a stream program, or groups
    /// side by side.
    private Optional<Drawing> chart(StageScene scene, DrawingInput input, TextMeasure measure) {
        return StreamsProgram.wanted(options, input.snapshot())
                .map(program -> new StreamsPicture(program, input, scene, contents, measure).draw())
                .or(() ->
                        scene.has(Feature.GROUPS_CHART)
                                ? Optional.of(
                                        new GroupsSideBySide(input, scene, contents, measure)
                                                .draw())
                                : Optional.empty())
                .map(chart -> Pins.onChart(chart, scene, measure));
    }

    private StageScene scene(
            Snapshot snapshot, long nowMs, boolean isStill, @Nullable Subject selection) {
        PhaseList row = frame.phases();
        ViewState viewState =
                new ViewState(
                        isStill,
                        pulsingEndMs.orElse(Long.MAX_VALUE),
                        isExplored(),
                        isNarrow,
                        opened,
                        List.of(),
                        scroll.logs(),
                        hues,
                        new ViewState.Attention(
                                showsAllDetails,
                                selection,
                                pointedAt,
                                frame.phase(),
                                row == null || row.isPlaying() ? null : row.episode()));
        return new StageScene(snapshot, nowMs, options, needs, viewState, transfers);
    }

    private StageDrawing arranged(StageScene scene, DrawingInput input, TextMeasure measure) {
        if (scene.chapterNeeds().picture() == Lesson.Picture.TOPICS) {
            return FlowStage.draw(input, scene, contents, measure);
        }
        CardFit fit = fit(scene, input.width(), input.height(), measure);
        StageGeometry cards = fit.cards();
        if (cards == null) {
            boolean hasWholeRows =
                    isNarrow && scene.has(Feature.WHOLE_ROWS) && input.width() >= WHOLE_ROWS_FROM;
            return asGrid(hasWholeRows ? scene.wide() : scene, input, measure);
        }
        StageGeometry geometry = fit.withRoomForLanes(cards);
        return CardStage.draw(input, scene, contents, geometry, received, measure);
    }

    private CardFit fit(StageScene scene, double width, double height, TextMeasure measure) {
        return new CardFit(
                scene,
                width,
                height,
                chosen,
                scene.has(Feature.GROWING_CELLS) && !isCompact,
                isNarrow ? bands(scene, width, measure) : null,
                measure);
    }

    private StageGeometry.Bands bands(StageScene scene, double width, TextMeasure measure) {
        ClientColumns clients =
                new ClientColumns(
                        new DrawingBuilder(measure),
                        scene,
                        Highlight.of(scene.snapshot(), null),
                        List.of(),
                        received,
                        contents);
        double inner = Math.floor(width - 2 * StageGeometry.PADDING);
        return new StageGeometry.Bands(
                Math.max(clients.bandHeight(inner, true), scene.hasProducers() ? BAND_MIN : 0),
                Math.max(clients.bandHeight(inner, false), scene.hasConsumers() ? BAND_MIN : 0));
    }

    private GridStage grid(
            StageScene scene,
            Highlight highlight,
            double width,
            double height,
            GridStage.View view,
            TextMeasure measure) {
        ClientSummary clients =
                new ClientSummary(
                        new DrawingBuilder(measure), scene, received, contents, List.of());
        return new GridStage(
                GridModel.of(clients, highlight),
                width,
                height,
                view,
                scene.isNarrow() ? bands(scene, width, measure) : new StageGeometry.Bands(0, 0),
                measure);
    }

    private StageDrawing asGrid(StageScene scene, DrawingInput input, TextMeasure measure) {

        Highlight highlight = Highlight.of(input.snapshot(), input.selection());

        GridStage.View view = new GridStage.View(chosen, scroll.firstRow(), wanted(scene, input));
        GridStage grid = grid(scene, highlight, input.width(), input.height(), view, measure);
        scroll.follow(grid.frame());
        laidOutSelection = input.selection();
        return grid.draw(input, received, measure);
    }

    /// The partitions that the grid scrolls to: those of a new selection, or those that the step's
    /// text refers to.
    private List<TopicPartition> wanted(StageScene scene, DrawingInput input) {
        return scene.has(Feature.NAMED_ROWS)
                ? new ReferencedRows(scene).ofStep()
                : Stream.ofNullable(input.selection())
                        .filter(each -> !each.equals(laidOutSelection))
                        .flatMap(thing -> GridStage.partitionsOf(thing, input.snapshot()))
                        .toList();
    }

    @Override
    public boolean awaitsRecords() {
        return contents.sendRequests() || contents.version() != drawnContents;
    }

    @Override
    public boolean isMoving() {
        return motion.isMoving() || isPulsing() || isWaiting || isBehind || !transfers.isEmpty();
    }

    /// Whether controls of the student's turn pulse.
    private boolean isPulsing() {
        return !options.turn().isEmpty() && frameMs < pulsingEndMs.orElse(Long.MAX_VALUE);
    }

    /// Ranks how much detail a lesson's stage of this size shows; higher is more. Only the order of
    /// the values has a meaning.
    public int detail(Snapshot snapshot, double width, double height, TextMeasure measure) {
        StageScene scene = scene(snapshot, snapshot.atMs(), true, null);
        if (scene.brokers().isEmpty() || scene.chapterNeeds().picture() == Lesson.Picture.TOPICS) {
            return 0;
        }
        CardFit fit = fit(scene, width, height, measure);
        StageGeometry cards = fit.cards();
        if (cards != null) {
            return GRID_DETAILS + fit.detail(cards);
        }

        GridFrame frame =
                grid(
                                scene,
                                Highlight.of(snapshot, null),
                                width,
                                height,
                                new GridStage.View(chosen, 0, List.of()),
                                measure)
                        .frame();
        return frame.detail();
    }

    private Drawing empty(DrawingInput input, TextMeasure measure) {
        DrawingBuilder drawing = new DrawingBuilder(measure);
        try (var _ = drawing.as(ShapeKey.of("empty"))) {
            drawing.labelCentred(
                    input.width() / 2,
                    input.height() / 2,
                    say(options.isLesson() ? "The brokers are starting" : "No brokers yet"),
                    TextStyle.TITLE,
                    Paint.of(Colour.MUTED),
                    Paint.of(Colour.STAGE));
        }
        return drawing.drawing(input.width(), input.height());
    }
}
