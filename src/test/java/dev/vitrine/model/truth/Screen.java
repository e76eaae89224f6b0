package dev.vitrine.model.truth;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.PuzzleVerdict;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.details.logs.StageRecords;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.frames.grid.GroupBar;
import dev.vitrine.picture.frames.topics.FlowLayout;
import dev.vitrine.picture.scene.ClientTraffic;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.model.ClusterStatus;
import dev.vitrine.ui.model.Inspection;
import dev.vitrine.ui.model.Score;
import dev.vitrine.ui.model.WindowModel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Collects what free play says at one moment: the sentence, all findings with their causes, the
/// top bar, the inspector of each thing, and the signs, tooltips and description of the stage.
final class Screen {
    private static final Set<DrawnElement.Role> WITH_TOOLTIP =
            EnumSet.range(DrawnElement.Role.BROKER, DrawnElement.Role.PARTITION);

    private final NewsFeed feed = new NewsFeed();
    private final StageLayout stage = Stages.detailed();
    private final FontMeasure measure = Fx.on(FontMeasure::new);

    private final FlowLayout flow = new FlowLayout(0);
    private final WindowModel model = new WindowModel();
    private final SeenRun run;
    private Picture picture = Picture.GRID;
    private String firstLine = "";
    private String sentence = "";
    private long sentenceMs;

    enum Picture {
        GRID,
        ONE_PARTITION,
        TOPICS
    }

    Screen(SeenRun run) {
        this.run = run;
        // The clock of the cache jumps, so that no drawing waits for it.
        AtomicLong nanos = new AtomicLong();
        RecordContents contents =
                new StageRecords(run, () -> nanos.addAndGet(Duration.ofMinutes(1).toNanos()));
        stage.setReceived(run);
        stage.setOnPress(_ -> false);
        stage.setContents(contents);
        flow.setContents(contents);
    }

    void choose(Picture other) {
        picture = other;
        stage.open(
                other == Picture.ONE_PARTITION
                        ? new TopicPartition(RandomStudent.ORDERS, 0)
                        : null);
    }

    void open(TopicPartition id) {
        stage.open(id);
    }

    /// The stage in a window of 1366x768.
    Drawing onLaptop(Snapshot now) {
        return Fx.on(() ->
                StillRecords.settled(() ->
                        stage.draw(
                                new DrawingInput(
                                        now,
                                        now.atMs(),
                                        1_366,
                                        590,
                                        0,
                                        null,
                                        Theme.LIGHT.palette()),
                                measure)));
    }

    /// The stage of a puzzle at its verdict, in the same window.
    Drawing ofPuzzle(Lesson puzzle, PuzzleVerdict verdict, Snapshot now) {
        stage.setOptions(
                new StageOptions(
                        true,
                        StageOptions.termsOfPuzzle(puzzle),
                        List.of(),
                        verdict.evidence(),
                        null));
        stage.setNeeds(StepNeeds.ofPuzzle(puzzle));
        DrawingInput input =
                new DrawingInput(now, now.atMs(), 1_366, 440, 0, null, Theme.LIGHT.palette());
        return Fx.on(() -> StillRecords.settled(() -> stage.draw(input, measure)));
    }

    /// When that happened or began which the sentence is about.
    long sentenceMs() {
        return sentenceMs;
    }

    /// Both lines below the stage, at the last look.
    String sentence() {
        return sentence;
    }

    String firstLine() {
        return firstLine;
    }

    Set<Statement> read(Snapshot now) {
        Set<Statement> all = new LinkedHashSet<>();
        Findings findings = Findings.of(now);
        Optional<Headline> headline = Headline.of(now, feed.of(now), findings);
        firstLine = headline.map(each -> each.text().toString()).orElse("");
        sentence = headline.map(each -> each.text() + " " + each.more()).orElse("");
        headline.filter(each -> each.finding() == null && each.outcome() == null)
                .ifPresent(each -> all.add(of(each)));
        OutcomeClaims.statements(now).forEach(all::add);
        for (Trouble each : findings.troubles()) {
            TroubleClaims.statements(each).forEach(all::add);
            each.reasons().forEach(reason -> add(reason, each.subjects(), all));
        }
        sentenceMs = headline.map(Headline::atMs).orElse(0L);
        // The second line may tell other news.
        headline.ifPresent(said ->
                feed.of(now).reversed().stream()
                        .filter(each -> each.text().equals(said.more()))
                        .limit(1)
                        .forEach(each -> all.add(of(Headline.of(each)))));
        model.show(now, now.atMs());
        for (Subject each : subjects(now)) {
            findings.about(each).forEach(finding -> add(finding, all));
            inspect(each, all);
        }
        all.addAll(ScoreClaims.statements(Score.of(now, run.stored())));
        ClusterStatus bar = ClusterStatus.of(now);
        Stream.of(
                        bar.noController(),
                        bar.brokersDown(),
                        bar.underReplicated(),
                        bar.offline(),
                        bar.lag())
                .filter(each -> !each.text().isEmpty())
                .forEach(each -> all.add(new Statement("bar", each.text(), List.of())));
        DrawingInput input =
                new DrawingInput(now, now.atMs(), 1_800, 1_200, 0, null, Theme.DARK.palette());
        DrawingSource source = picture == Picture.TOPICS ? flow : stage;
        Fx.on(() -> source.draw(input, measure)).elements().forEach(each -> add(each, all));
        DescriptionClaims.statements(Fx.on(() -> source.description(input))).forEach(all::add);
        return all;
    }

    private static Statement of(Headline headline) {
        List<ClusterChange> changes =
                headline.news() == null ? List.of(headline.action()) : headline.news().changes();
        return new Statement(
                "sentence",
                headline.text().toString(),
                changes.stream().map(ClusterChange::about).toList(),
                changes.getFirst().atMs(),
                List.of());
    }

    private static void add(Finding finding, Set<Statement> all) {
        if (finding.trouble() == null) {
            all.add(
                    new Statement(
                            "finding " + finding.kind(), finding.evidence(), finding.subjects()));
        }
        finding.causes().forEach(each -> add(each, finding.subjects(), all));
    }

    private static void add(Wait cause, List<Subject> above, Set<Statement> all) {
        if (cause instanceof Wait.State state) {
            List<Subject> about = Stream.concat(Stream.of(state.about()), above.stream()).toList();
            all.add(new Statement("cause", state.text(), about));
            state.causes().forEach(each -> add(each, about, all));
        }
    }

    private static List<Subject> subjects(Snapshot now) {
        List<Subject> all = new ArrayList<>(List.of(new Subject.OfCluster()));
        now.nodes().forEach(each -> all.add(new Subject.OfNode(each.id())));
        now.clients().forEach(each -> all.add(new Subject.OfClient(each.name())));
        now.groups().forEach(each -> all.add(new Subject.OfGroup(each.name())));
        now.topics().stream()
                .filter(each -> !each.internal())
                .forEach(each -> all.add(new Subject.OfTopic(each.name())));
        now.partitionsOfUsers()
                .forEach(each ->
                        all.add(new Subject.OfPartition(each.id().topic(), each.id().partition())));
        return all;
    }

    private void inspect(Subject subject, Set<Statement> all) {
        model.selectionProperty().set(subject);
        Inspection shown = model.inspectionProperty().get();
        String kind = "inspector " + subject.getClass().getSimpleName();
        shown.details()
                .forEach(each ->
                        all.add(
                                new Statement(
                                        kind,
                                        each.name()
                                                + ": "
                                                + each.value()
                                                + (each.more().isEmpty() ? "" : "; " + each.more()),
                                        List.of(subject))));
        for (Inspection.Table table : shown.tables()) {
            table.rows()
                    .forEach(row ->
                            all.add(
                                    new Statement(
                                            kind,
                                            table.heading() + ": " + String.join("; ", row),
                                            List.of(subject))));
        }
    }

    private static void add(DrawnElement element, Set<Statement> all) {
        if (element.value() instanceof GroupBar bar) {
            all.addAll(ShapeClaims.of(bar));
        } else if (element.value() instanceof ClientTraffic.Wire wire) {
            all.add(ShapeClaims.of(wire));
        } else if (element.value() instanceof SignMeaning meaning
                && !meaning.isThing()
                && element.role() != DrawnElement.Role.RECORD) {
            if (!element.text().isEmpty()) {
                all.add(
                        new Statement(
                                meaning.isWords() ? "words" : "sign " + meaning.sign(),
                                element.text(),
                                meaning.about(),
                                0,
                                meaning.offsets() == null
                                        ? List.of()
                                        : LongStream.range(
                                                        meaning.offsets().from(),
                                                        meaning.offsets().to())
                                                .boxed()
                                                .toList()));
            }
        } else if (element.subject() != null && WITH_TOOLTIP.contains(element.role())) {
            List<Subject> about = new ArrayList<>(List.of(element.subject()));
            if (element.value() instanceof SignMeaning meaning) {
                about.addAll(meaning.about());
            }
            element.tip()
                    .lines()
                    .forEach(line ->
                            all.add(new Statement("tooltip " + element.role(), line, about)));
        }
    }
}
