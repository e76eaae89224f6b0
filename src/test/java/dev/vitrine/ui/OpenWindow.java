package dev.vitrine.ui;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.run.Session;

import javafx.event.EventType;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.PickResult;
import javafx.stage.Stage;
import javafx.stage.Window;

import org.testfx.api.FxRobot;
import org.testfx.robot.Motion;
import org.testfx.service.query.PointQuery;
import org.testfx.service.query.impl.PointQueryBase;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A real window over a real cluster, for a test's eyes and hands.
final class OpenWindow implements AutoCloseable {
    /// Into a broker's name: the middle of its card belongs to one of its replicas.
    private static final Point2D NAME = new Point2D(60, 20);

    private static final double ASIDE = 48;

    private final WindowParts window;
    private final Stage stage;
    final FxRobot robot = new Hand();

    /// Somewhere on the screen, looked for each time that it is asked for.
    private static final class Place extends PointQueryBase {
        private final Supplier<Point2D> at;

        Place(Supplier<Point2D> at) {
            this.at = at;
        }

        @Override
        public Point2D query() {
            return at.get();
        }
    }

    /// Clicks what is there when it gets there: by then a button may be another, and on a slow
    /// machine a tip comes up on the way, which may lie over where the way ends. Looks for it on
    /// the JavaFX thread, lest the window changes meanwhile.
    private static final class Hand extends FxRobot {
        @Override
        public FxRobot clickOn(String css, Motion motion, MouseButton... buttons) {
            return clickOn(new Place(() -> Fx.on(() -> point(css).query())), motion, buttons);
        }

        @Override
        public FxRobot clickOn(PointQuery place, Motion motion, MouseButton... buttons) {
            // From elsewhere, or two clicks on one button would be a double click.
            moveTo(place.query().add(ASIDE, 0), Motion.DIRECT);
            moveTo(place, motion);
            Fx.on(() -> {
                List.copyOf(Window.getWindows()).stream()
                        .filter(Tooltip.class::isInstance)
                        .forEach(Window::hide);
                return true;
            });
            return clickOn(buttons);
        }
    }

    private OpenWindow(WindowParts window, Stage stage) {
        this.window = window;
        this.stage = stage;
    }

    /// Opens it with three brokers on free ports, and waits until they serve.
    static OpenWindow ofThreeBrokers() {
        return ofThreeBrokers(0);
    }

    /// @param basePort of broker 1
    static OpenWindow ofThreeBrokers(int basePort) {
        return ofThreeBrokers(
                basePort, new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH));
    }

    /// The same, with the topic `orders`: one partition with three replicas.
    static OpenWindow withOrders() {
        OpenWindow opened = ofThreeBrokers();
        opened.session().create(new Forms.Topic("orders", 1, 3, 2));
        Await.until("orders on the stage", () -> opened.hasElement("replica-orders-0@3"));
        return opened;
    }

    static OpenWindow ofThreeBrokers(int basePort, LessonLibrary lessons) {
        return with(StartOptions.ofFreePlay(basePort), lessons).withBrokers();
    }

    private OpenWindow withBrokers() {
        Await.until("the cluster runs", () -> window.session() != null);
        session().awaitReady();
        Await.until("three brokers on the stage", () -> hasElement("broker-3"));
        return this;
    }

    /// Starts a lesson as people do: on the first screen, from the course, with the mouse.
    static OpenWindow withLesson(String id, LessonLibrary lessons) {
        OpenWindow opened =
                with(new StartOptions(3, 0, null, null, 1, null, null, true, null), lessons);
        opened.click("#to-lessons");
        opened.startFromCourse(id);
        Await.until(
                "the lesson " + id,
                () -> {
                    Lesson played = opened.window.lesson().lessonProperty().get();
                    return played != null && played.id().equals(id);
                });
        return opened;
    }

    /// Opens it, and waits for nothing.
    static OpenWindow with(StartOptions opening, LessonLibrary lessons) {
        return with(opening, WindowPreferences.none(), lessons);
    }

    static OpenWindow with(
            StartOptions opening, WindowPreferences preferences, LessonLibrary lessons) {
        return of(() -> new WindowParts(opening, preferences, lessons));
    }

    /// Opens free play as it is for a new user, with closed panels, and waits for its brokers.
    static OpenWindow asAtFirst(WindowPreferences preferences) {
        LessonLibrary lessons = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        StartOptions opening = StartOptions.ofFreePlay(0);
        return of(() -> new WindowParts(new VitrineWindow(opening, preferences, lessons)))
                .withBrokers();
    }

    static OpenWindow of(Supplier<WindowParts> create) {
        OpenWindow open =
                Fx.on(() -> {
                    WindowParts window = create.get();
                    Stage stage = new Stage();
                    window.open(stage);
                    return new OpenWindow(window, stage);
                });
        Await.until("the content", () -> open.window.scene().getRoot().isVisible());
        return open;
    }

    WindowParts window() {
        return window;
    }

    Session session() {
        return Objects.requireNonNull(window.session(), "no session");
    }

    Snapshot shown() {
        return Fx.on(window::shown);
    }

    PartitionView partition(String topic, int number) {
        return Objects.requireNonNull(shown().partition(topic, number), topic + "-" + number);
    }

    boolean hasElement(String id) {
        return window.stage().drawing().element(id) != null;
    }

    DrawnElement element(String id) {
        return Fx.on(() -> Objects.requireNonNull(window.stage().drawing().element(id), id));
    }

    /// Waits until something is drawn so: what is read comes a little later than it became so.
    void awaitElement(String id, Predicate<DrawnElement> isSo) {
        Await.until(
                id + " as it is",
                () -> {
                    DrawnElement element = window.stage().drawing().element(id);
                    return element != null && isSo.test(element);
                });
    }

    /// Answers the question before a cluster ends that the user has changed.
    void agreeToDiscard() {
        Await.until("the question", () -> has("#discard-sheet"));
        robot.clickOn("#discard-cluster");
    }

    void clickBroker(int node) {
        clickOn(window.stage(), "broker-" + node, NAME);
    }

    /// Clicks the middle of something that is drawn.
    void clickOn(DrawingView view, String id) {
        clickOn(() -> view.localToScreen(Objects.requireNonNull(view.centreOf(id), id)));
    }

    /// @param inside where, from its upper left corner
    void clickOn(DrawingView view, String id, Point2D inside) {
        clickOn(() -> {
            Box box = Objects.requireNonNull(view.drawing().element(id), id).bounds();
            return view.localToScreen(box.x() + inside.getX(), box.y() + inside.getY());
        });
    }

    /// Clicks a place that may be another when the hand gets there.
    ///
    /// @param place on the screen; asked for on the JavaFX thread
    void clickOn(Callable<Point2D> place) {
        robot.clickOn(new Place(() -> Fx.on(place)), Motion.DEFAULT);
    }

    /// As a person does: the topic `orders` with three partitions, and the producer `checkout`.
    void addOrdersAndAProducer() {
        robot.clickOn("#addTopic");
        robot.clickOn("#add-topic-name").eraseText(20).write("orders");
        submit("#add-topic");
        Await.until("orders on the stage", () -> hasElement("replica-orders-2@3"));
        robot.clickOn("#addProducer");
        submit("#add-producer");
        Await.until("the producer's card", () -> hasElement("client-checkout"));
    }

    /// Presses a form's button, and waits until the form is gone: it stays while that is done.
    void submit(String form) {
        robot.clickOn(form + "-submit");
        Await.until("the end of " + form, () -> window.scene().lookup(form) == null);
    }

    /// Starts a lesson from free play, and shows all panels around it.
    void startLesson(String id) {
        click("#all-lessons");
        startFromCourse(id);
        exploreFreely();
    }

    /// Clicks a lesson's card on the page of the course.
    void startFromCourse(String id) {
        click("#lesson-" + id);
        Await.until("the lesson view", () -> window.layout().isShown());
    }

    /// Waits until something is shown, scrolls to it, and clicks it. Both layouts have some ids.
    void click(String css) {
        Await.until(css, () -> visible(css).isPresent());
        clickOn(() -> {
            Node target = visible(css).orElseThrow(() -> gone(css));
            scrollTo(target);
            Bounds at = target.localToScreen(target.getLayoutBounds());
            return new Point2D(at.getCenterX(), at.getCenterY());
        });
    }

    /// What the window says instead tells why.
    private AssertionError gone(String css) {
        List<String> texts =
                window.scene().getRoot().lookupAll(".label").stream()
                        .filter(each -> withParents(each).allMatch(Node::isVisible))
                        .flatMap(each ->
                                each instanceof Labeled label
                                        ? Stream.ofNullable(label.getText())
                                        : Stream.empty())
                        .toList();
        return new AssertionError(css + " went before the click. The window says " + texts);
    }

    /// Clicks twice at one place, whatever is there after the first click.
    ///
    /// @param between says when the first click has had its effect
    void doubleClick(Callable<Point2D> place, BooleanSupplier between) {
        Point2D at = Fx.on(place);
        clickOn(() -> at);
        Await.until("the effect of the first click", between);
        Fx.on(() -> {
            Point2D inScene =
                    window.scene()
                            .getRoot()
                            .localToScene(window.scene().getRoot().screenToLocal(at));
            Node target = pick(window.scene().getRoot(), inScene).orElseThrow();
            for (EventType<MouseEvent> type :
                    List.of(
                            MouseEvent.MOUSE_PRESSED,
                            MouseEvent.MOUSE_RELEASED,
                            MouseEvent.MOUSE_CLICKED)) {
                target.fireEvent(
                        new MouseEvent(
                                type,
                                inScene.getX(),
                                inScene.getY(),
                                at.getX(),
                                at.getY(),
                                MouseButton.PRIMARY,
                                2,
                                false,
                                false,
                                false,
                                false,
                                type == MouseEvent.MOUSE_PRESSED,
                                false,
                                false,
                                false,
                                false,
                                true,
                                new PickResult(target, inScene.getX(), inScene.getY())));
            }
            return true;
        });
    }

    /// The button or the drawing at a point of the scene.
    private static Optional<Node> pick(Node node, Point2D at) {
        if (!node.isVisible() || !(node instanceof Parent parent)) {
            return Optional.empty();
        }
        if (node instanceof Button || node instanceof DrawingView) {
            return Optional.of(node).filter(each -> each.contains(each.sceneToLocal(at)));
        }
        return parent.getChildrenUnmodifiable().reversed().stream()
                .flatMap(child -> pick(child, at).stream())
                .findFirst();
    }

    private Optional<Node> visible(String css) {
        ScaledRoot.settle(window.scene());
        return window.scene().getRoot().lookupAll(css).stream()
                .filter(each -> withParents(each).allMatch(Node::isVisible))
                .findFirst();
    }

    private static Stream<Node> withParents(Node node) {
        return Stream.iterate(node, Objects::nonNull, Node::getParent);
    }

    private static void scrollTo(Node target) {
        for (Node each : withParents(target).toList()) {
            if (each instanceof ScrollPane scroll) {
                Node content = scroll.getContent();
                double y = content.sceneToLocal(target.localToScene(0, 0)).getY();
                double shown = scroll.getViewportBounds().getHeight();
                double hidden = Math.max(1, content.getLayoutBounds().getHeight() - shown);
                scroll.setVvalue(Math.clamp((y - shown / 2) / hidden, 0, 1));
                scroll.layout();
            }
        }
    }

    /// Shows all panels around a lesson.
    void exploreFreely() {
        Fx.on(() -> {
            window.layout().shownProperty().set(false);
            return true;
        });
    }

    void press(String id) {
        Fx.on(() -> {
            ((Button) node(id)).fire();
            return true;
        });
    }

    /// Chooses in a menu, by the ids of its button and of the item.
    void choose(String menu, String item) {
        Fx.on(() -> {
            ((MenuButton) node(menu))
                    .getItems().stream()
                            .filter(each -> item.equals(each.getId()))
                            .findFirst()
                            .ifPresent(MenuItem::fire);
            return true;
        });
    }

    /// From now on that file is meant, whichever is asked for.
    void means(Path file) {
        Fx.on(() -> {
            window.files().answer((kind, fileName) -> file);
            return true;
        });
    }

    /// To be called on the JavaFX thread.
    Node node(String id) {
        ScaledRoot.settle(window.scene());
        return Objects.requireNonNull(window.scene().lookup(id), id);
    }

    /// Whether the scene has such a node. On the JavaFX thread.
    boolean has(String id) {
        return window.scene().lookup(id) != null;
    }

    @Override
    public void close() {
        Fx.on(() -> {
            window.close();
            stage.close();
            return true;
        });
    }
}
