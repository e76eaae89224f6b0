package dev.vitrine.ui.view.why;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Diagnostics;
import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.view.TextCanvas;
import dev.vitrine.ui.view.View;
import dev.vitrine.ui.view.WhyLink;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// Shows the [Findings] about the selection. If the selection does not wait, the view explains its
/// last change: the chain of causes back to the first cause, and below it other known causes. The
/// end of each chain says why it ends there.
///
/// While nothing is selected, the view explains the newest open incident of a group, else the last
/// election.
///
/// Selecting a subject from the chain keeps the chain.
public final class WhyView implements View {
    private static final double TOP = 19;
    private static final double ROW = 29;
    private static final double SPINE = 22;
    private static final double TIME = 96;
    private static final double DOT = 4.5;
    private static final double WAIT_ROW = 24;
    private static final double INDENT = 16;

    /// The line of the activity log that is explained; null if the question is about something
    /// else.
    private @Nullable ActivityLine line;

    private long askedSeq = ClusterChange.UNKNOWN;
    private @Nullable Subject asked;
    private @Nullable CauseChain chain;
    private List<ClusterChange> seen = List.of();
    private Runnable redraw = () -> {};
    private Consumer<RecordPlace> onRecord = _ -> {};

    /// The lines that say why [#asked] waits, or that it does not; empty when the question is about
    /// a change.
    private List<WaitLine> waits = List.of();

    /// Whether the lines in `waits` explain a wait. Otherwise they only describe the subject.
    private boolean isWaiting;

    private @Nullable Snapshot waitsOf;
    private @Nullable Locale waitsIn;

    @Override
    public String id() {
        return "why";
    }

    @Override
    public String title() {
        return say("Why?");
    }

    @Override
    public String purpose() {
        return say("Why something waits or has changed, step by step, and which setting matters");
    }

    @Override
    public boolean hasOwnHeight() {
        return true;
    }

    @Override
    public void onChange(Runnable redraw) {
        this.redraw = redraw;
    }

    /// @param onRecord opens the record that a finding points at
    public void setOnRecord(Consumer<RecordPlace> onRecord) {
        this.onRecord = onRecord;
    }

    @Override
    public String describe(Snapshot snapshot) {
        CauseChain now = shownChain();
        if (now == null && waits.isEmpty()) {
            return say("Why? Select something that changed");
        }
        StringBuilder words = new StringBuilder(say("Why?"));
        for (WaitLine each : waits) {
            words.append('\n').append(each.text());
        }
        for (Chain each : now == null ? List.<Chain>of() : chains(now)) {
            String template = each.of < 0 ? "%s" : english("And because %s");
            for (ClusterChange link : each.links) {
                boolean isFirst = each.of < 0 && link.equals(each.links.getFirst());
                words.append(isFirst && !waits.isEmpty() ? '\n' : ' ');
                words.append(say(template, sentence(link))).append('.');
                template = english("Because %s");
            }
            words.append(' ').append(ending(each.end));
        }
        return words.toString();
    }

    /// @param of the row of the effect that this chain explains; -1 for the main chain
    /// @param first the text template for its first link
    private record Chain(int of, String first, List<ClusterChange> links, CauseChain.End end) {}

    /// The main chain, then the others.
    private static List<Chain> chains(CauseChain why) {
        List<Chain> chains = new ArrayList<>();
        chains.add(new Chain(-1, "%s", why.links(), why.end()));
        for (CauseChain.Other other : why.others()) {
            chains.add(
                    new Chain(other.of(), english("and because %s"), other.links(), other.end()));
        }
        return chains;
    }

    /// Explains a line of the activity log.
    public void ask(ActivityLine line) {
        this.line = line;
        askedSeq = ClusterChange.UNKNOWN;
        askAnew();
    }

    /// Explains a change, given by its number.
    public void ask(long happening) {
        askedSeq = happening;
        line = null;
        askAnew();
    }

    /// Shows the findings about a subject that need not be selected, such as the whole cluster.
    public void ask(Subject subject) {
        askOfSelection();
        asked = subject;
        redraw.run();
    }

    /// Explains why the selection waits, or its last change.
    public void askOfSelection() {
        line = null;
        askedSeq = ClusterChange.UNKNOWN;
        askAnew();
    }

    private void askAnew() {
        asked = null;
        chain = null;
        waits = List.of();
        redraw.run();
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        TextCanvas canvas = new TextCanvas(input, measure);
        follow(input.snapshot().diagnostics(), input.selection());
        followWaits(input.snapshot());
        double y = TOP;
        for (int i = 0; i < waits.size(); i++) {
            waitLine(canvas, i, y);
            y += WAIT_ROW;
        }
        CauseChain now = shownChain();
        if (now == null) {
            if (waits.isEmpty()) {
                canvas.middle(emptyText(input.selection()));
            }
            return canvas.drawing.drawing(input.width(), Math.max(input.height(), y - 9));
        }
        y += waits.isEmpty() ? 0 : ROW - WAIT_ROW;
        List<Double> rows = new ArrayList<>();
        for (Chain each : chains(now)) {
            spine(canvas, y, y + ROW * each.links.size() - 8);
            if (each.of >= 0) {
                branch(canvas, rows.get(each.of), y);
            }
            for (int i = 0; i < each.links.size(); i++) {
                link(canvas, now, each, i, rows.size(), y);
                rows.add(y);
                y += ROW;
            }
            end(canvas, each, y - 2);
            y += ROW - 6;
        }
        return canvas.drawing.drawing(input.width(), Math.max(input.height(), y - 9));
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    private void followWaits(Snapshot snapshot) {
        Subject subject = asked;
        if (subject == null || line != null || askedSeq >= 0) {
            waits = List.of();
        } else if (waits.isEmpty() || snapshot != waitsOf || !Texts.locale().equals(waitsIn)) {
            Findings findings = Findings.of(snapshot);
            waits = WaitLine.of(snapshot, findings, subject);
            isWaiting = findings.about(subject).stream().anyMatch(Finding::isWait);
        }
        waitsOf = snapshot;
        waitsIn = Texts.locale();
    }

    /// The chain of the last change, or null if it is hidden. Below the reasons of a wait, the last
    /// change would read like one more reason. An error that a client got does belong there. The
    /// start of a running client explains nothing.
    private @Nullable CauseChain shownChain() {
        CauseChain now = chain;
        if (now == null || waits.isEmpty()) {
            return now;
        }
        ClusterChange.Kind kind = now.links().getFirst().kind();
        boolean isShown =
                switch (kind) {
                    case ERROR -> true;
                    case CLIENT, TRANSACTION -> false;
                    // A group that only has nothing to read still explains its last rebalance.
                    case GROUP, MEMBER -> waits.stream().allMatch(each -> each.depth() <= 1);
                    default -> waits.size() == 1 || !isWaiting;
                };
        return asked instanceof Subject.OfNode || (isShown && !(asked instanceof Subject.OfCluster))
                ? now
                : null;
    }

    private void waitLine(TextCanvas canvas, int row, double y) {
        WaitLine shown = waits.get(row);
        double x = TextCanvas.MARGIN;
        Subject subject = TextCanvas.selectable(shown.about());
        Box box = new Box(x - 4, y - WAIT_ROW / 2, canvas.input.width() - 2 * x + 8, WAIT_ROW);
        canvas.mark(box, subject);
        canvas.text(x + SPINE + 6, y, TIME - 8, shown.time(), TextStyle.SMALL, Colour.MUTED);
        double dot = x + SPINE + 6 + TIME + DOT + shown.depth() * INDENT;
        if (shown.effect() >= 0) {
            double from = y - (row - shown.effect()) * WAIT_ROW + DOT + 3;
            Paint paint = Paint.of(Colour.FAINT);
            canvas.drawing.add(new Shape.Line(dot - INDENT, from, dot - INDENT, y, 1, paint));
            canvas.drawing.add(new Shape.Line(dot - INDENT, y, dot, y, 1, paint));
        }
        Colour colour =
                shown.depth() == 0 ? Colour.ACCENT : shown.isRoot() ? Colour.WARNING : Colour.FAINT;
        canvas.drawing.add(
                new Shape.Dot(dot, y, DOT, Paint.of(colour), TextCanvas.GROUND, DOT + 3));
        TextStyle style = shown.depth() == 0 ? TextStyle.STRONG : TextStyle.BODY;
        drawSentence(
                canvas, dot + DOT + 8, y, shown.text(), style, shown.reason(), shown.setting());
        String more = (shown.reason() + " " + shown.setting()).strip();
        canvas.drawing.add(
                new DrawnElement(
                                "wait-" + row,
                                DrawnElement.Role.NOTE,
                                shown.text(),
                                shown.isRoot() ? "ROOT" : shown.depth() == 0 ? "STATE" : "CAUSE",
                                shown.text()
                                        + (more.isEmpty() ? "" : ": " + more)
                                        + "\n"
                                        + shown.time(),
                                box,
                                subject)
                        .with(shown.record()));
    }

    private static void spine(TextCanvas canvas, double top, double bottom) {
        double x = TextCanvas.MARGIN + SPINE / 2;
        canvas.drawing.add(new Shape.Line(x, top, x, bottom, 2, Paint.of(Colour.FAINT)));
    }

    /// Draws a connector at the left, from a link down to another of its causes.
    private static void branch(TextCanvas canvas, double from, double to) {
        double right = TextCanvas.MARGIN + SPINE / 2;
        double left = TextCanvas.MARGIN + 1;
        Paint paint = Paint.of(Colour.FAINT);
        canvas.drawing.add(new Shape.Line(left, from, right, from, 2, paint));
        canvas.drawing.add(new Shape.Line(left, from, left, to, 2, paint));
        canvas.drawing.add(new Shape.Line(left, to, right, to, 2, paint));
    }

    /// A click on the last link of a chain with earlier causes explains this link.
    @Override
    public boolean pressed(DrawnElement element) {
        if (element.value() instanceof RecordLink(RecordPlace place)) {
            onRecord.accept(place);
            return true;
        }
        if (!(element.value() instanceof WhyLink(long change))) {
            return false;
        }
        ask(change);
        return true;
    }

    /// Updates the chain after new changes, or when a subject outside the chain is selected.
    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    private void follow(Diagnostics diagnostics, @Nullable Subject selection) {
        List<ClusterChange> happenings = diagnostics.changes();
        boolean elsewhere = selection != null && !selection.equals(asked) && !isInChain(selection);
        boolean unasked = line == null && askedSeq < 0;
        if (elsewhere && (asked != null || unasked)) {
            line = null;
            askedSeq = ClusterChange.UNKNOWN;
            chain = null;
            waits = List.of();
        }
        if (chain != null && happenings == seen) {
            return;
        }
        boolean fresh = chain == null && waits.isEmpty();
        seen = happenings;
        ActivityLine askedLine = line;
        if (askedLine != null) {
            chain = keep(CauseChain.of(happenings, askedLine));
        } else if (askedSeq >= 0) {
            ClusterChange first = CauseChain.find(happenings, askedSeq);
            chain = keep(first == null ? null : CauseChain.of(happenings, first));
        } else if (fresh && selection != null) {
            chain = CauseChain.ofLast(happenings, selection);
        } else if (asked != null) {
            chain = keep(CauseChain.ofLast(happenings, asked));
        } else {
            chain = keep(defaultChain(diagnostics));
        }
        if (fresh && (selection != null || !(asked instanceof Subject.OfCluster))) {
            asked = selection;
        }
    }

    /// The most interesting change while nothing is selected: the newest open incident of a group,
    /// else the last election.
    private static @Nullable CauseChain defaultChain(Diagnostics diagnostics) {
        List<ClusterChange> happenings = diagnostics.changes();
        for (Incident each : diagnostics.incidents().reversed()) {
            if (each.lasts() && each.about() instanceof Subject.OfGroup) {
                CauseChain why = CauseChain.ofLast(happenings, each.about());
                if (why != null) {
                    return why;
                }
            }
        }
        for (ClusterChange each : happenings.reversed()) {
            if (each.kind() == ClusterChange.Kind.LEADER
                    || each.kind() == ClusterChange.Kind.CONTROLLER) {
                return CauseChain.of(happenings, each);
            }
        }
        return null;
    }

    /// Keeps the old chain when its changes are no longer in the snapshot.
    private @Nullable CauseChain keep(@Nullable CauseChain found) {
        return found == null ? chain : found;
    }

    private boolean isInChain(Subject subject) {
        CauseChain now = shownChain();
        return waits.stream()
                        .filter(each -> isWaiting || each.depth() > 0)
                        .anyMatch(each -> each.about().equals(subject))
                || (now != null
                        && chains(now).stream()
                                .flatMap(each -> each.links.stream())
                                .anyMatch(link -> link.about().equals(subject)));
    }

    private String emptyText(@Nullable Subject selection) {
        if (line != null) {
            return say("No cause is recorded for that line, or it is no longer kept");
        }
        return say(
                selection == null
                        ? "Select something that changed, or a line of what happened"
                        : "No recent change is recorded");
    }

    /// @param row the row number, counted over all chains
    private static void link(
            TextCanvas canvas, CauseChain why, Chain of, int index, int row, double y) {
        ClusterChange link = of.links.get(index);
        boolean isLast = index == of.links.size() - 1;
        boolean root = isLast && of.end == CauseChain.End.ROOT;
        boolean hasEarlier = isLast && of.end == CauseChain.End.LONGER;
        double x = TextCanvas.MARGIN;
        Subject subject = TextCanvas.selectable(link.about());
        Box box = new Box(x - 4, y - ROW / 2 + 2, canvas.input.width() - 2 * x + 8, ROW - 4);
        canvas.mark(box, subject);
        Colour colour = row == 0 ? Colour.ACCENT : root ? Colour.WARNING : Colour.FAINT;
        canvas.drawing.add(
                new Shape.Dot(x + SPINE / 2, y, DOT, Paint.of(colour), TextCanvas.GROUND, DOT + 3));
        String time = time(why, link);
        canvas.text(x + SPINE + 6, y, TIME - 8, time, TextStyle.SMALL, Colour.MUTED);
        String words = say(index == 0 ? of.first : "because %s", link.message());
        TextStyle style = row == 0 ? TextStyle.STRONG : TextStyle.BODY;
        drawSentence(
                canvas,
                x + SPINE + 6 + TIME,
                y,
                words,
                style,
                Texts.say(link.because()),
                link.setting());
        canvas.drawing.add(
                new DrawnElement(
                                "why-" + row,
                                DrawnElement.Role.NOTE,
                                words,
                                root ? "ROOT" : row == 0 ? "CHANGE" : "CAUSE",
                                sentence(link) + (time.isEmpty() ? "" : "\n" + time),
                                box,
                                subject)
                        .with(hasEarlier ? new WhyLink(link.seq()) : null));
    }

    private static void drawSentence(
            TextCanvas canvas,
            double left,
            double y,
            String words,
            TextStyle style,
            String reason,
            String setting) {
        double right = canvas.input.width() - TextCanvas.MARGIN;
        double chip =
                setting.isEmpty()
                        ? 0
                        : Math.min(
                                canvas.drawing.width(setting, TextStyle.MONO) + 18,
                                (right - left) / 2);
        double end = canvas.text(left, y, right - left - chip - 8, words, style, Colour.TEXT);
        if (!reason.isEmpty()) {
            end =
                    canvas.text(
                            end + 10,
                            y,
                            right - end - 10 - chip - 8,
                            reason,
                            TextStyle.SMALL,
                            Colour.MUTED);
        }
        if (chip > 0) {
            chip(canvas, setting, Math.max(end + 10, left), y, chip);
        }
    }

    private static void chip(TextCanvas canvas, String setting, double x, double y, double width) {
        Box box = new Box(x, y - 10, width, 20);
        canvas.drawing.add(
                new Shape.Plate(
                        box, 5, TextCanvas.GROUND, Paint.of(Colour.ACCENT), 1, Shape.Dash.SOLID));
        canvas.text(box.x() + 8, y, width - 14, setting, TextStyle.MONO, Colour.TEXT);
    }

    private static String sentence(ClusterChange link) {
        String reason = Texts.say(link.because()) + " " + link.setting();
        return Texts.say(link.message()) + (reason.isBlank() ? "" : ": " + reason.strip());
    }

    private static String time(CauseChain why, ClusterChange link) {
        ClusterChange change = why.links().getFirst();
        if (link.seq() == change.seq()) {
            return say("this change");
        }
        long before = change.atMs() - link.atMs();
        return before <= 0 ? say("at the same time") : say("%s earlier", TextCanvas.brief(before));
    }

    private static void end(TextCanvas canvas, Chain of, double y) {
        String words = ending(of.end);
        double x = TextCanvas.MARGIN + SPINE + 6;
        double right =
                canvas.text(
                        x,
                        y,
                        canvas.input.width() - x - TextCanvas.MARGIN,
                        words,
                        TextStyle.SMALL,
                        Colour.MUTED);
        canvas.element(
                of.of < 0 ? "why-end" : "why-end-of-" + of.links.getFirst().seq(),
                DrawnElement.Role.NOTE,
                words,
                of.end.name(),
                words,
                new Box(x, y - 8, Math.max(1, right - x), 16));
    }

    private static String ending(CauseChain.End end) {
        return switch (end) {
            case ROOT -> say("This is the first cause.");
            case UNKNOWN -> say("No earlier cause is known.");
            case FORGOTTEN ->
                    say(
                            "The cause is older than the last %s changes. Older ones are not kept.",
                            NumberFormats.grouped(SnapshotLimits.CHANGES_MAX));
            case MET -> say("This cause is explained above.");
            case LONGER -> say("There are earlier causes. Click the last line to see them.");
        };
    }
}
