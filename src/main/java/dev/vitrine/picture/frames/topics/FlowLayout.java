package dev.vitrine.picture.frames.topics;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.description.DescriptionLayout;
import dev.vitrine.picture.frames.description.StageDescription;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.RetryTopics;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Placer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Draws topics and programs in three columns: programs that only write, the topics, and programs
/// that read. A program's output topics lie below its input topics, so a cycle needs no special
/// case. The drawing scrolls if it is too high.
public final class FlowLayout implements DrawingSource {
    /// The maximum numbers of topics and programs that get a card. A line of text counts the
    /// others.
    private static final int TOPICS_MAX = 40;

    private static final int PROGRAMS_MAX = 40;

    /// With more partitions, cells have no names.
    private static final int NAMED_ROWS_MAX = 32;

    /// A narrower stage has a [StackedFlow].
    private static final double THREE_COLUMNS_FROM = 500;

    private static final double MARGIN = 14;
    private static final double NOTE = 22;

    /// The widths of the programs and of the arrows, as shares of the drawing and in pixels.
    private static final double PROGRAM_SHARE = 0.16;

    private static final double PROGRAM_MIN = 124;
    private static final double PROGRAM_MAX = 230;
    private static final double WRITER_SHARE = 0.85;
    private static final double ARROW_SHARE = 0.055;
    private static final double ARROW_MIN = 24;
    private static final double ARROW_MAX = 84;

    private final double foot;
    private RecordContents contents = RecordContents.NONE;
    private TestOverlay findings = TestOverlay.NONE;
    private Predicate<DrawnElement> onPress = element -> false;

    private boolean isWaiting;

    private List<Program> coming = List.of();

    /// @param foot the height at the bottom left that stays free, for controls that lie over the
    ///   drawing
    public FlowLayout(double foot) {
        this.foot = foot;
    }

    public void setContents(RecordContents contents) {
        this.contents = contents;
    }

    /// Adds a card for a program that a lesson will start later, so that no other card moves then.
    public void await(String name, String group, List<String> writes, List<String> reads) {
        coming =
                Stream.concat(
                                coming.stream(),
                                Stream.of(
                                        new Program(
                                                name,
                                                name,
                                                Program.Kind.PLAIN,
                                                group,
                                                List.of(),
                                                writes,
                                                reads,
                                                false)))
                        .toList();
    }

    /// Does not redraw the picture. The caller must do that.
    public void setFindings(TestOverlay findings) {
        this.findings = findings;
    }

    /// @param onPress gets each element that is pressed, and says whether it has handled it
    public void setOnPress(Predicate<DrawnElement> onPress) {
        this.onPress = onPress;
    }

    @Override
    public String id() {
        return "flow";
    }

    @Override
    public boolean pressed(DrawnElement element) {
        return onPress.test(element);
    }

    @Override
    public boolean isButton(DrawnElement element) {
        return element.subject() != null;
    }

    @Override
    public boolean awaitsRecords() {
        return isWaiting;
    }

    @Override
    public boolean isMoving() {
        return isWaiting;
    }

    @Override
    public String describe(Snapshot snapshot) {
        return say(
                "The stage: %s {topic|topics}, %s {program|programs}",
                snapshot.topics().stream().filter(topic -> !topic.internal()).count(),
                Programs.of(snapshot, findings.own()).size());
    }

    @Override
    public String description(DrawingInput input) {
        return StageDescription.of(
                describe(input.snapshot()),
                input,
                scene(input),
                contents,
                ample -> draw(ample, DescriptionLayout.LETTERS));
    }

    private static StageScene scene(DrawingInput input) {
        return StageScene.ofFreePlay(input.snapshot(), input.nowMs());
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {

        DrawingBuilder drawing = new DrawingBuilder(measure);
        Placer placer = new Placer(drawing, new TakenPlaces(drawing));
        double height = draw(drawing, placer, input, scene(input));
        placer.draw(new Box(0, 0, input.width(), height));
        return drawing.drawing(input.width(), height);
    }

    /// @return the height of the picture
    public double draw(
            DrawingBuilder drawing, Placer placer, DrawingInput input, StageScene scene) {
        List<Program> programs = new ArrayList<>(Programs.of(input.snapshot(), findings.own()));
        for (Program next : coming) {
            if (programs.stream()
                    .noneMatch(each ->
                            each.has(new Subject.OfClient(next.id()))
                                    || (!next.group().isEmpty()
                                            && each.group().equals(next.group())))) {
                programs.add(next);
            }
        }
        List<TopicView> topics =
                RetryTopics.afterTheirSources(
                        TopicOrder.of(input.snapshot(), programs), input.snapshot());
        if (topics.isEmpty()) {
            isWaiting = false;
            drawing.emptyMessage(input.width(), input.height(), say("No topics yet"));
            return input.height();
        }
        List<Program> shown =
                programs.stream()
                        .sorted(
                                Comparator.comparing(
                                        each -> programs.size() > PROGRAMS_MAX && !each.isHere()))
                        .limit(PROGRAMS_MAX)
                        .toList();
        long version = contents.version();
        Sheet sheet = new Sheet(drawing, placer, input, contents, findings, shown, scene);
        double bottom = draw(sheet, topics.stream().limit(TOPICS_MAX).toList());
        if (topics.size() > TOPICS_MAX || programs.size() > PROGRAMS_MAX) {
            String more =
                    say(
                            "Not shown: %s {topic|topics}, %s {program|programs}",
                            grouped(Math.max(0, topics.size() - TOPICS_MAX)),
                            grouped(programs.size() - shown.size()));
            Paint colour = Paint.of(Colour.MUTED);
            drawing.labelCentred(
                    input.width() / 2,
                    bottom + NOTE / 2,
                    more,
                    TextStyle.BODY,
                    colour,
                    Paint.of(Colour.STAGE));
            bottom += NOTE;
        }
        isWaiting = contents.sendRequests() || contents.version() != version;
        double height = bottom + Math.max(foot, MARGIN);
        return Math.max(input.height(), height);
    }

    /// @return the lower edge of the lowest card
    private double draw(Sheet sheet, List<TopicView> topics) {
        double width = sheet.input().width();
        if (width < THREE_COLUMNS_FROM) {
            return StackedFlow.draw(sheet, topics);
        }
        double height = sheet.input().height() - MARGIN - Math.max(foot, MARGIN);
        List<Program> writers = sheet.programs().stream().filter(FlowLayout::onlyWrites).toList();
        List<Program> readers =
                sheet.programs().stream().filter(each -> !onlyWrites(each)).toList();
        double right = Math.rint(Math.clamp(width * PROGRAM_SHARE, PROGRAM_MIN, PROGRAM_MAX));
        double left = Math.rint(Math.max(PROGRAM_MIN, right * WRITER_SHARE));
        double arrows = Math.rint(Math.clamp(width * ARROW_SHARE, ARROW_MIN, ARROW_MAX));
        double x = MARGIN + (writers.isEmpty() ? 0 : left + arrows);
        double end = width - MARGIN - (readers.isEmpty() ? 0 : right + arrows);

        List<TopicCard> cards =
                topics.stream().map(topic -> new TopicCard(sheet, topic, end - x)).toList();
        Density density = density(cards, height);
        Map<TopicCard, Box> places = new LinkedHashMap<>();
        double y = MARGIN + Math.rint(Math.max(0, height - height(cards, density)) / 2);
        for (TopicCard card : cards) {
            places.put(card, new Box(x, y, end - x, card.height(density)));
            y += card.height(density) + density.gap();
        }
        double bottom = y - density.gap();
        double high = Math.max(height, bottom - MARGIN);
        // The controls are at the left, so the right column may reach further down.
        double beside = Math.max(0, foot - MARGIN);
        List<SideColumn> sides =
                List.of(
                        new SideColumn(sheet, writers, new Box(MARGIN, MARGIN, left, high), places),
                        new SideColumn(
                                sheet,
                                readers,
                                new Box(width - MARGIN - right, MARGIN, right, high + beside),
                                places));
        sides.getFirst().draw();
        places.forEach((card, box) -> card.draw(box, density));
        sides.getLast().draw();
        return Math.max(
                bottom, Math.max(sides.getFirst().bottom(), sides.getLast().bottom() - beside));
    }

    /// Whether the program belongs in the left column. The student's program stays at the right
    /// until it is clear that it only writes.
    private static boolean onlyWrites(Program program) {
        return program.reads().isEmpty()
                && program.group().isEmpty()
                && !program.writes().isEmpty();
    }

    private static Density density(List<TopicCard> cards, double room) {
        if (cards.stream().mapToInt(TopicCard::rowCount).sum() > NAMED_ROWS_MAX) {
            return Density.SQUARES;
        }
        for (Density density :
                List.of(Density.LARGE, Density.ROOMY, Density.TIGHT, Density.LOW, Density.LOWEST)) {
            if (height(cards, density) <= room) {
                return density;
            }
        }
        // The drawing scrolls anyway, so the cells can keep their values.
        return Density.TIGHT;
    }

    private static double height(List<TopicCard> cards, Density density) {
        return cards.stream().mapToDouble(card -> card.height(density) + density.gap()).sum()
                - density.gap();
    }
}
