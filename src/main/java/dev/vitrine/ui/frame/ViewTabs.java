package dev.vitrine.ui.frame;

import dev.vitrine.picture.words.Link;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.console.ConsolePane;
import dev.vitrine.ui.lesson.LessonView;
import dev.vitrine.ui.panel.Drawer;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.side.PanelSplit;
import dev.vitrine.ui.side.Place;
import dev.vitrine.ui.side.SidePanel;
import dev.vitrine.ui.side.SideTab;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.scene.layout.Region;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The side panel, and the drawer below the stage: opens their tabs, and puts the panel beside the
/// stage that is shown. On the JavaFX thread.
public final class ViewTabs {
    /// The widths at which the grid and the lesson view look as usual.
    private static final double GRID_WIDTH = 900;

    private static final double LESSON_WIDTH = LessonView.WIDE_FROM;

    private final RunView run;
    private final SidePanel side;
    private final ConsolePane console;
    private final Drawer drawer;
    private final DoubleProperty sideWidth = new SimpleDoubleProperty();

    /// Free play and the lesson view each remember whether they have the panel.
    private final BooleanProperty isBesideGrid = new SimpleBooleanProperty();

    private final BooleanProperty isBesideLesson = new SimpleBooleanProperty();
    private final BooleanProperty showsLesson = new SimpleBooleanProperty();

    /// Whether only a click on the stage has opened the panel. Then it closes with the selection.
    private boolean isForClick;

    private @Nullable PanelSplit ofGrid;
    private @Nullable PanelSplit ofLesson;

    public ViewTabs(RunView run, CurrentSession current, SidePanel side) {
        this.run = run;
        this.side = side;
        console =
                new ConsolePane(
                        () -> Optional.ofNullable(current.session()).map(Session::run),
                        then -> current.whenReady(now -> then.accept(now.run())),
                        run::now);
        drawer = new Drawer(console, this::askWhy);
        side.setOnOpenAndClose(() -> setSideOpen(true), () -> setSideOpen(false));
        side.tabProperty().subscribe(() -> isForClick = false);
        run.model()
                .selectionProperty()
                .subscribe((_, now) -> {
                    if (now == null && isForClick && !PanelParts.hasFocus(side)) {
                        isBesideGrid.set(false);
                    }
                });
        List.of(isBesideGrid, isBesideLesson, showsLesson)
                .forEach(each -> each.subscribe(this::place));
    }

    /// Lets the stage of free play share its room with the panel.
    Region besideGrid(Region main) {
        ofGrid = new PanelSplit(main, GRID_WIDTH, sideWidth);
        place();
        return ofGrid;
    }

    /// Lets the lesson view share its room with the panel.
    public Region besideLesson(Region view) {
        ofLesson = new PanelSplit(view, LESSON_WIDTH, sideWidth);
        ofLesson.visibleProperty().bind(view.visibleProperty());
        ofLesson.managedProperty().bind(view.visibleProperty());
        showsLesson.bind(view.visibleProperty());
        return ofLesson;
    }

    private void place() {
        if (!isSideOpen() && PanelParts.hasFocus(side)) {
            run.stage().requestFocus();
        }
        PanelSplit shown = showsLesson.get() ? ofLesson : ofGrid;
        Stream.of(ofGrid, ofLesson)
                .filter(each -> each != null && !each.equals(shown))
                .forEach(each -> each.setPanel(null));
        side.setVisible(isSideOpen());
        if (shown != null && isSideOpen()) {
            shown.setPanel(side);
        }
        if (!isSideOpen()) {
            side.closeRecord();
        }
    }

    boolean isSideOpen() {
        return (showsLesson.get() ? isBesideLesson : isBesideGrid).get();
    }

    void setSideOpen(boolean isOpen) {
        isForClick = false;
        (showsLesson.get() ? isBesideLesson : isBesideGrid).set(isOpen);
    }

    /// Whether the user keeps the panel beside the stage of free play.
    boolean isSideKept() {
        return isBesideGrid.get() && !isForClick;
    }

    public BooleanProperty besideGridProperty() {
        return isBesideGrid;
    }

    public DoubleProperty sideWidthProperty() {
        return sideWidth;
    }

    /// Shows the details of a clicked subject, unless the panel is open already.
    public void inspect() {
        if (!isBesideGrid.get()) {
            side.choose(SideTab.DETAILS);
            isForClick = true;
            isBesideGrid.set(true);
        }
    }

    public SidePanel side() {
        return side;
    }

    public ConsolePane console() {
        return console;
    }

    public Drawer drawer() {
        return drawer;
    }

    /// Chooses what a lesson or a stored setting names. What is closed stays closed.
    public void choose(String name) {
        Place.named(name).ifPresentOrElse(side::choose, () -> drawer.choose(name));
    }

    /// Opens the panel beside the lesson view if a step names one of its places, and closes it
    /// otherwise.
    public void showInLesson(String name) {
        isBesideLesson.set(Place.named(name).isPresent());
    }

    /// The ids of all tabs: those of the panel, then those of the drawer.
    private List<String> ids() {
        return Stream.concat(Stream.of(SideTab.values()).map(SideTab::id), drawer.ids().stream())
                .toList();
    }

    private boolean isOpen(String id) {
        return (isSideOpen() && side.tabProperty().getValue().id().equals(id))
                || (drawer.openProperty().get() && drawer.shownProperty().getValue().equals(id));
    }

    private void open(String id) {
        Place.named(id).ifPresentOrElse(place -> side.open(place.tab), () -> drawer.open(id));
    }

    /// Opens the next tab, or with -1 the previous one.
    public void openNext(int step) {
        List<String> ids = ids();
        String last = ids.stream().filter(this::isOpen).reduce((_, later) -> later).orElse(null);
        String next =
                ids.get(
                        last == null
                                ? (step > 0 ? 0 : ids.size() - 1)
                                : Math.floorMod(ids.indexOf(last) + step, ids.size()));
        drawer.openProperty().set(false);
        open(next);
    }

    /// The tabs as the values of a menu.
    public List<Choice> choices() {
        return ids().stream()
                .map(id ->
                        Choice.value(
                                "tab-" + id,
                                Place.named(id)
                                        .map(place -> place.tab.title())
                                        .orElseGet(() -> Drawer.titleOf(id)),
                                isOpen(id),
                                () -> open(id)))
                .toList();
    }

    /// Opens how the selection is, and why.
    public void askWhy() {
        side.open(Place.DETAILS);
    }

    /// Opens the causes of the change with this number.
    public void askWhy(long change) {
        side.open(new Link.ToCauses(change));
    }
}
