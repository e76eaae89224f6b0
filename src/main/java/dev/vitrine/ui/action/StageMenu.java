package dev.vitrine.ui.action;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.panel.OfferMenu;

import javafx.geometry.Point2D;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.layout.Region;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Opens the context menu with a subject's offers on the stage, and runs offers for keys and
/// buttons.
public final class StageMenu {
    /// The distance from a subject's top left corner to its name, where its menu opens.
    private static final double INSIDE = 24;

    private record Second(DrawingView stage, Region anchor, BooleanSupplier isWanted) {}

    private final DrawingView first;
    private @Nullable Second second;
    private final OfferActions actions;

    /// Menus and forms open beside this invisible node.
    private final Region anchor = new Region();

    private ContextMenu menu = new ContextMenu();

    public StageMenu(DrawingView stage, OfferActions actions) {
        this.first = stage;
        this.actions = actions;
        stage.setOnAction(this::press);
        install(stage, anchor, () -> true);
    }

    /// Gives the stage of the lesson view the same menus, for the moves of a puzzle. Both stages
    /// then have one selection.
    public void alsoOn(DrawingView other, BooleanSupplier isWanted) {
        Region its = new Region();
        install(other, its, isWanted);
        second = new Second(other, its, isWanted);
        first.selectionProperty()
                .subscribe((_, thing) -> {
                    if (isWanted.getAsBoolean()) {
                        other.selectionProperty().set(thing);
                    }
                });
        other.selectionProperty()
                .subscribe((_, thing) -> {
                    if (isWanted.getAsBoolean()) {
                        first.selectionProperty().set(thing);
                    }
                });
    }

    private void install(DrawingView on, Region beside, BooleanSupplier isWanted) {
        on.addOver(beside);
        on.setOnContextMenuRequested(event -> {
            if (!isWanted.getAsBoolean()) {
                return;
            }
            if (event.isKeyboardTrigger()) {
                open();
            } else {
                Point2D at = on.sceneToLocal(event.getSceneX(), event.getSceneY());
                subjectAt(at).ifPresent(thing -> open(thing, at));
            }
        });
        beside.focusedProperty()
                .subscribe(isFocused -> {
                    if (isFocused) {
                        on.requestFocus();
                    }
                });
    }

    private DrawingView stage() {
        return second != null && second.isWanted.getAsBoolean() ? second.stage : first;
    }

    private Region anchor() {
        return second != null && second.isWanted.getAsBoolean() ? second.anchor : anchor;
    }

    private Optional<Subject> subjectAt(Point2D at) {
        return stage().drawing().elements().reversed().stream()
                .filter(each ->
                        each.role() != DrawnElement.Role.SIGN
                                && each.bounds().contains(at.getX(), at.getY() + stage().scrollY()))
                .flatMap(each -> Stream.ofNullable(each.subject()))
                .findFirst();
    }

    /// Runs the action of a button on a broker's card.
    public void press(DrawingAction action) {
        Subject node = new Subject.OfNode(action.node());
        switch (action.verb()) {
            case KILL -> run(node, Offer.KILL);
            case RESTART -> run(node, Offer.RESTART);
            case PAUSE -> run(node, Offer.PAUSE);
            case RESUME -> run(node, Offer.RESUME);
            case MORE ->
                    open(
                            node,
                            Objects.requireNonNullElse(
                                    stage().centreOf(action.id()), placeOf(node)));
            case TURN, ANSWER -> {
                // The lesson handles these.
            }
        }
    }

    /// Opens the menu of the focused subject, or else of the selected subject.
    public void open() {
        stage().focusedSubject().or(this::selected).ifPresent(thing -> open(thing, placeOf(thing)));
    }

    private void open(Subject thing, Point2D at) {
        menu.hide();
        stage().selectionProperty().set(thing);
        menu = new OfferMenu(actions, thing, anchorAt(at));
        // Only the overload of `show` with a `Side` gives the menu the style of its owner.
        menu.show(anchor(), Side.BOTTOM, 0, 0);
    }

    /// Runs the first of these offers that the selected subject has.
    public void runOnSelected(List<String> ids) {
        selected()
                .ifPresent(thing ->
                        run(thing, find(thing, ids).map(Offer::id).orElse(ids.getFirst())));
    }

    public boolean canRunOnSelected(List<String> ids) {
        Subject thing = stage().selectionProperty().get();
        return thing != null
                && actions.current().isReady()
                && find(thing, ids).filter(Offer::isPossible).isPresent();
    }

    private Optional<Offer> find(Subject thing, List<String> ids) {
        return actions.offers().find(thing, ids.toArray(String[]::new));
    }

    /// Whether [#open] has a subject.
    public boolean hasSubject() {
        return stage().focusedSubject().isPresent() || stage().selectionProperty().get() != null;
    }

    public void run(Subject thing, String id) {
        actions.run(thing, id, anchorAt(placeOf(thing)));
    }

    /// The selected subject. Notifies the user if nothing is selected.
    private Optional<Subject> selected() {
        Subject thing = stage().selectionProperty().get();
        if (thing == null) {
            actions.notifications()
                    .info(say("Select a broker first: click it, or press its number."));
        }
        return Optional.ofNullable(thing);
    }

    private Point2D placeOf(Subject thing) {
        return stage().drawing().elements().stream()
                .filter(each -> thing.equals(each.subject()))
                .findFirst()
                .map(each -> new Point2D(each.bounds().x(), each.bounds().y() - stage().scrollY()))
                .orElse(Point2D.ZERO)
                .add(INSIDE, INSIDE);
    }

    Node anchorAt(Point2D at) {
        anchor().relocate(at.getX(), at.getY());
        return anchor();
    }
}
