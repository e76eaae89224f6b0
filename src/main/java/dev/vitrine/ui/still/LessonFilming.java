package dev.vitrine.ui.still;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.export.film.RunPart;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.web.LessonPage;
import dev.vitrine.export.web.PageFormat;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Pace;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.picture.messages.EpisodeSequence;
import dev.vitrine.picture.messages.Sequence;
import dev.vitrine.picture.playback.Direction;
import dev.vitrine.picture.playback.EpisodePaces;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.words.History;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.run.RunSpan;
import dev.vitrine.run.player.Audience;
import dev.vitrine.ui.side.Place;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/// Fills a [LessonPage] with the [LessonMoments] and the movements between them.
public class LessonFilming extends LessonMoments {
    /// The number of frames that cards need to move to a new layout.
    private static final int LAYOUT_FRAMES = 12;

    private final PlayedLesson played;
    private final LessonLibrary library;

    private final LessonPage page;
    private final LessonFrames frames;
    private final EpisodePaces paces = new EpisodePaces();

    /// The outputs of a diagnosis's commands, by the texts of their buttons.
    private final Map<String, List<CommandOutput>> outputs = new LinkedHashMap<>();

    /// The last moment; null before the first.
    private RunSpan.@Nullable Mark last;

    private String step = "";

    /// The subject whose messages the step shows; null if it shows none.
    private @Nullable Subject messagesOf;

    /// Whether the cluster has acted since the last moment.
    private boolean hasActed;

    /// Adds the newest frame to the page.
    private Runnable addDrawn = () -> {};

    /// @param next another audience to which all calls are forwarded
    public LessonFilming(Audience next, PlayedLesson played, LessonLibrary library) {
        this(next, played, library, HeadlessDrawing.of(() -> new LessonFrames(played, library)));
    }

    private LessonFilming(
            Audience next, PlayedLesson played, LessonLibrary library, LessonFrames frames) {
        super(next, played, frames.model());
        this.played = played;
        this.library = library;
        this.frames = frames;
        this.page = new LessonPage(played.lesson(), frames.model(), frames::description);
    }

    final LessonFrames frames() {
        return frames;
    }

    @Override
    final void follow(ViewDirective.Resolved directive) {
        frames.follow(directive);
        boolean opensMessages = Place.named(directive.tab()).equals(Optional.of(Place.MESSAGES));
        messagesOf =
                opensMessages
                        ? Objects.requireNonNullElse(directive.selected(), new Subject.OfCluster())
                        : null;
    }

    /// The page, which is complete when the lesson has ended.
    public LessonPage page() {
        return page;
    }

    @Override
    public Map<String, String> awaitChanges(Challenge challenge, ChallengeSettings settings)
            throws InterruptedException {
        Map<String, String> values = played.valuesOf(settings);
        changeWindow(() -> frames.model().challenge().valuesProperty().set(values));
        look(Guidance.NONE);
        take("start");
        return super.awaitChanges(challenge, settings);
    }

    @Override
    public void onStep(String number, Step begun) {
        step = number;
        page.setLessonToRepeat(
                library.find(begun.guidance().repeat())
                        .map(library::read)
                        .map(Lesson::title)
                        .orElse(""));
        super.onStep(number, begun);
    }

    @Override
    public OptionalLong awaitAnswer(Question question) throws InterruptedException {
        Diagnosis diagnosis = played.lesson().diagnosis();
        if (diagnosis != null && isHidden()) {

            for (Diagnosis.Command each : diagnosis.commands()) {
                outputs.put(each.button(), played.outputsOf(each));
            }
        }
        return super.awaitAnswer(question);
    }

    @Override
    public void onStepDone(String number, Step done, Snapshot snapshot) {
        hasActed = !done.actions().isEmpty() || !done.waits().isEmpty();
        page.addVariation(done.variation());
        super.onStepDone(number, done, snapshot);
        hasActed = false;
    }

    @Override
    public void onCode(CodePage code) {
        super.onCode(code);
        step = "";
        takeCode(code);
    }

    private boolean isHidden() {
        return askWindow(frames.model().diagnosis()::isHidden);
    }

    @Override
    void show(PlayedLesson.State state) {
        RunSpan.Mark before = last;
        RunSpan.Mark now = played.markOf(state);
        last = now;
        if (isHidden()) {
            page.setDesk(state.left(), outputs);
            return;
        }
        HeadlessDrawing.run(() -> hidePorts(frames.model()));
        HeadlessDrawing.run(() -> page.setMessages(messagesIn(state.left())));
        List<Frame> clip = before != null && hasActed ? clip(new RunSpan(before, now)) : List.of();
        // The wide stage comes first, because only its cards move from their former places.
        for (PageFormat format :
                hasActed ? PageFormat.values() : new PageFormat[] {PageFormat.WIDE}) {
            HeadlessDrawing.run(() -> frames.use(format));
            film(clip, format);
            HeadlessDrawing.run(() -> frames.show(state.left(), state.right()));
            for (int i = 0; before != null && i < LAYOUT_FRAMES; i++) {
                drawNext(format, () -> {});
            }
        }
        addDrawn.run();
        addDrawn = () -> {};
    }

    /// The messages of the newest episode in which the step's subject takes part; null for none.
    private @Nullable Sequence messagesIn(Snapshot now) {
        boolean isInStep = frames.model().phaseProperty().get() == LessonModel.Phase.RUNNING;
        return Optional.ofNullable(messagesOf)
                .filter(_ -> isInStep)
                .flatMap(subject -> History.newestEpisodeOf(subject, now))
                .map(episode -> new EpisodeSequence(episode, now, frames.model().names()).whole())
                .orElse(null);
    }

    /// The frames of the step, for both formats.
    List<Frame> clip(RunSpan span) {
        Lesson lesson = played.lesson();
        Direction direction = Direction.ofStep(lesson, lesson.stepNumbers().indexOf(step));
        if (direction.pace() == Pace.WAIT) {
            page.waitAtPhases();
        }
        return played.clip(span).frames(direction, paces, RunPart.FRAME_MS).toList();
    }

    private void film(List<Frame> clip, PageFormat format) {
        if (!clip.isEmpty()) {
            HeadlessDrawing.run(frames::beginClip);
        }
        for (Frame frame : clip) {
            drawNext(
                    format,
                    () -> {
                        frames.show(frame);
                        if (frame.frameMs() == 0 && format == PageFormat.NARROW) {
                            var _ = frames.still(format);
                        }
                    });
        }
    }

    /// Draws a frame on the JavaFX thread. Meanwhile this thread adds the one before to the page.
    ///
    /// @param prepare runs on the JavaFX thread first
    private void drawNext(PageFormat format, Runnable prepare) {
        Drawing drawing =
                HeadlessDrawing.of(
                        () -> {
                            prepare.run();
                            return frames.next();
                        },
                        addDrawn);
        Frame shown = frames.shown();
        addDrawn = () -> addFrame(format, drawing, shown);
    }

    void addFrame(PageFormat format, Drawing drawing, Frame shown) {
        page.addFrame(format, drawing, shown);
    }

    @Override
    void lookAt(String name) {
        HeadlessDrawing.run(() -> page.addMoment(name, step, hasActed, frames::still));
    }
}
