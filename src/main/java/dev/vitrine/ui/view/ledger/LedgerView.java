package dev.vitrine.ui.view.ledger;

import static dev.vitrine.support.text.Texts.english;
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
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.view.View;

import javafx.scene.Node;
import javafx.scene.control.Button;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Shows what happened to every record that the built-in producers sent and the built-in consumers
/// read. A click on a count highlights these records in all views; another click removes the
/// highlight.
public final class LedgerView implements View {
    static final double MARGIN = 16;
    private static final double BLOCK_GAP = 14;

    static final Paint GROUND = Paint.of(Colour.STAGE);

    private final LedgerPort port;
    private final Consumer<RecordHighlight> onMark;
    private final List<Node> tools;
    private RecordHighlight own = RecordHighlight.NONE;
    private RecordHighlight highlight = RecordHighlight.NONE;
    private @Nullable CountedRecords marked;
    private @Nullable Seen seen;
    private Drawing drawing = Drawing.EMPTY;

    /// @param onMark highlights records in all views
    public LedgerView(LedgerPort port, Consumer<RecordHighlight> onMark) {
        this.port = port;
        this.onMark = onMark;
        Button audit = new Button();
        LiveText.setText(audit, english("Check the logs now"));
        audit.setId("ledger-audit");
        LiveText.setTip(
                audit,
                english(
                        "Reads the partitions again to find lost and duplicate records."
                                + " This also happens after each election or truncation."));
        audit.setOnAction(event -> port.audit());
        tools = List.of(audit);
    }

    @Override
    public String id() {
        return "ledger";
    }

    @Override
    public String title() {
        return say("Ledger");
    }

    @Override
    public String purpose() {
        return say("What happened to every record that Vitrine's own clients sent or read");
    }

    @Override
    public List<Node> tools() {
        return tools;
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
            onMark.accept(RecordHighlight.NONE);
            return true;
        }
        marked = records;
        own =
                marks(
                        say("%s from %s", element.text(), records.producer()),
                        records.areLost(),
                        port.fates(records::includes));
        onMark.accept(own);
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
            double height,
            @Nullable Subject selection,
            RecordHighlight highlight,
            Palette palette,
            Locale language) {
        @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
        boolean isSame(Seen other) {
            return report == other.report
                    && clients == other.clients
                    && width == other.width
                    && height == other.height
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
                        input.height(),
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
        if (report.producers().isEmpty() && report.consumers().isEmpty()) {
            builder.emptyMessage(
                    input.width(),
                    input.height(),
                    say("Vitrine's own clients have not sent or read any records yet."));
            return builder.drawing(input.width(), input.height());
        }
        LedgerDrawing blocks = new LedgerDrawing(builder, input, markedNow());
        double y = MARGIN / 2;
        for (ProducerReport producer : report.producers()) {
            y = blocks.producer(producer, y) + BLOCK_GAP;
        }
        for (ConsumerReport consumer : report.consumers()) {
            y = blocks.consumer(consumer, y) + BLOCK_GAP;
        }
        return builder.drawing(input.width(), Math.max(input.height(), y + MARGIN / 2 - BLOCK_GAP));
    }
}
