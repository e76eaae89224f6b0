package dev.vitrine.picture.details.ledger;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.Ledger.ConsumerReport;
import dev.vitrine.cluster.workload.ledger.Ledger.ProducerReport;
import dev.vitrine.cluster.workload.ledger.Ledger.Report;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.words.SubjectText;
import dev.vitrine.support.text.Texts;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows what happened to every record that the selected client has sent or read. For the cluster,
/// it has all of Vitrine's own clients. A click on a count chooses these records.
public final class LedgerPicture implements DrawingSource {
    static final double MARGIN = 10;
    private static final double BLOCK_GAP = 14;

    static final Paint GROUND = Paint.of(Colour.STAGE);

    private final LedgerPort port;
    private final BiConsumer<RecordHighlight, List<RecordFate>> onMark;
    private RecordHighlight own = RecordHighlight.NONE;
    private RecordHighlight highlight = RecordHighlight.NONE;
    private @Nullable CountedRecords marked;
    private @Nullable Seen seen;
    private Drawing drawing = Drawing.EMPTY;

    /// @param onMark receives the records of a count, oldest first, and their highlight
    public LedgerPicture(LedgerPort port, BiConsumer<RecordHighlight, List<RecordFate>> onMark) {
        this.port = port;
        this.onMark = onMark;
    }

    /// Whether the picture has something to show for a selection.
    public static boolean has(@Nullable Subject selection, Report report, Snapshot now) {
        return Stream.concat(
                        report.producers().stream().map(ProducerReport::producer),
                        report.consumers().stream().map(ConsumerReport::consumer))
                .anyMatch(shownFor(selection, now));
    }

    private static Predicate<String> shownFor(@Nullable Subject selection, Snapshot now) {
        return selection == null ? _ -> true : SubjectText.clientsOf(selection, now)::contains;
    }

    @Override
    public String id() {
        return "ledger";
    }

    @Override
    public String describe(Snapshot snapshot) {
        return port.report().producers().stream()
                .map(each -> each.producer() + ": " + LedgerDrawing.equation(each))
                .collect(Collectors.joining("; ", say("The ledger.") + " ", ""));
    }

    // ---- marks ---------------------------------------------------------------------------------

    @Override
    public boolean pressed(DrawnElement element) {
        if (!(element.value() instanceof CountedRecords records)) {
            return false;
        }
        if (records.equals(markedNow())) {
            onMark.accept(RecordHighlight.NONE, List.of());
            return true;
        }
        marked = records;
        List<RecordFate> fates = port.fates(records::includes);
        own =
                marks(
                        say("%s from %s", element.text(), records.producer()),
                        records.areLost(),
                        fates);
        onMark.accept(own, fates);
        return true;
    }

    /// The count whose records are highlighted; null if there is no highlight or it has another
    /// source, such as a record that is shown whole.
    private @Nullable CountedRecords markedNow() {
        return !highlight.isEmpty() && highlight.equals(own) ? marked : null;
    }

    /// Builds the highlight for these records. Only records with a known offset can be highlighted.
    private static RecordHighlight marks(String what, boolean lost, List<RecordFate> fates) {
        List<RecordFate> placed =
                fates.stream()
                        .filter(fate -> fate.offset() >= 0)
                        .sorted(Comparator.comparingLong(RecordFate::offset))
                        .toList();
        Map<TopicPartition, List<Range>> ranges = new TreeMap<>();
        int count = 0;
        for (RecordFate fate : placed) {
            List<Range> mine =
                    ranges.computeIfAbsent(
                            new TopicPartition(fate.topic(), fate.partition()),
                            _ -> new ArrayList<>());
            Range last = mine.isEmpty() ? null : mine.getLast();
            if (last != null && fate.offset() <= last.to()) {
                mine.set(mine.size() - 1, new Range(last.from(), fate.offset() + 1));
            } else if (count < RecordHighlight.RANGES_MAX) {
                mine.add(new Range(fate.offset(), fate.offset() + 1));
                count++;
            }
        }
        return new RecordHighlight(what, lost, ranges);
    }

    // ---- drawing -------------------------------------------------------------------------------

    /// The inputs of the cached drawing. The drawing is reused while they do not change.
    private record Seen(
            Report report,
            List<ClientView> clients,
            double width,
            @Nullable Subject selection,
            RecordHighlight highlight,
            Palette palette,
            Locale language) {
        @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
        boolean isSame(Seen other) {
            return report == other.report
                    && clients == other.clients
                    && width == other.width
                    && Objects.equals(selection, other.selection)
                    && highlight == other.highlight
                    && palette == other.palette
                    && language.equals(other.language);
        }
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        Report report = port.report();
        highlight = input.highlight();
        Seen now =
                new Seen(
                        report,
                        input.snapshot().clients(),
                        input.width(),
                        input.selection(),
                        highlight,
                        input.palette(),
                        Texts.locale());
        Seen before = seen;
        if (before == null || !before.isSame(now)) {
            seen = now;
            drawing = draw(input, measure, report);
        }
        return drawing;
    }

    private Drawing draw(DrawingInput input, TextMeasure measure, Report report) {
        DrawingBuilder builder = new DrawingBuilder(measure);
        LedgerDrawing blocks = new LedgerDrawing(builder, input, markedNow());
        Predicate<String> isShown = shownFor(input.selection(), input.snapshot());
        double y = MARGIN / 2;
        for (ProducerReport producer : report.producers()) {
            y = isShown.test(producer.producer()) ? blocks.producer(producer, y) + BLOCK_GAP : y;
        }
        for (ConsumerReport consumer : report.consumers()) {
            y = isShown.test(consumer.consumer()) ? blocks.consumer(consumer, y) + BLOCK_GAP : y;
        }
        return builder.drawing(input.width(), Math.max(0, y + MARGIN / 2 - BLOCK_GAP));
    }

    @Override
    public boolean isButton(DrawnElement element) {
        return element.value() instanceof CountedRecords;
    }
}
