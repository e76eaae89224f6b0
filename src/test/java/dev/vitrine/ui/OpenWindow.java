package dev.vitrine.ui;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.catalogue.CourseCards;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.run.Session;

import javafx.event.EventType;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.PickResult;
import javafx.scene.robot.Robot;
import javafx.stage.PopupWindow;
import javafx.stage.Stage;
import javafx.stage.Window;

import org.controlsfx.control.NotificationPane;
import org.testfx.api.FxRobot;

import java.nio.file.Path;
import java.util.ArrayList;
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

    private final WindowParts window;
    private final Stage stage;
    private final List<String> notices = new ArrayList<>();

    /// For keys and dragging. Clicks go through [Mouse].
    final FxRobot robot = new FxRobot();

    private OpenWindow(WindowParts window, Stage stage) {
        this.window = window;
        this.stage = stage;
        NotificationPane pane = (NotificationPane) window.notifications().pane();
        Runnable remember = () -> notices.add(window.notifications().shown());
        pane.textProperty().subscribe(_ -> remember.run());
        pane.showingProperty().subscribe(_ -> remember.run());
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
        OpenWindow opened = with(StartOptions.ofWelcome().onPort(0), lessons);
        opened.click("#all-lessons");
        opened.startFromCourse(id);
        Await.until(
                "the lesson " + id,
                () -> {
                    LessonModel model = opened.window.lesson();
                    Lesson played =
                            model.puzzle().isShown()
                                    ? model.puzzle().lessonProperty().get()
                                    : model.lessonProperty().get();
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

    /// Whether any notice so far had this text. On a slow computer a notice can end before a test
    /// looks. On the JavaFX thread.
    boolean hadNotice(String text) {
        return notices.stream().anyMatch(each -> each.contains(text));
    }

    WindowParts window() {
        return window;
    }

    SideOfWindow side() {
        return new SideOfWindow(this);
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

        click("#discard-cluster");
    }

    void clickBroker(int node) {
        // While the columns make room for a new broker, its neighbour lies over it.
        Await.until(
                "broker " + node + " alone in its place",
                () -> {
                    DrawnElement card = window.stage().drawing().element("broker-" + node);
                    return card != null
                            && window.stage().drawing().elements().stream()
                                    .filter(each ->
                                            each.role() == DrawnElement.Role.BROKER
                                                    && !each.equals(card))
                                    .noneMatch(each ->
                                            each.bounds()
                                                    .contains(
                                                            card.bounds().x() + NAME.getX(),
                                                            card.bounds().y() + NAME.getY()));
                });
        click(window.stage(), "broker-" + node, NAME);
    }

    /// Waits until something is drawn, and clicks its middle.
    void click(DrawingView view, String id) {
        click(
                id,
                () -> {
                    if (view.centreOf(id) == null) {
                        pointAtOwner(view, id);
                    }
                    return Optional.ofNullable(view.centreOf(id))
                            .map(at -> {
                                scrollTo(view, at.getY());
                                return view.localToScreen(at);
                            });
                });
    }

    /// A broker or a client has some of its buttons only under the pointer.
    private static void pointAtOwner(DrawingView view, String button) {
        if (button.matches("(more|pause|slower|faster|crash)-.+")) {
            String name = button.substring(button.indexOf('-') + 1);
            view.drawing().elements().stream()
                    .filter(each ->
                            each.id().equals("broker-" + name)
                                    || (each.id().matches("(client|member)-.+")
                                            && each.text().equals(name)))
                    .findFirst()
                    .map(DrawnElement::bounds)
                    .ifPresent(card ->
                            new Robot()
                                    .mouseMove(view.localToScreen(card.x() + 20, card.y() + 10)));
        }
    }

    /// Turns on *All details*.
    void showAllDetails() {
        click("#show-details");
    }

    /// @param inside where, from its upper left corner
    void click(DrawingView view, String id, Point2D inside) {
        click(
                id,
                () ->
                        Optional.ofNullable(view.drawing().element(id))
                                .map(DrawnElement::bounds)
                                .map(box -> view.localToScreen(inside.add(box.x(), box.y()))));
    }

    /// @param place on the screen; asked for on the JavaFX thread
    void click(Supplier<Point2D> place) {
        click("a place", () -> Optional.of(place.get()));
    }

    private void click(String what, Supplier<Optional<Point2D>> target) {
        robot.targetWindow(stage);
        Mouse.click(
                what,
                () -> {
                    ScaledRoot.settle(window.scene());
                    return target.get();
                });
    }

    /// As a person does: the topic `orders` with three partitions, and the producer `checkout`.
    void addOrdersAndAProducer() {
        click("#addTopic");
        click("#add-topic-name").eraseText(20).write("orders");
        submit("#add-topic");
        Await.until("orders on the stage", () -> hasElement("replica-orders-2@3"));
        click("#addProducer");
        submit("#add-producer");
        Await.until("the producer's card", () -> hasElement("client-checkout"));
    }

    /// Presses a form's button, and waits until the form is gone: it stays while that is done.
    void submit(String form) {
        click(form + "-submit");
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

    /// Waits until a control is shown and enabled, scrolls to it, and clicks it. For an item it
    /// first opens its menu.
    ///
    /// @param query a CSS selector, or the control's text
    /// @return the robot, for typing
    FxRobot click(String query) {
        if (query.startsWith("#")) {
            List<String> way = new ArrayList<>();
            Await.until(
                    query,
                    () ->
                            enabled(query).isPresent()
                                    || way.addAll(Menus.wayTo(window.scene(), query.substring(1))));
            way.forEach(menu -> clickShown("#" + menu));
        }
        return clickShown(query);
    }

    /// Clicks through the menu bar to an item, even if a button has the same command.
    void clickInMenuBar(String id) {
        Fx.on(() -> Menus.wayInBar(window.scene(), id)).forEach(menu -> clickInMenus(menu));
        clickInMenus(id);
    }

    void clickInMenus(String id) {
        String query = (id.startsWith("menu-") ? "#" : ".context-menu #") + id;
        clickShown(query);
    }

    private FxRobot clickShown(String query) {
        click(
                query,
                () ->
                        enabled(query)
                                .map(target -> {
                                    scrollTo(target, 0);
                                    Bounds at = target.localToScreen(target.getLayoutBounds());
                                    return new Point2D(at.getCenterX(), at.getCenterY());
                                }));
        return robot;
    }

    /// Clicks twice at one place, whatever is there after the first click.
    ///
    /// @param between says when the first click has had its effect
    void doubleClick(Callable<Point2D> place, BooleanSupplier between) {
        Point2D at = Fx.on(place);
        click(() -> at);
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

    /// Looks in this window and its open menus. Both layouts have some ids. For the card of a
    /// lesson, it first scrolls there.
    Optional<Node> enabled(String query) {
        CourseCards.scrollTo(window.scene(), query);
        return Window.getWindows().stream()
                .filter(each -> each == stage || each instanceof PopupWindow)
                .flatMap(each ->
                        robot
                                .from(each.getScene().getRoot())
                                .lookup(query)
                                .<Node>queryAll()
                                .stream())
                .filter(each -> !each.isDisabled() && withParents(each).allMatch(Node::isVisible))
                .findFirst();
    }

    private static Stream<Node> withParents(Node node) {
        return Stream.iterate(node, Objects::nonNull, Node::getParent);
    }

    /// @param inside the y coordinate in the target that is to be seen
    static void scrollTo(Node target, double inside) {
        for (Node each : withParents(target).toList()) {
            if (each instanceof ScrollPane scroll) {
                Node content = scroll.getContent();
                double y = content.sceneToLocal(target.localToScene(0, inside)).getY();
                double shown = scroll.getViewportBounds().getHeight();
                double hidden = Math.max(1, content.getLayoutBounds().getHeight() - shown);
                scroll.setVvalue(Math.clamp((y - shown / 2) / hidden, 0, 1));
                // The course page adds the cards that come into view, which can move the target.
                scroll.getScene().getRoot().layout();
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

    /// Chooses the item of a menu, without the mouse.
    void choose(String item) {
        Await.until(
                "the item " + item + " not grey",
                () ->
                        Stream.of(Command.values())
                                .filter(each -> each.id().equals(item))
                                .allMatch(window.commands()::isPossible));
        Fx.on(() -> {
            ScaledRoot.settle(window.scene());
            Menus.item(window.scene(), item).fire();
            return true;
        });
    }

    /// Right-clicks an element of the stage, and clicks through its menu.
    void offer(String element, String... ids) {
        Await.until(element, () -> hasElement(element));
        Mouse.rightClick(() -> cornerOf(element));
        for (String id : ids) {
            click("#offered-" + id);
        }
    }

    void drag(String element, Supplier<Point2D> to) {
        Await.until(element, () -> hasElement(element));
        Mouse.drag(() -> cornerOf(element), to);
    }

    /// Waits until a new text on the stage has faded in. The movement that brings it has then
    /// ended.
    void awaitLabel(String text) {
        Await.until(
                text,
                () ->
                        (window.layout().isShown() ? window.layout().stage() : window.stage())
                                .drawing().shapes().stream()
                                        .anyMatch(each ->
                                                each instanceof Shape.Label label
                                                        && label.text().equals(text)));
    }

    /// On the screen, and just inside. On the JavaFX thread.
    Point2D cornerOf(String element) {
        Box box =
                Objects.requireNonNull(window.stage().drawing().element(element), element).bounds();
        return window.stage().localToScreen(box.x() + 12, box.y() + 6 - window.stage().scrollY());
    }

    /// Answers each later file dialog with this file.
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
            // JavaFX's headless robot keeps each closed stage, and with it all that it refers to.
            stage.setOnCloseRequest(null);
            stage.setScene(null);
            stage.getProperties().clear();
            return true;
        });
    }
}
