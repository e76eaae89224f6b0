package dev.vitrine.ui.draw;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.DrawingCanvas;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawingSource.Gesture;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.WheelSteps;
import dev.vitrine.ui.theme.LiveText;

import javafx.animation.PauseTransition;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.input.ZoomEvent;
import javafx.scene.layout.Region;
import javafx.util.Duration;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Shows a drawing in the window.
///
/// The owner of the pulse calls [#show] with each snapshot. A click selects an element or presses a
/// button; with the keyboard focus here, Tab and the arrow keys move through the elements and Enter
/// selects or presses. A drawing that is higher than the view scrolls. All methods are for the
/// JavaFX thread.
///
/// All changes of one frame are drawn together, in the layout pass. A hidden view draws only when
/// somebody asks for its [#drawing].
public final class DrawingView extends Region {

    /// Canvas pixels per pixel of the drawing, in each direction.
    private static final double RESOLUTION_MAX = 4;

    private static final double TIP_DELAY_MS = 350;
    private static final double TIP_BELOW = 16;

    /// How long a description waits for the brokers to read its records.
    private static final double RECORDS_WAIT_MS = 300;

    /// Pixels that a key scrolls, like one notch of the wheel.
    private static final double KEY_STEP = WheelSteps.NOTCH_PIXELS;

    /// How much the distance of two fingers must grow for one step of the zoom.
    private static final double PINCH_STEP = 1.25;

    private final FontMeasure measure = new FontMeasure();
    private final Tooltip tooltip = new Tooltip();
    private final ObjectProperty<@Nullable Subject> selection =
            new SimpleObjectProperty<>(this, "selection");

    private final ObservableValue<Boolean> isShown = Visibility.of(this);

    /// Redraws during the layout pass. It is unmanaged, so its layout requests do not lay out the
    /// whole window.
    private final Region canvasUpdater =
            new Region() {
                @Override
                protected void layoutChildren() {
                    if (isShown.getValue()) {
                        drawIfOutdated();
                    }
                }
            };

    private final DrawingCanvas canvas;
    private final Region focusRing = new Region();
    private boolean isOutdated;
    private Runnable onDrawn = () -> {};
    private DrawingSource source;
    private Theme theme = Theme.DARK;
    private Snapshot snapshot = Snapshot.EMPTY;
    private long nowMs;
    private double travelMs = DrawingInput.TRAVEL_MS;
    private long frameMs = DrawingInput.NO_PULSE;
    private double resolution = 1;
    private double scrollY;
    private Consumer<DrawingAction> onAction = action -> {};
    private Drawing drawing = Drawing.EMPTY;
    private RecordHighlight highlight = RecordHighlight.NONE;
    private List<Subject> pointedOut = List.of();
    private UnaryOperator<Drawing> overlay = UnaryOperator.identity();
    private Consumer<Subject> onPick = subject -> {};
    private Function<DrawnElement, Optional<Runnable>> links = _ -> Optional.empty();
    private @Nullable String focusedElement;
    private @Nullable DrawnElement hovered;
    private @Nullable Point2D grip;
    private boolean hasWalked;
    private boolean tellsRecords;

    /// The factor of a pinch since its last step.
    private double pinched = 1;

    public DrawingView(DrawingSource source) {
        this(source, Colour.STAGE);
    }

    /// @param ground the background
    public DrawingView(DrawingSource source, Colour ground) {
        this.source = source;
        this.canvas = new DrawingCanvas(measure, ground);
        canvasUpdater.setManaged(false);
        getChildren().addAll(canvas.node(), canvasUpdater);
        focusRing.getStyleClass().add("v-focus-ring");
        addOver(focusRing);
        isShown.subscribe((before, now) -> {
            tooltip.hide();
            redraw();
        });
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.PARENT);
        setAccessibleText(source.describe(snapshot));
        tooltip.setShowDelay(Duration.millis(TIP_DELAY_MS));
        selection.subscribe(this::redraw);
        selection.subscribe(_ -> hasWalked = false);
        LiveText.onChange(
                this,
                () -> {
                    setAccessibleText(this.source.describe(snapshot));
                    redraw();
                });
        focusedProperty().subscribe(this::redraw);
        setOnMouseMoved(this::hover);
        setOnMouseExited(event -> hoverOver(null));
        setOnMousePressed(this::grip);
        setOnMouseDragged(this::drag);
        setOnMouseClicked(this::click);
        setOnScroll(this::scroll);
        setOnZoom(this::pinch);
        addEventHandler(KeyEvent.KEY_PRESSED, this::key);
    }

    /// Shows the drawings of another source.
    public void setSource(DrawingSource source) {
        this.source = source;
        focusedElement = null;
        scrollY = 0;
        setAccessibleText(source.describe(snapshot));
        redraw();
    }

    /// Shows a snapshot.
    ///
    /// @param nowMs the engine's time, which determines ages and the positions of moving requests
    public void show(Snapshot snapshot, long nowMs) {
        this.snapshot = snapshot;
        this.nowMs = Math.max(nowMs, snapshot.atMs());
        redraw();
    }

    /// Advances the animations. Call it in each frame.
    ///
    /// @param frameMs the pulse's time
    public void frame(long frameMs) {
        this.frameMs = frameMs;
        if ((frameMs != DrawingInput.NO_PULSE && canvas.split()) || source.isMoving()) {
            redraw();
        }
    }

    /// Whether an animation is running.
    public boolean isMoving() {
        drawIfOutdated();
        return source.isMoving();
    }

    /// The selection, made here or elsewhere in the window; null for none.
    public ObjectProperty<@Nullable Subject> selectionProperty() {
        return selection;
    }

    /// @param onPick is called when the user picks a subject in this view, even if it is selected
    ///   already
    public void setOnPick(Consumer<Subject> onPick) {
        this.onPick = onPick;
    }

    /// @param onAction carries out the action of a button
    public void setOnAction(Consumer<DrawingAction> onAction) {
        this.onAction = onAction;
    }

    /// @param links gives what a click on an element does, before the source is asked. Signs can be
    ///   links too
    public void setLinks(Function<DrawnElement, Optional<Runnable>> links) {
        this.links = links;
    }

    /// @param onDrawn is called after each new drawing
    public void setOnDrawn(Runnable onDrawn) {
        this.onDrawn = onDrawn;
    }

    /// From now on, a click on a record shows its tooltip at once, and selects nothing. Use it for
    /// a view without a panel for records.
    public void showRecordTipsOnClick() {
        tellsRecords = true;
    }

    public void setTheme(Theme theme) {
        this.theme = theme;
        redraw();
    }

    public void setMarks(RecordHighlight highlight) {
        this.highlight = highlight;
        redraw();
    }

    /// @param overlay adds shapes to each drawing of the source
    public void setOverlay(UnaryOperator<Drawing> overlay) {
        this.overlay = overlay;
        redraw();
    }

    /// Highlights the subjects that a lesson points at.
    public void pointOut(List<Subject> things) {
        pointedOut = List.copyOf(things);
        redraw();
    }

    /// Sets the duration of a request's animation, in the engine's time: [DrawingInput#TRAVEL_MS]
    /// at full speed, divided by the clock's slowdown. Zero or less hides moving requests.
    public void setTravelMs(double travelMs) {
        this.travelMs = travelMs;
        redraw();
    }

    /// Canvas pixels per pixel of the drawing: the scale of the window, so that text stays sharp.
    public void setResolution(double resolution) {
        this.resolution = Math.clamp(resolution, 1, RESOLUTION_MAX);
        requestLayout();
        redraw();
    }

    /// Returns the drawing's height at a width, for a container that shows it without scrolling.
    public double heightAt(double width) {
        return source.draw(drawingInput(width, 0), measure).height();
    }

    /// The drawing that a view of this size would show. Nothing is painted.
    public Drawing drawingAt(double width, double height) {
        return drawingAt(width, height, measure);
    }

    /// Returns the drawing for this size with other font metrics, such as those of another system.
    public Drawing drawingAt(double width, double height, TextMeasure letters) {
        return overlay.apply(source.draw(drawingInput(width, height), letters));
    }

    /// The current drawing, in pixels at 100 %.
    public Drawing drawing() {
        drawIfOutdated();
        return drawing;
    }

    /// Describes the whole view as text, one sentence per line.
    public String description() {
        return source.description(drawingInput(getWidth(), getHeight()));
    }

    /// Passes the [#description] of this moment on. It names records that have no cell, so it may
    /// first have to wait for them.
    public void describeTo(Consumer<String> reader) {
        DrawingSource described = source;
        DrawingInput moment = drawingInput(getWidth(), getHeight());
        String first = described.description(moment);
        if (!described.awaitsRecords()) {
            reader.accept(first);
            return;
        }
        PauseTransition reading = new PauseTransition(Duration.millis(RECORDS_WAIT_MS));
        reading.setOnFinished(_ -> reader.accept(described.description(moment)));
        reading.play();
    }

    /// Computes the description only when a screen reader asks, because it needs a layout of its
    /// own.
    @Override
    public Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        return attribute == AccessibleAttribute.TEXT && (focusedElement == null || !isFocused())
                ? description()
                : super.queryAccessibleAttribute(attribute, parameters);
    }

    /// The centre of an element in this node's coordinates, for tests that click it.
    public @Nullable Point2D centreOf(String elementId) {
        DrawnElement element = drawing().element(elementId);
        return element == null
                ? null
                : new Point2D(element.bounds().centreX(), element.bounds().centreY() - scrollY);
    }

    /// How far the drawing has scrolled up.
    public double scrollY() {
        return scrollY;
    }

    /// Shows a node over the drawing. The caller positions the node, and mouse events pass through
    /// it.
    public void addOver(Node node) {
        node.setManaged(false);
        node.setMouseTransparent(true);
        getChildren().add(node);
    }

    /// The subject that the user has focused with the keyboard since the selection last changed.
    public Optional<Subject> focusedSubject() {
        return Optional.ofNullable(isFocused() && hasWalked ? focusedElement : null)
                .map(drawing()::element)
                .map(DrawnElement::subject);
    }

    /// Paints everything again, so that the pixels do not depend on earlier drawings.
    public void repaint() {
        drawIfOutdated();
        canvas.forget();
        canvas.show(drawing, drawing, look(getWidth(), getHeight()));
    }

    /// Draws again before the next frame is painted, for example after the zoom changed.
    public void redraw() {
        isOutdated = true;
        if (isShown.getValue()) {
            canvasUpdater.requestLayout();
        }
    }

    @SuppressWarnings("ReferenceEquality") // A source gives the same object while nothing changes.
    private void drawIfOutdated() {
        double width = getWidth();
        double height = getHeight();
        if (!isOutdated || width <= 0 || height <= 0 || canvas.isEmpty()) {
            return;
        }
        isOutdated = false;
        Drawing before = drawing;
        drawing = drawingAt(width, height);
        scrollY = Math.clamp(scrollY, 0, Math.max(0, drawing.height() - height));
        canvas.show(before, drawing, look(width, height));
        if (drawing == before) {
            return;
        }
        if (getAccessibleText() == null || focusedElement == null) {
            setAccessibleText(source.describe(snapshot));
        }
        onDrawn.run();
    }

    private DrawingInput drawingInput(double width, double height) {
        return new DrawingInput(
                snapshot,
                nowMs,
                width,
                height,
                travelMs,
                selection.get(),
                highlight,
                pointedOut,
                theme.palette(),
                frameMs);
    }

    private DrawingCanvas.Look look(double width, double height) {
        DrawnElement element =
                focusedElement == null || !isFocused() ? null : drawing.element(focusedElement);
        Box focus = element == null ? null : element.bounds();
        return new DrawingCanvas.Look(
                theme, width, height, resolution, scrollY, drawing.height(), focus);
    }

    @Override
    protected void layoutChildren() {
        focusRing.resize(getWidth(), getHeight());
        if (canvas.resize(getWidth(), getHeight(), resolution)) {
            redraw();
        }
    }

    // ---- the mouse -----------------------------------------------------------------------------

    private @Nullable DrawnElement at(double x, double y) {
        DrawnElement plain = drawing().at(x, y + scrollY);
        if (plain != null && plain.role() == DrawnElement.Role.BUTTON) {
            return plain;
        }
        return drawing().elements().reversed().stream()
                .filter(each ->
                        each.role() == DrawnElement.Role.SIGN
                                && each.bounds().contains(x, y + scrollY)
                                && isLink(each))
                .findFirst()
                .orElse(plain);
    }

    private boolean isLink(DrawnElement element) {
        return links.apply(element).isPresent();
    }

    private void hover(MouseEvent event) {
        hoverOver(at(event.getX(), event.getY()));
    }

    private void hoverOver(@Nullable DrawnElement element) {
        if (Objects.equals(element, hovered)) {
            return;
        }
        hovered = element;
        if (tellsRecords) {
            tooltip.hide();
        }
        if (source.hovered(element)) {
            redraw();
        }
        setCursor(
                element != null && (source.isButton(element) || isLink(element))
                        ? Cursor.HAND
                        : Cursor.DEFAULT);
        if (element == null || element.tip().isEmpty()) {
            Tooltip.uninstall(this, tooltip);
        } else {
            tooltip.setText(element.tip());
            Tooltip.install(this, tooltip);
        }
    }

    private void grip(MouseEvent event) {
        grip = new Point2D(event.getX(), event.getY());
    }

    private void drag(MouseEvent event) {
        Point2D from = grip;
        if (from == null) {
            return;
        }
        grip = new Point2D(event.getX(), event.getY());
        move(
                Gesture.Kind.DRAG,
                event.getX(),
                event.getY(),
                event.getX() - from.getX(),
                event.getY() - from.getY());
    }

    private boolean move(Gesture.Kind kind, double x, double y, double dx, double dy) {
        boolean moved = source.moved(new Gesture(kind, x, y + scrollY, dx, dy));
        if (moved) {
            redraw();
        }
        return moved;
    }

    private void scroll(ScrollEvent event) {
        Gesture.Kind kind = event.isShortcutDown() ? Gesture.Kind.ZOOM : Gesture.Kind.SCROLL;
        if (move(kind, event.getX(), event.getY(), event.getDeltaX(), event.getDeltaY())) {
            event.consume();
        } else if (drawing().height() > getHeight()) {
            scrollY -= event.getDeltaY();
            redraw();
            event.consume();
        }
    }

    /// A pinch has many tiny events. They add up to the same steps as the keys plus and minus.
    private void pinch(ZoomEvent event) {
        pinched *= event.getZoomFactor();
        if (pinched >= PINCH_STEP || pinched <= 1 / PINCH_STEP) {
            double dy = pinched > 1 ? KEY_STEP : -KEY_STEP;
            pinched = 1;
            move(Gesture.Kind.ZOOM, event.getX(), event.getY(), 0, dy);
        }
        event.consume();
    }

    private void click(MouseEvent event) {
        requestFocus();
        if (!event.isStillSincePress()
                || MenuClicks.asksForMenu(event)
                || DoubleClicks.isSecond(event)) {
            return;
        }
        DrawnElement element = at(event.getX(), event.getY());
        if (tellsRecords && element != null && element.role() == DrawnElement.Role.RECORD) {
            hoverOver(element);
            tooltip.show(this, event.getScreenX(), event.getScreenY() + TIP_BELOW);
            return;
        }
        press(element);
    }

    private void press(@Nullable DrawnElement element) {
        if (element != null && isLink(element)) {
            links.apply(element).ifPresent(Runnable::run);
        } else if (element != null && source.pressed(element)) {
            redraw();
        } else if (element == null) {
            selection.set(null);
        } else if (element.action() != null) {
            onAction.accept(element.action());
        } else if (element.subject() != null) {
            selection.set(element.subject());
            onPick.accept(element.subject());
        }
    }

    // ---- the keyboard --------------------------------------------------------------------------

    private void key(KeyEvent event) {
        KeyCode code = event.getCode();
        if (code == KeyCode.TAB || code == KeyCode.DOWN || code == KeyCode.UP) {
            int step = code == KeyCode.UP || event.isShiftDown() ? -1 : 1;
            if (moveFocus(step)) {
                event.consume();
            }
        } else if (code == KeyCode.ENTER && focusedElement != null) {
            press(drawing().element(focusedElement));
            event.consume();
        } else if (code == KeyCode.ESCAPE && selection.get() != null) {
            selection.set(null);
            event.consume();
        } else if (!Modifiers.choosesCharacter(event) && moveBy(code)) {
            event.consume();
        }
    }

    /// Maps keys to scroll and zoom gestures at the centre of the view. Returns whether the view
    /// moved.
    private boolean moveBy(KeyCode code) {
        double x = getWidth() / 2;
        double y = getHeight() / 2;
        return switch (code) {
            case LEFT -> move(Gesture.Kind.SCROLL, x, y, KEY_STEP, 0);
            case RIGHT -> move(Gesture.Kind.SCROLL, x, y, -KEY_STEP, 0);
            case PLUS, ADD, EQUALS -> move(Gesture.Kind.ZOOM, x, y, 0, KEY_STEP);
            case MINUS, SUBTRACT -> move(Gesture.Kind.ZOOM, x, y, 0, -KEY_STEP);
            case HOME -> move(Gesture.Kind.HOME, x, y, 0, 0);
            case END -> move(Gesture.Kind.END, x, y, 0, 0);
            default -> false;
        };
    }

    private static boolean isStop(DrawnElement element) {
        return switch (element.role()) {
            case MESSAGE, READING, RECORD, SIGN -> false;
            default -> true;
        };
    }

    /// Moves the focus to the next or previous element that can be selected or pressed.
    ///
    /// @return whether there was one; past the ends the window's next node gets the focus
    private boolean moveFocus(int step) {
        List<DrawnElement> stops =
                drawing().elements().stream().filter(DrawingView::isStop).toList();
        int at = -1;
        for (int i = 0; i < stops.size(); i++) {
            if (stops.get(i).id().equals(focusedElement)) {
                at = i;
            }
        }
        int next = at < 0 ? (step > 0 ? 0 : stops.size() - 1) : at + step;
        if (next < 0 || next >= stops.size()) {
            focusedElement = null;
            redraw();
            return false;
        }
        DrawnElement element = stops.get(next);
        focusedElement = element.id();
        hasWalked = true;
        if (source.hovered(element)) {
            redraw();
        }
        setAccessibleText(element.tip());
        reveal(element.bounds());
        redraw();
        return true;
    }

    private void reveal(Box box) {
        if (box.y() < scrollY) {
            scrollY = box.y();
        } else if (box.bottom() > scrollY + getHeight()) {
            scrollY = box.bottom() - getHeight();
        }
    }
}
