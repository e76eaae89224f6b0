package dev.vitrine.picture.details.transactions;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.TransactionView;
import dev.vitrine.picture.details.TextCanvas;
import dev.vitrine.picture.details.TimeAxis;
import dev.vitrine.picture.details.TimeWindow;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.SubjectText;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// The state and the transactions of the selected client's transactional id. For the cluster, those
/// of all ids.
///
/// ```text
/// TRANSACTIONAL ID                              00:05       00:10
/// shop-payments                                 ▒open: orders-0 payments-1▒ committed
/// producer 7, epoch 3, coordinator broker 2
/// Empty → [Ongoing] → Prepare → Complete
/// ```
public final class TransactionsPicture implements DrawingSource {
    private static final long IDLE_MS = 10_000;
    private static final double NAME_WIDTH = 330;
    private static final double NAME_WIDTH_MIN = 170;
    private static final double NAME_SHARE = 0.3;
    private static final double HEAD = 34;

    /// The maximum number of ids in the picture. The table beside it has all.
    private static final int ROWS_MAX = 12;

    private final LongSupplier runStartMs;
    private final TimeWindow time = new TimeWindow("transactions");
    private long sinceMs;

    /// @param runStartMs supplies the start time of the shown run
    public TransactionsPicture(LongSupplier runStartMs) {
        this.runStartMs = runStartMs;
    }

    @Override
    public String id() {
        return "transactions";
    }

    @Override
    public String describe(Snapshot snapshot) {
        List<TransactionView> all = snapshot.transactions();
        if (all.isEmpty()) {
            return say("Transactions: none yet");
        }
        long open = all.stream().filter(each -> each.state() == TransactionState.ONGOING).count();
        return say("%s transactional ids, %s open transactions", all.size(), open);
    }

    @Override
    public boolean moved(Gesture gesture) {
        return time.moved(gesture, sinceMs);
    }

    @Override
    public boolean pressed(DrawnElement element) {
        return time.pressed(element);
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        TextCanvas canvas = new TextCanvas(input, measure);
        List<TransactionView> all =
                of(input.selection(), input.snapshot()).stream()
                        .sorted(Comparator.comparing(each -> isIdle(each, input.snapshot().atMs())))
                        .limit(ROWS_MAX)
                        .toList();
        if (all.isEmpty()) {
            time.clear();
            return canvas.drawing.drawing(input.width(), 0);
        }
        sinceMs =
                all.stream()
                        .filter(each -> !each.steps().isEmpty())
                        .mapToLong(each -> each.steps().getFirst().atMs())
                        .min()
                        .orElse(0);
        double names = Math.clamp(input.width() * NAME_SHARE, NAME_WIDTH_MIN, NAME_WIDTH);
        double left = TextCanvas.MARGIN + names;
        TimeAxis axis =
                time.axis(
                        left,
                        Math.max(left + 60, input.width() - TextCanvas.MARGIN),
                        runStartMs.getAsLong(),
                        input.nowMs());
        time.drawSpan(canvas.drawing, TextCanvas.MARGIN, TextCanvas.MARGIN);
        double bottom = HEAD + all.size() * TransactionRow.HEIGHT;
        axis.drawTicks(canvas.drawing, TextCanvas.MARGIN, HEAD - 6, bottom);
        double y = HEAD;
        for (TransactionView each : all) {
            new TransactionRow(canvas, axis, each, names - TextCanvas.GAP).draw(y);
            y += TransactionRow.HEIGHT;
        }
        canvas.text(
                TextCanvas.MARGIN,
                bottom + 10,
                input.width() - 2 * TextCanvas.MARGIN,
                say("A transaction ends when each of its partitions has a marker."),
                TextStyle.SMALL,
                Colour.MUTED);
        return canvas.drawing.drawing(input.width(), bottom + 10 + TextCanvas.MARGIN);
    }

    /// The transactional ids that the picture has for a selection.
    public static List<TransactionView> of(@Nullable Subject selection, Snapshot now) {
        if (selection == null) {
            return now.transactions();
        }
        List<String> ids =
                SubjectText.clientsOf(selection, now).stream()
                        .flatMap(name -> Stream.ofNullable(now.client(name)))
                        .map(client ->
                                client.outside() == null
                                        ? client.settings().getOrDefault("transactional.id", "")
                                        : client.outside().transactionalId())
                        .toList();
        return now.transactions().stream()
                .filter(each -> ids.contains(each.transactionalId()))
                .toList();
    }

    /// Idle ids are listed last, because some programs take a new id for each transaction.
    private static boolean isIdle(TransactionView id, long nowMs) {
        return id.state() != TransactionState.ONGOING
                && (id.steps().isEmpty() || nowMs - id.steps().getLast().atMs() > IDLE_MS);
    }
}
