package dev.vitrine.picture.details.transactions;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.model.projection.snapshot.TransactionView;
import dev.vitrine.model.projection.snapshot.TransactionView.Step;
import dev.vitrine.picture.details.TextCanvas;
import dev.vitrine.picture.details.TimeAxis;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;

/// Draws one transactional id: its producer and its state machine at the left, and its transactions
/// on the time axis.
final class TransactionRow {
    static final double HEIGHT = 70;

    private static final double BAR = 24;
    private static final double NARROWEST = 2;
    private static final double ARROW = 12;

    private final TextCanvas canvas;
    private final TimeAxis axis;
    private final TransactionView transaction;
    private final double names;

    /// @param names the width of the column left of the axis
    TransactionRow(TextCanvas canvas, TimeAxis axis, TransactionView transaction, double names) {
        this.canvas = canvas;
        this.axis = axis;
        this.transaction = transaction;
        this.names = names;
    }

    void draw(double top) {
        double x = TextCanvas.MARGIN;
        String id = transaction.transactionalId();
        canvas.text(x, top + 10, names, id, TextStyle.STRONG, Colour.TEXT);
        String producer =
                say(
                        "producer %s, epoch %s, coordinator: broker %s",
                        transaction.producerId(),
                        transaction.producerEpoch(),
                        transaction.coordinator());
        String brief =
                say("producer %s, epoch %s", transaction.producerId(), transaction.producerEpoch());
        canvas.text(x, top + 27, names, brief, TextStyle.SMALL, Colour.MUTED);
        states(x, top + 47);
        canvas.element(
                "transaction-" + id,
                DrawnElement.Role.NOTE,
                id,
                transaction.state().name(),
                tip(producer),
                new Box(x, top, names, HEIGHT - 6));
        steps(top + 6);
    }

    private String tip(String producer) {
        StringBuilder tip = new StringBuilder(transaction.transactionalId());
        tip.append(": ").append(transaction.state().text()).append('\n').append(producer);
        if (!transaction.partitions().isEmpty()) {
            tip.append('\n').append(text(transaction.partitions()));
        }
        return tip.toString();
    }

    // ---- the state machine ----------------------------------------------------------------------

    /// Draws the states that a transaction passes, with the current state filled. If they do not
    /// all fit, only the current state is drawn.
    private void states(double x, double y) {
        TransactionState now = transaction.state();
        List<String> all =
                List.of(
                        TransactionState.EMPTY.text(),
                        TransactionState.ONGOING.text(),
                        now.isPrepared() ? now.text() : say("Prepare"),
                        isComplete(now) ? now.text() : say("Complete"));
        int current =
                now == TransactionState.EMPTY
                        ? 0
                        : now == TransactionState.ONGOING ? 1 : now.isPrepared() ? 2 : 3;
        double width =
                all.stream()
                        .mapToDouble(
                                each -> canvas.drawing.badgeWidth(each, TextStyle.SMALL) + ARROW)
                        .sum();
        if (width - ARROW > names) {
            state(x, y, all.get(current), true);
            return;
        }
        double left = x;
        for (int i = 0; i < all.size(); i++) {
            if (i > 0) {
                canvas.drawing.add(
                        new Shape.Line(
                                left + 2, y, left + ARROW - 2, y, 1, Paint.of(Colour.FAINT)));
                left += ARROW;
            }
            left = state(left, y, all.get(i), i == current);
        }
    }

    /// Draws the badge of one state.
    ///
    /// @return the x coordinate of its right end
    private double state(double x, double y, String name, boolean isCurrent) {
        Colour colour = colour(transaction.state());
        return canvas.drawing
                .badge(
                        x,
                        y,
                        TextCanvas.BADGE,
                        name,
                        TextStyle.SMALL,
                        isCurrent ? Colour.TEXT : Colour.MUTED,
                        isCurrent ? Paint.mix(colour, 0.25, Colour.STAGE) : TextCanvas.GROUND,
                        Paint.of(isCurrent ? colour : Colour.CARD_BORDER),
                        Shape.Dash.SOLID)
                .right();
    }

    private static boolean isComplete(TransactionState state) {
        return state == TransactionState.COMPLETE_COMMIT
                || state == TransactionState.COMPLETE_ABORT;
    }

    private static Colour colour(TransactionState state) {
        return switch (state) {
            case EMPTY -> Colour.FAINT;
            case ONGOING -> Colour.ACCENT;
            case PREPARE_COMMIT, COMPLETE_COMMIT -> Colour.GOOD;
            case PREPARE_ABORT, COMPLETE_ABORT -> Colour.DANGER;
        };
    }

    // ---- over time ------------------------------------------------------------------------------

    private void steps(double top) {
        List<Step> steps = transaction.steps();
        int first = 0;
        while (first < steps.size()) {
            int last = first;
            // Each partition that is added to an open transaction is a step. Draw these steps as
            // one bar.
            while (last + 1 < steps.size()
                    && steps.get(first).state() == TransactionState.ONGOING
                    && steps.get(last + 1).state() == TransactionState.ONGOING) {
                last++;
            }
            long untilMs = last + 1 < steps.size() ? steps.get(last + 1).atMs() : axis.nowMs();
            Step step = steps.get(last);
            if (axis.shows(steps.get(first).atMs(), untilMs)) {
                step(step, steps.get(first).atMs(), untilMs, top);
            }
            first = last + 1;
        }
    }

    private void step(Step step, long fromMs, long untilMs, double top) {
        double x = axis.clampedX(fromMs);
        double width = Math.max(NARROWEST, axis.clampedX(untilMs) - x);
        Box box = new Box(x, top, width, BAR);
        Paint paint = Paint.of(colour(step.state()));
        switch (step.state()) {
            case ONGOING -> {
                Paint fill = Paint.mix(Colour.ACCENT, 0.25, Colour.STAGE);
                canvas.drawing.add(new Shape.Plate(box, 3, fill, paint, 1, Shape.Dash.SOLID));
                String all = text(step.partitions());
                String count = say("%s partitions", step.partitions().size());
                write(box, Colour.TEXT, fill, say("open: %s", all), all, count);
            }
            case PREPARE_COMMIT, PREPARE_ABORT ->
                    canvas.drawing.add(
                            new Shape.Cells(
                                    box, width, 1, Shape.Look.HATCHED, paint, TextCanvas.GROUND));
            case COMPLETE_COMMIT, COMPLETE_ABORT -> {
                end(x, top, paint);
                boolean committed = step.state() == TransactionState.COMPLETE_COMMIT;
                write(
                        box,
                        committed ? Colour.GOOD_TEXT : Colour.DANGER_TEXT,
                        TextCanvas.GROUND,
                        say(committed ? "committed" : "aborted"));
            }
            case EMPTY -> {
                end(x, top, paint);
                write(
                        box,
                        Colour.MUTED,
                        TextCanvas.GROUND,
                        say("new producer, epoch %s", step.producerEpoch()),
                        say("epoch %s", step.producerEpoch()));
            }
        }
        canvas.element(
                "transaction-" + transaction.transactionalId() + "-" + fromMs + "-" + step.state(),
                DrawnElement.Role.NOTE,
                step.state().text(),
                step.state().name(),
                tip(step, fromMs, untilMs),
                box);
    }

    private void end(double x, double top, Paint paint) {
        double at = Math.round(x);
        canvas.drawing.add(new Shape.Line(at, top, at, top + BAR, 2, paint));
    }

    /// Writes the first text that fits.
    private void write(Box box, Colour colour, Paint on, String... texts) {
        for (String text : texts) {
            if (canvas.drawing.width(text, TextStyle.SMALL) <= box.width() - 10) {
                canvas.drawing.label(box.x() + 6, box.centreY(), text, TextStyle.SMALL, colour, on);
                return;
            }
        }
    }

    private String tip(Step step, long fromMs, long untilMs) {
        String tip =
                say(
                        "%s for %s, producer epoch %s",
                        step.state().text(),
                        NumberFormats.duration(untilMs - fromMs),
                        step.producerEpoch());
        if (!step.partitions().isEmpty()) {
            tip += "\n" + text(step.partitions());
        }
        if (!step.why().equals(Reason.NONE)) {
            tip += "\n" + say("Because %s", ReasonText.message(step.why()));
        }
        return tip;
    }

    private static String text(List<TopicPartition> partitions) {
        return String.join(", ", partitions.stream().map(TopicPartition::toString).toList());
    }
}
