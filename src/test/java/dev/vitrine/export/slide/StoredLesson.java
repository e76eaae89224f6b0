package dev.vitrine.export.slide;

import dev.vitrine.Generated;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionValues;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.playback.Clip;
import dev.vitrine.picture.sides.SideHistory;
import dev.vitrine.run.RunData;
import dev.vitrine.run.RunSpan;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.player.AnswerChecker;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Turn;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Replays a run of a lesson from `src/test/resources/played`, without a cluster. It takes the
/// texts from the lesson's file, in any language. `StoredLessonsTest` writes the runs.
public final class StoredLesson implements PlayedLesson {
    static final Path FOLDER = Path.of("src/test/resources/played");

    /// The least time between two states that are computed, in the cluster's time.
    private static final long STATE_MS = 20;

    /// A run of a lesson's file.
    ///
    /// @param solves false for a challenge in which the student changes nothing
    public record Source(Path file, boolean solves) {
        public static Source shipped(String id) {
            return new Source(Path.of("scenarios", id + ".json"), true);
        }

        /// A model wrote these lessons from the guide alone. They have long names and many
        /// partitions.
        public static Source ordinary(String id) {
            return new Source(Path.of("src/test/resources/ordinary-lessons", id + ".json"), true);
        }

        public Source unsolved() {
            return new Source(file, false);
        }

        public StoredLesson open(LessonLibrary library) {
            return new StoredLesson(this, library.read(file));
        }

        Lesson read(String language) {
            return new LessonLibrary(Path.of("scenarios"), language).read(file);
        }

        String name() {
            return (file.startsWith("scenarios") ? "" : "ordinary-")
                    + file.getFileName().toString().replace(".json", solves ? "" : "-unsolved");
        }

        Path calls() {
            return FOLDER.resolve(name() + ".json.gz");
        }

        Path left() {
            return FOLDER.resolve(name() + RecordingFile.SUFFIX);
        }

        Path right() {
            return FOLDER.resolve(name() + ".right" + RecordingFile.SUFFIX);
        }
    }

    private final Lesson lesson;

    /// The lesson as it was played. A translation can send other contents.
    private final Lesson english;

    private final List<StoredCall> calls;
    private final StoredCluster left;
    private final @Nullable StoredCluster right;
    private final @Nullable SideHistory sides;
    private final Map<String, Value> values = new HashMap<>();
    private final List<FactResult> results = new ArrayList<>();
    private List<ActionLog.Done> actions = List.of();
    private StoredCall call;
    private State state = State.EMPTY;
    private RunSpan.Mark mark;
    private String number = "";

    /// The step with the values before it acted. They are final when it has said what to look at.
    private Lesson.Step begun;

    private boolean hasBegun;
    private boolean hasEnded;
    private boolean triesControls;

    private StoredLesson(Source source, Lesson lesson) {
        this.lesson = lesson;
        english = source.read(LessonLibrary.ENGLISH);
        calls = StoredCall.read(source.calls());
        left = new StoredCluster(source.left());
        right = lesson.sideBySide() == null ? null : new StoredCluster(source.right());
        sides =
                right == null
                        ? null
                        : new SideHistory(
                                lesson.sideBySide(),
                                () -> actions,
                                () -> SideHistory.rateOf(lesson));
    }

    /// Also replays the controls of the last step, as `play --check` presses them.
    public StoredLesson withControls() {
        triesControls = true;
        return this;
    }

    @Override
    public LessonOutcome play(Audience audience) throws InterruptedException {
        for (StoredCall each : calls) {
            if (each.kind() == StoredCall.Kind.TRIED && !triesControls) {
                continue;
            }
            call = each;
            values.putAll(each.values());
            if (each.picture() != null) {
                show(each.picture());
            }
            if (!hasBegun && !number.isEmpty()) {
                begun = step();
            }
            tell(audience, each.words());
        }
        return outcome();
    }

    private void tell(Audience audience, List<String> words) throws InterruptedException {
        switch (call.kind()) {
            case READY -> audience.onReady();
            case CHANGES ->
                    audience.awaitChanges(
                            lesson.challenge(),
                            new ChallengeSettings(lesson.challenge().mayChange(), null));
            case TEST -> audience.onTest(settings());
            case CHAPTER -> {
                int chapter = Integer.parseInt(words.getFirst());
                audience.onChapter(chapter, lesson.chapters().get(chapter - 1));
            }
            case STEP -> {
                number = words.getFirst();
                hasBegun = false;
                hasEnded = false;
                audience.onStep(number, step());
            }
            case REFERENCES ->
                    audience.onReferences(
                            references()
                                    .filter(each -> words.contains(StoredCall.nameOf(each)))
                                    .toList());
            case NARRATION -> audience.onNarration(begun.narration());
            case LOOK -> {
                hasBegun = true;
                audience.onLook(begun.directive().resolve(this::value));
            }
            case QUESTION -> audience.awaitAnswer(begun.question());
            case SHOW -> audience.awaitShow();
            case TURN ->
                    audience.onTurn(
                            new Turn(
                                    begun.guidance().turn(),
                                    words.stream().map(this::action).toList()));
            case TURN_PROGRESS ->
                    audience.onTurnProgress(words.stream().map(this::action).toList());
            case OUTPUT -> audience.onOutput(call.outputs().getFirst());
            case FACT -> {
                Expectation fact =
                        lesson.facts().stream()
                                .filter(each -> each.id().equals(words.getFirst()))
                                .findFirst()
                                .orElseThrow();
                results.add(
                        result(
                                fact,
                                Boolean.parseBoolean(words.get(1)),
                                words.get(2),
                                this::value));
                audience.onFact(results.getLast());
            }
            case VERDICT -> {
                long answer = Long.parseLong(words.getFirst());
                audience.onVerdict(
                        new AnswerResult(
                                begun.question(),
                                OptionalLong.empty(),
                                answer,
                                AnswerChecker.text(begun.question(), answer)));
            }
            case EXPLANATION -> audience.onExplanation(step().explanation());
            case STEP_DONE -> {
                hasEnded = true;
                audience.onStepDone(number, step(), now());
            }
            case CODE -> audience.onCode(lesson.code().withValues(this::value));
            case TRIED -> audience.onTried(step());
            case END -> audience.onEnd(outcome());
        }
    }

    private void show(StoredCall.Picture picture) {
        actions =
                picture.actions().stream()
                        .map(line -> line.split(" ", 2))
                        .map(parts ->
                                new ActionLog.Done(
                                        Long.parseLong(parts[0]), action(parts[1]), true))
                        .toList();
        for (long ms = left.nextMs(picture.left());
                ms < Long.MAX_VALUE;
                ms = left.nextMs(picture.left())) {
            Snapshot onLeft = left.advance(ms + STATE_MS, picture.left());
            if (right != null) {
                Snapshot onRight = right.advance(ms + STATE_MS, picture.right());
                if (!actions.isEmpty() && actions.getFirst().atMs() <= ms) {
                    sides.observe(onLeft, onRight);
                }
            }
        }
        state =
                new State(
                        left.show(picture.ms(), picture.left()),
                        right == null ? Snapshot.EMPTY : right.show(picture.ms(), picture.right()),
                        picture.varies(),
                        true);
        mark =
                new RunSpan.Mark(
                        picture.ms(),
                        picture.left().events(),
                        List.of(),
                        right == null ? 0 : picture.right().events());
    }

    private Value value(Expression expression) {
        String text = new ParsedExpression(expression).toString();
        return Objects.requireNonNull(
                values.get(text),
                () ->
                        "The stored run of %s has no value of %s. Delete it; %s"
                                .formatted(lesson.id(), text, Generated.HINT));
    }

    private Lesson.Step step() {
        return lesson.allSteps().get(lesson.stepNumbers().indexOf(number)).withValues(this::value);
    }

    private Stream<Reference> references() {
        if (hasEnded) {
            return outcome().passed()
                    ? lesson.challenge().references(this::value).stream()
                    : results.stream().flatMap(each -> each.references().stream());
        }
        return Stream.concat(
                begun.guidance().references().stream().filter(each -> !each.isResult()),
                step().guidance().references().stream().filter(Reference::isResult));
    }

    /// A fault has the numbers of its brokers. Every other action is as the lesson has it.
    private Action action(String text) {
        int index = actionsOf(english).stream().map(Action::text).toList().indexOf(text);
        return index < 0 ? Action.parse(text) : actionsOf(lesson).get(index);
    }

    /// Those of the present step come first.
    private List<Action> actionsOf(Lesson any) {
        return Stream.of(
                        any.allSteps().get(any.stepNumbers().indexOf(number)).actions().stream(),
                        any.actions().stream(),
                        any.trial().controls().stream().flatMap(each -> each.actions().stream()))
                .flatMap(each -> each)
                .toList();
    }

    static FactResult result(Expectation fact, boolean holds, String found, ExpressionValues now) {
        return holds
                ? new FactResult(fact, true, true, found, 0, "")
                : new FactResult(
                        fact,
                        true,
                        false,
                        found,
                        0,
                        fact.otherwise(now),
                        fact.references(now),
                        fact.because(now),
                        fact.condition().expression(),
                        List.of());
    }

    private LessonOutcome outcome() {
        return new LessonOutcome(
                lesson.id(), lesson.timings(), List.copyOf(results), Map.of(), "", List.of(), 0);
    }

    private Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        for (int at = 0; at < call.words().size(); at += 2) {
            settings.put(call.words().get(at), call.words().get(at + 1));
        }
        return settings;
    }

    @Override
    public Lesson lesson() {
        return lesson;
    }

    @Override
    public Snapshot now() {
        return left.recording.at(call == null ? 0 : call.events());
    }

    @Override
    public State awaitState(Guidance step) {
        return state;
    }

    @Override
    public <T> T whilePaused(Supplier<T> draw) {
        return draw.get();
    }

    @Override
    public RunData data() {
        return left;
    }

    @Override
    public RunData rightData() {
        return right;
    }

    @Override
    public @Nullable SideHistory sides() {
        return sides;
    }

    @Override
    public RunSpan.Mark markOf(State shown) {
        return mark;
    }

    @Override
    public Clip clip(RunSpan span) {
        return Clip.ofStep(left.recording, right == null ? null : right.recording, span);
    }

    @Override
    public Map<String, String> valuesOf(ChallengeSettings settings) {
        return settings();
    }

    @Override
    public List<CommandOutput> outputsOf(Diagnosis.Command command) {
        // The commands would change the cluster of the later pictures, so the run has none of them.
        return List.of();
    }

    @Override
    public void close() {
        left.recording.close();
        if (right != null) {
            right.recording.close();
        }
    }
}
