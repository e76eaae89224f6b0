package dev.vitrine.ui.view.timeline;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Timeline.LifeChange;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.NodeStateText;
import dev.vitrine.ui.view.TimeAxis;
import dev.vitrine.ui.view.timeline.TimelineRows.Kind;
import dev.vitrine.ui.view.timeline.TimelineRows.Row;

import java.util.List;
import java.util.Map;

/// Draws the lifelines of nodes, clients and groups with their names and states.
final class TimelineLifelines {
    /// The width of the column with the names.
    static final double NAMES = 118;

    static final double MARGIN = 14;
    static final double LINE = 4;

    /// The distance of a label from its lifeline.
    static final double LABEL_RISE = 11;

    private static final Paint GROUND = Paint.of(Colour.STAGE);

    /// The state of a lifeline at its end.
    ///
    /// @param name the state of its drawn element
    /// @param text the translated state, for the tooltip
    private record State(String name, String text) {}

    private final DrawingBuilder drawing;
    private final TimeAxis axis;
    private final LabelPlacer labels;
    private final DrawingInput input;
    private final Snapshot snapshot;
    private final Map<String, Double> levels;

    /// @param levels the y of each lifeline, by its key
    TimelineLifelines(
            DrawingBuilder drawing,
            TimeAxis axis,
            LabelPlacer labels,
            DrawingInput input,
            Map<String, Double> levels) {
        this.drawing = drawing;
        this.axis = axis;
        this.labels = labels;
        this.input = input;
        this.snapshot = input.snapshot();
        this.levels = levels;
    }

    void draw(TimelineRows rows) {
        rows.rows().values().forEach(this::draw);
    }

    private void draw(Row row) {
        double y = levels.getOrDefault(row.key(), -1.0);
        boolean isSelected = row.subject().equals(input.selection());
        TextStyle style = isSelected ? TextStyle.STRONG : TextStyle.BODY;
        String name = drawing.fitName(row.name(), NAMES - MARGIN - 10, style);
        if (isSelected) {
            drawing.add(
                    new Shape.Plate(
                            new Box(4, y - 10, 3, 20),
                            1.5,
                            Paint.of(Colour.ACCENT),
                            null,
                            0,
                            Shape.Dash.SOLID));
        }
        drawing.label(MARGIN, y, name, style, Colour.TEXT, GROUND);
        State state =
                switch (row.kind()) {
                    case NODE -> node(row, y);
                    case CLIENT -> client(row, y);
                    case GROUP -> plain(row, y, firstSeenMs(row.subject()), (double) input.nowMs());
                };
        drawing.add(
                new DrawnElement(
                        "line-" + row.key().replace(' ', '-'),
                        switch (row.kind()) {
                            case NODE -> DrawnElement.Role.BROKER;
                            case CLIENT -> DrawnElement.Role.CLIENT;
                            case GROUP -> DrawnElement.Role.GROUP;
                        },
                        row.name(),
                        state.name(),
                        row.kind() == Kind.GROUP
                                ? say("Group %s", row.name())
                                : row.name() + ": " + state.text(),
                        new Box(0, y - 12, NAMES - 4, 24),
                        row.subject()));
    }

    private static State here() {
        return new State("HERE", say("connected"));
    }

    private static State disconnected() {
        return new State("GONE", say("disconnected"));
    }

    private State plain(Row row, double y, double fromMs, double toMs) {
        double left = axis.x(Math.max(axis.fromMs(), fromMs));
        double right = axis.x(Math.min(axis.toMs(), toMs));
        Colour colour = row.kind() == Kind.GROUP ? Colour.ACCENT : Colour.MUTED;
        if (right > left) {
            drawing.add(
                    new Shape.Plate(
                            new Box(left, y - 1, right - left, 2),
                            1,
                            Paint.mix(colour, 0.45, Colour.STAGE),
                            null,
                            0,
                            Shape.Dash.SOLID));
        }
        return here();
    }

    private State client(Row row, double y) {
        ClientView client = snapshot.client(((Subject.OfClient) row.subject()).client());
        if (client == null) {
            return disconnected();
        }
        double end = client.isHere() ? input.nowMs() : client.goneAtMs();
        plain(row, y, firstSeenMs(row.subject()), end);
        if (!client.isHere()) {
            gone(y, end, axis.toMs(), say("disconnected"), Colour.MUTED);
            return disconnected();
        }
        return here();
    }

    /// The time of the first event about a subject. If old events are no longer kept, the lifeline
    /// starts at the left edge.
    private double firstSeenMs(Subject subject) {
        List<ActivityLine> story = snapshot.activity();
        if (story.isEmpty() || story.getFirst().seq() > 0) {
            return axis.fromMs();
        }
        for (ActivityLine line : story) {
            if (line.about().equals(subject)) {
                return line.atMs();
            }
        }
        return axis.fromMs();
    }

    private State node(Row row, double y) {
        int id = ((Subject.OfNode) row.subject()).node();
        List<LifeChange> changes =
                snapshot.timeline().lives().stream().filter(each -> each.node() == id).toList();
        for (int i = 0; i < changes.size(); i++) {
            LifeChange change = changes.get(i);
            double toMs = i + 1 < changes.size() ? changes.get(i + 1).atMs() : input.nowMs();
            stretch(change, y, Math.min(toMs, axis.toMs()), i > 0);
        }
        if (changes.isEmpty()) {
            return new State("UNKNOWN", say("unknown"));
        }
        NodeState last = changes.getLast().state();
        return new State(last.name(), NodeStateText.of(last));
    }

    private void stretch(LifeChange change, double y, double toMs, boolean isChange) {
        double left = axis.x(Math.max(axis.fromMs(), (double) change.atMs()));
        double right = axis.x(toMs);
        if (right <= left) {
            return;
        }
        switch (change.state()) {
            case RUNNING ->
                    drawing.add(
                            new Shape.Plate(
                                    new Box(left, y - LINE / 2, right - left, LINE),
                                    LINE / 2,
                                    Paint.mix(Colour.GOOD, 0.5, Colour.STAGE),
                                    null,
                                    0,
                                    Shape.Dash.SOLID));
            case PAUSED, STOPPING ->
                    drawing.add(
                            new Shape.Wire(
                                    left,
                                    y,
                                    right,
                                    y,
                                    LINE,
                                    Paint.mix(Colour.WARNING, 0.6, Colour.STAGE),
                                    Shape.Dash.DASHED));
            case STOPPED -> gone(y, (double) change.atMs(), toMs, "", Colour.MUTED);
            case KILLED, POWER_LOST, DISK_FAILED, FAILED, UNREACHABLE ->
                    gone(y, (double) change.atMs(), toMs, "", Colour.DANGER);
        }
        boolean isWorth = isChange && change.state() != NodeState.RUNNING;
        if (isWorth && axis.shows(change.atMs())) {
            String word = NodeStateText.of(change.state());
            Colour colour = change.state().isUp() ? Colour.WARNING_TEXT : Colour.DANGER_TEXT;
            labels.write(left + 6, y + LABEL_RISE, word, TextStyle.SMALL_STRONG, colour);
        }
    }

    private void gone(double y, double fromMs, double toMs, String word, Colour colour) {
        double left = axis.x(Math.max(axis.fromMs(), fromMs));
        double right = axis.x(Math.min(axis.toMs(), toMs));
        if (right > left) {
            drawing.add(
                    new Shape.Wire(
                            left,
                            y,
                            right,
                            y,
                            2,
                            Paint.mix(colour, 0.7, Colour.STAGE),
                            Shape.Dash.DOTTED));
            if (!word.isEmpty()) {
                labels.write(left + 6, y + LABEL_RISE, word, TextStyle.SMALL, colour);
            }
        }
    }
}
