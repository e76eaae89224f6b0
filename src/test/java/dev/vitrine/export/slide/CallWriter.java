package dev.vitrine.export.slide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.CapturedBytes;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.cluster.workload.ConsumerHistory;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.export.slide.StoredCall.Kind;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.lesson.expression.ExpressionValues;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordRow;
import dev.vitrine.run.RunData;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.RightSide;
import dev.vitrine.run.player.Turn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Plays a lesson, and writes the files of a [StoredLesson].
final class CallWriter implements Audience {
    private static final int RECORDS_MAX = 200;

    /// A recording drops batches that come too fast, and these can.
    private static final int LARGE_BYTES = 50_000;

    private final LiveLesson played;

    /// The lesson in each language. A translation can have other values in its texts.
    private final List<Lesson> translations;

    private final boolean solves;
    private final List<StoredCall> calls = new ArrayList<>();
    private final Map<String, Value> known = new HashMap<>();
    private int step = -1;

    private CallWriter(LiveLesson played, List<Lesson> translations, boolean solves) {
        this.played = played;
        this.translations = translations;
        this.solves = solves;
    }

    static void write(StoredLesson.Source source) throws InterruptedException, IOException {
        List<Lesson> translations = Stream.of("en", "de").map(source::read).toList();
        try (LiveLesson played = LiveLesson.record(translations.getFirst())) {
            played.player().setTriesControls(true);
            CallWriter writer = new CallWriter(played, translations, source.solves());
            LessonOutcome outcome = played.play(writer);
            assertThat(outcome.broken()).as(source.name()).isEmpty();
            assertThat(outcome.passed())
                    .as("%s: %s", source.name(), outcome.wrong())
                    .isEqualTo(source.solves());
            played.player().run().cluster().clock().pause();
            Files.createDirectories(source.calls().getParent());
            save(played.recording(), source.left());
            if (played.sides() != null) {
                save(played.rightRecording(), source.right());
            }
            StoredCall.write(writer.calls, source.calls());
        }
    }

    /// The stage does not show the bytes of requests.
    private static void save(Recording whole, Path file) {
        try (Recording smaller = whole.copyOf(_ -> true, CapturedBytes.Batches.class::isInstance)) {
            RecordingFile.save(smaller, "A lesson", file);
        }
    }

    private void add(Kind kind, List<String> words) {
        calls.add(
                new StoredCall(
                        kind,
                        words,
                        changedValues(),
                        played.now().counters().events(),
                        List.of(),
                        null));
    }

    private void addWithPicture(Kind kind, List<String> words, Guidance guidance) {
        calls.add(
                new StoredCall(
                        kind,
                        words,
                        changedValues(),
                        played.now().counters().events(),
                        List.of(),
                        picture(guidance)));
    }

    /// Fills all texts that can be shown now, to learn which values they need.
    private Map<String, Value> changedValues() {
        ExpressionValues now = played.player().values();
        Map<String, Value> changed = new TreeMap<>();
        ExpressionValues noted =
                expression -> {
                    Value value = now.value(expression);
                    String text = new ParsedExpression(expression).toString();
                    if (!value.equals(known.put(text, value))) {
                        changed.put(text, value);
                    }
                    return value;
                };
        for (Lesson lesson : translations) {
            var _ =
                    lesson.allSteps()
                            .get(Math.max(0, step))
                            .withValues(noted)
                            .directive()
                            .resolve(noted);
            var _ = lesson.code().withValues(noted);
            if (lesson.isChallenge()) {
                var _ = lesson.challenge().references(noted);
                lesson.facts().forEach(fact -> StoredLesson.result(fact, false, "", noted));
            }
        }
        return changed;
    }

    private StoredCall.Picture picture(Guidance guidance) {
        PlayedLesson.State state = played.awaitState(guidance);
        RightSide right = played.player().right();
        return played.whilePaused(() ->
                new StoredCall.Picture(
                        played.markOf(state).ms(),
                        state.varies(),
                        side(state.left(), played.data()),
                        right == null ? null : side(state.right(), played.rightData()),
                        right == null
                                ? List.of()
                                : right.actions().stream()
                                        .map(each -> each.atMs() + " " + each.action().text())
                                        .toList()));
    }

    private static StoredCall.Side side(Snapshot state, RunData data) {
        Map<String, List<ReceivedRecord>> received = new TreeMap<>();
        state.clients()
                .forEach(client ->
                        received.put(
                                client.name(),
                                data.received(
                                        client.name(),
                                        Long.MAX_VALUE,
                                        ConsumerHistory.RECORDS_MAX)));
        return new StoredCall.Side(
                state.counters().events(),
                received,
                state.partitionsOfUsers().stream()
                        .flatMap(each ->
                                each.logs().stream()
                                        .filter(log ->
                                                log.compactedTo() > 0
                                                        || each.appendedBytes()
                                                                > LARGE_BYTES
                                                                        * each.appendedRecords()))
                        .filter(log -> state.isUp(log.node()))
                        .map(log -> new StoredCall.Log(log.id(), log.node(), newest(log, data)))
                        .toList());
    }

    /// One request reads only a part of the records.
    private static LogRange newest(Snapshot.ReplicaView log, RunData data) {
        long from = Math.max(log.logStartOffset(), log.logEndOffset() - RECORDS_MAX);
        List<RecordRow> rows = new ArrayList<>();
        for (long next = from; next < log.logEndOffset(); ) {
            LogRange part = data.records(log.id(), log.node(), next, RECORDS_MAX);
            rows.addAll(part.rows());
            next = Math.max(next + 1, part.to());
        }
        return new LogRange(from, log.logEndOffset(), rows, List.of());
    }

    private static List<String> inTurn(Map<String, String> values) {
        return values.entrySet().stream()
                .flatMap(each -> Stream.of(each.getKey(), each.getValue()))
                .toList();
    }

    @Override
    public void onReady() {
        addWithPicture(Kind.READY, List.of(), Guidance.NONE);
    }

    @Override
    public Map<String, String> awaitChanges(Challenge challenge, ChallengeSettings settings) {
        addWithPicture(Kind.CHANGES, inTurn(played.valuesOf(settings)), Guidance.NONE);
        return solves ? challenge.solution() : Map.of();
    }

    @Override
    public void onTest(Map<String, String> values) {
        add(Kind.TEST, inTurn(values));
    }

    @Override
    public void onChapter(int number, Lesson.Chapter chapter) {
        add(Kind.CHAPTER, List.of("" + number));
    }

    @Override
    public void onStep(String number, Lesson.Step begun) {
        step++;
        add(Kind.STEP, List.of(number));
    }

    @Override
    public void onReferences(List<Reference> references) {
        add(Kind.REFERENCES, references.stream().map(StoredCall::nameOf).toList());
    }

    @Override
    public OptionalLong awaitAnswer(Question question) {
        add(Kind.QUESTION, List.of());
        return OptionalLong.empty();
    }

    @Override
    public CompletableFuture<Void> onTurn(Turn turn) {
        add(Kind.TURN, turn.actions().stream().map(Action::text).toList());
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onTurnProgress(List<Action> open) {
        add(Kind.TURN_PROGRESS, open.stream().map(Action::text).toList());
    }

    @Override
    public void onOutput(CommandOutput output) {
        calls.add(
                new StoredCall(
                        Kind.OUTPUT,
                        List.of(),
                        Map.of(),
                        played.now().counters().events(),
                        List.of(output),
                        null));
    }

    @Override
    public void onFact(FactResult result) {
        add(Kind.FACT, List.of(result.fact().id(), "" + result.holds(), result.found()));
    }

    @Override
    public void onVerdict(AnswerResult verdict) {
        add(Kind.VERDICT, List.of("" + verdict.right()));
    }

    @Override
    public void onStepDone(String number, Lesson.Step done, Snapshot snapshot) {
        addWithPicture(Kind.STEP_DONE, List.of(), done.guidance());
    }

    @Override
    public void onTried(Lesson.Step last) {
        addWithPicture(Kind.TRIED, List.of(), last.guidance());
    }

    @Override
    public void onEnd(LessonOutcome outcome) {
        add(Kind.END, List.of());
    }

    @Override
    public void onNarration(String words) {
        add(Kind.NARRATION, List.of());
    }

    @Override
    public void onLook(ViewDirective.Resolved directive) {
        add(Kind.LOOK, List.of());
    }

    @Override
    public void awaitShow() {
        add(Kind.SHOW, List.of());
    }

    @Override
    public void onExplanation(String words) {
        add(Kind.EXPLANATION, List.of());
    }

    @Override
    public void onCode(CodePage page) {
        add(Kind.CODE, List.of());
    }
}
