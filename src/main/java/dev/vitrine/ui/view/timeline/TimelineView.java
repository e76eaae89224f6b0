package dev.vitrine.ui.view.timeline;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.draw.SvgPainter;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.view.TimeAxis;
import dev.vitrine.ui.view.View;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/// Requests and responses between clients and brokers, as a space-time diagram.
public final class TimelineView implements View {
    private static final double FILTER_WIDTH = 170;

    /// Saves exported files.
    public interface Saver {
        /// Asks the user for a file, and writes it.
        ///
        /// @param type the name of the file type
        /// @param fileName a suggestion, with the extension of the file type
        void save(OutputKind kind, String type, String fileName, String content);
    }

    private final Saver saver;
    private final LongConsumer goTo;
    private final LongSupplier runStartMs;
    private final TimelineViewState viewState = new TimelineViewState();
    private final ToggleTools tools = new ToggleTools();
    private Runnable onChange = () -> {};
    private @Nullable DrawingInput last;
    private @Nullable Drawing lastDrawing;

    /// @param goTo shows the run as it was at a time
    /// @param runStartMs supplies the start time of the shown run
    public TimelineView(Saver saver, LongConsumer goTo, LongSupplier runStartMs) {
        this.saver = saver;
        this.goTo = goTo;
        this.runStartMs = runStartMs;
    }

    @Override
    public String id() {
        return "timeline";
    }

    @Override
    public String title() {
        return say("Timeline");
    }

    @Override
    public String purpose() {
        return say("Requests and responses between clients and brokers, over time");
    }

    @Override
    public String describe(Snapshot snapshot) {
        int requests = snapshot.messages().size() + snapshot.nodeMessages().size();
        return say("The timeline: the last %s requests, and what happened", requests);
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        Drawing drawing =
                new TimelineDrawing(viewState, input, measure, runStartMs.getAsLong()).draw();
        last = input;
        lastDrawing = drawing;
        return drawing;
    }

    @Override
    public boolean moved(Gesture gesture) {
        switch (gesture.kind()) {
            case ZOOM -> viewState.zoom(gesture.x(), gesture.dy());
            case DRAG -> viewState.pan(gesture.dx());
            case SCROLL -> {
                boolean isSideways = Math.abs(gesture.dx()) > Math.abs(gesture.dy());
                if (!isSideways && isTallerThanViewport()) {
                    return false;
                }
                viewState.pan(isSideways ? gesture.dx() : gesture.dy());
            }
            case HOME -> {
                long startMs = runStartMs.getAsLong();
                viewState.show((double) startMs, (double) startMs + TimelineViewState.SPAN_MS);
            }
            case END -> viewState.follow(true);
        }
        tools.follows(viewState.follows());
        return true;
    }

    /// A click on the axis shows the run at that time. The axis does not move.
    @Override
    public boolean pressed(double x, double y) {
        if (!viewState.isOnAxis(x, y)) {
            return false;
        }
        follow(false);
        goTo.accept(viewState.msAt(x));
        return true;
    }

    private boolean isTallerThanViewport() {
        DrawingInput input = last;
        Drawing drawing = lastDrawing;
        return input != null && drawing != null && drawing.height() > input.height();
    }

    // ---- how it is looked at, for tests and the gallery too ------------------------------------

    /// Shows this span of the engine's time, and stops following.
    public void show(long fromMs, long toMs) {
        viewState.show((double) fromMs, (double) toMs);
        changed();
    }

    /// @param follow whether the newest requests are always visible
    public void follow(boolean follow) {
        viewState.follow(follow);
        changed();
    }

    /// Shows only requests that match every word: an API, a client, a partition or an error.
    public void filter(String words) {
        viewState.filter(words);
        changed();
    }

    public void errorsOnly(boolean only) {
        viewState.errorsOnly(only);
        changed();
    }

    private void changed() {
        tools.follows(viewState.follows());
        onChange.run();
    }

    // ---- exports -------------------------------------------------------------------------------

    /// The last drawing as SVG; empty before the first.
    public String svg() {
        DrawingInput input = last;
        Drawing drawing = lastDrawing;
        return input == null || drawing == null
                ? ""
                : SvgPainter.of(drawing, input.palette(), Colour.STAGE, say("Vitrine: timeline"));
    }

    /// The time span of the last drawing as a Mermaid sequence diagram; empty before the first
    /// drawing.
    public String mermaid() {
        DrawingInput input = last;
        if (input == null) {
            return "";
        }
        TimeAxis axis =
                viewState.axis(
                        runStartMs.getAsLong(),
                        input.nowMs(),
                        TimelineLifelines.NAMES,
                        input.width());
        return MermaidSequence.of(input.snapshot(), viewState, axis);
    }

    // ---- tools ---------------------------------------------------------------------------------

    @Override
    public List<Node> tools() {
        return tools.all();
    }

    @Override
    public void onChange(Runnable redraw) {
        onChange = redraw;
    }

    /// The controls are created on demand, since a view without a window needs none.
    private final class ToggleTools {
        private @Nullable ToggleButton follow;
        private List<Node> all = List.of();

        void follows(boolean now) {
            if (follow != null) {
                follow.setSelected(now);
            }
        }

        List<Node> all() {
            if (all.isEmpty()) {
                all = make();
            }
            return all;
        }

        private List<Node> make() {
            TextField filter = new TextField(viewState.filter());
            filter.setId("timeline-filter");
            LiveText.setPromptText(filter, english("Filter: Produce orders-0 …"));
            LiveText.setAccessibleText(
                    filter,
                    english(
                            "Show only requests with these words in API, client, partition or"
                                    + " error"));
            filter.setPrefWidth(FILTER_WIDTH);
            filter.textProperty().subscribe(words -> TimelineView.this.filter(words));
            ToggleButton errors = new ToggleButton();
            LiveText.setText(errors, english("Errors only"));
            errors.setId("timeline-errors");
            errors.selectedProperty().subscribe(only -> errorsOnly(only));
            ToggleButton following = new ToggleButton();
            LiveText.setText(following, english("Follow"));
            following.setId("timeline-follow");
            LiveText.setTip(following, english("Always show the newest requests (End)"));
            following.setSelected(viewState.follows());
            following.setOnAction(event -> follow(following.isSelected()));
            follow = following;
            Button svg = new Button("SVG");
            svg.setId("timeline-svg");
            LiveText.setTip(svg, english("Save this picture as SVG"));
            svg.setOnAction(
                    event -> saver.save(OutputKind.SVG, say("SVG picture"), "timeline.svg", svg()));
            Button mermaid = new Button();
            LiveText.setText(mermaid, english("Mermaid"));
            mermaid.setId("timeline-mermaid");
            LiveText.setTip(mermaid, english("Save this time span as a Mermaid sequence diagram"));
            mermaid.setOnAction(event ->
                    saver.save(
                            OutputKind.MERMAID, say("Mermaid diagram"), "timeline.mmd", mermaid()));
            return List.of(filter, errors, following, svg, mermaid);
        }
    }
}
