package dev.vitrine.ui;

import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.panel.AddForm;

import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Cell;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Control;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Slider;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;
import javafx.stage.PopupWindow;
import javafx.stage.Stage;
import javafx.stage.Window;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The hands of a [RandomUser]: one random input at a time, on whatever the window shows. On the
/// JavaFX thread.
final class RandomInputs {
    /// They start a program, use Kafka's own port, or connect to a cluster that no test has
    /// started.
    private static final Set<String> FORBIDDEN =
            Set.of(
                    "console-input",
                    "console-examples",
                    "run-tests",
                    "exercise-command",
                    "exercise-port",
                    "share-page",
                    "share-handout",
                    "share-questions",
                    "watch-cluster",
                    "kafka-port",
                    "default-port");

    /// They lead to another mode, or start the cluster again.
    private static final Pattern LEAVING =
            Pattern.compile(
                    "all-lessons|explore|menu-(file|lesson)|puzzle-skip|start-over|edit-(play|record)|news-lesson");

    private static final List<String> TEXTS =
            List.of(
                    "1.5",
                    "0,5",
                    "400ms",
                    "2",
                    "3",
                    "10",
                    "",
                    " ",
                    "-1",
                    "99999999999999999999",
                    "orders",
                    "shop",
                    "a b",
                    "ü☃",
                    "<b>%s {x}");

    private static final List<KeyCode> KEYS =
            Stream.concat(
                            "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                    .chars()
                                    .mapToObj(each -> KeyCode.getKeyCode(Character.toString(each))),
                            Stream.of(
                                    KeyCode.SPACE,
                                    KeyCode.SPACE,
                                    KeyCode.SPACE,
                                    KeyCode.ENTER,
                                    KeyCode.ENTER,
                                    KeyCode.ESCAPE,
                                    KeyCode.ESCAPE,
                                    KeyCode.TAB,
                                    KeyCode.TAB,
                                    KeyCode.LEFT,
                                    KeyCode.LEFT,
                                    KeyCode.RIGHT,
                                    KeyCode.RIGHT,
                                    KeyCode.UP,
                                    KeyCode.DOWN,
                                    KeyCode.HOME,
                                    KeyCode.END,
                                    KeyCode.PAGE_UP,
                                    KeyCode.PAGE_DOWN,
                                    KeyCode.BACK_SPACE,
                                    KeyCode.DELETE,
                                    KeyCode.PERIOD,
                                    KeyCode.MINUS,
                                    KeyCode.F1,
                                    KeyCode.F5))
                    .toList();

    private record Target(String name, Point2D at) {}

    private final Random random;
    private final Stage stage;
    private final Consumer<String> log;
    private final Robot robot = new Robot();

    /// @param log gets each input before it is made
    RandomInputs(Random random, Stage stage, Consumer<String> log) {
        this.log = log;
        this.random = random;
        this.stage = stage;
    }

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /// @param stays whether it avoids the controls that end the mode
    void next(boolean stays) {
        disableForbidden();
        List<Node> nodes = nodesInFront();
        int choice = random.nextInt(100);
        if (choice < 36) {
            click(controls(nodes, stays), MouseButton.PRIMARY, choice < 30 ? 1 : 2);
        } else if (choice < 39) {
            click(
                    elements(nodes).stream()
                            .filter(each -> each.name().matches("(kill|restart|crash)-.*"))
                            .toList(),
                    MouseButton.PRIMARY,
                    1);
        } else if (choice < 50) {
            click(elements(nodes), MouseButton.PRIMARY, choice < 47 ? 1 : 2);
        } else if (choice < 55) {
            click(elements(nodes), MouseButton.SECONDARY, 1);
        } else if (choice < 61) {
            click(
                    controls(nodes.stream().filter(RandomInputs::leadsOn).toList(), false),
                    MouseButton.PRIMARY,
                    1);
        } else if (choice < 66) {
            drag(random.nextBoolean() ? elements(nodes) : controls(nodes, true));
        } else if (choice < 68) {
            scroll(oneOrAnywhere(elements(nodes)));
        } else if (choice < 71) {
            openForm();
        } else if (choice < 78) {
            type(nodes);
        } else if (choice < 99) {
            key(
                    oneOf(KEYS),
                    oneOf(
                            List.of(
                                    List.of(),
                                    List.of(),
                                    List.of(),
                                    List.of(KeyCode.SHIFT),
                                    List.of(KeyCode.CONTROL))));
        } else {
            resize();
        }
    }

    private static boolean leadsOn(Node node) {
        return name(node).matches("main-button|answer-\\d|.*-submit|undo|move-.*|choose-.*");
    }

    /// The program of a forbidden control must not start by a key either.
    private void disableForbidden() {
        for (Window window : Window.getWindows()) {
            shown(window.getScene().getRoot())
                    .filter(each -> FORBIDDEN.contains(name(each)))
                    .forEach(each -> {
                        each.disableProperty().unbind();
                        each.setDisable(true);
                    });
            if (window instanceof ContextMenu menu) {
                Menus.all(menu.getItems())
                        .filter(each -> each.getId() != null && FORBIDDEN.contains(each.getId()))
                        .forEach(each -> each.setOnAction(null));
            }
        }
    }

    static Stream<Node> shown(Node root) {
        List<Node> all = new ArrayList<>();
        collect(root, all);
        return all.stream();
    }

    private static void collect(Node node, List<Node> into) {
        if (node.isVisible()) {
            into.add(node);
            if (node instanceof Parent parent) {
                parent.getChildrenUnmodifiable().forEach(child -> collect(child, into));
            }
        }
    }

    /// Mostly those of the open menu, sheet or form, if there is one.
    private List<Node> nodesInFront() {
        List.copyOf(Window.getWindows()).stream()
                .filter(Tooltip.class::isInstance)
                .forEach(Window::hide);
        List<Node> all = shown(stage.getScene().getRoot()).toList();
        Optional<Node> front =
                Window.getWindows().reversed().stream()
                        .filter(PopupWindow.class::isInstance)
                        .<Node>map(each -> each.getScene().getRoot())
                        .findFirst()
                        .or(() ->
                                all.stream()
                                        .filter(each ->
                                                each instanceof AddForm
                                                        || each.getStyleClass().contains("v-sheet"))
                                        .findFirst());
        return front.filter(_ -> random.nextInt(5) > 0)
                .map(each -> shown(each).toList())
                .orElse(all);
    }

    private static String name(Node node) {
        if (node.getId() != null) {
            return node.getId();
        }
        return node instanceof Labeled label && label.getText() != null
                ? label.getText()
                : node.getTypeSelector();
    }

    private static boolean isControl(Node node) {
        return node instanceof ButtonBase
                || node instanceof ComboBoxBase
                || node instanceof TextInputControl
                || node instanceof Slider
                || (node instanceof Cell<?> cell && !cell.isEmpty())
                || node.getStyleClass().stream()
                        .anyMatch(
                                Set.of(
                                                "menu-item",
                                                "tab",
                                                "increment-arrow-button",
                                                "decrement-arrow-button")
                                        ::contains);
    }

    private List<Target> controls(List<Node> nodes, boolean stays) {
        return nodes.stream()
                .filter(each -> isControl(each) && !each.isDisabled())
                .filter(each -> !stays || !LEAVING.matcher(name(each)).matches())
                .flatMap(each -> {
                    Bounds box = each.getLayoutBounds();
                    double share = each instanceof Slider ? random.nextDouble() : 0.5;
                    return target(
                            each,
                            name(each),
                            new Point2D(box.getMinX() + box.getWidth() * share, box.getCenterY()));
                })
                .toList();
    }

    private List<Target> elements(List<Node> nodes) {
        List<Target> all = new ArrayList<>();
        for (Node node : nodes) {
            if (node instanceof DrawingView view) {
                for (DrawnElement each : view.drawing().elements()) {
                    // Most elements are cells, and most of what can go wrong is elsewhere.
                    if (!each.id().startsWith("cell-") || random.nextInt(10) == 0) {
                        target(view, each.id(), view.centreOf(each.id())).forEach(all::add);
                    }
                }
            }
        }
        return all;
    }

    private static Stream<Target> target(Node node, String name, Point2D inside) {
        Scene scene = node.getScene();
        return Stream.ofNullable(inside)
                .filter(at ->
                        new Rectangle2D(0, 0, scene.getWidth(), scene.getHeight())
                                .contains(node.localToScene(at)))
                .flatMap(at -> Stream.ofNullable(node.localToScreen(at)))
                .map(at -> new Target(name, at));
    }

    private Target oneOrAnywhere(List<Target> targets) {
        if (!targets.isEmpty()) {
            return oneOf(targets);
        }
        Point2D at =
                new Point2D(
                        random.nextInt((int) stage.getWidth()),
                        random.nextInt((int) stage.getHeight()));
        return new Target(at.getX() + ", " + at.getY(), at.add(stage.getX(), stage.getY()));
    }

    /// The robot fails where there is no window, for example after a click has closed a wide menu.
    private boolean moveTo(Point2D at) {
        robot.mouseMove(at);
        return Window.getWindows().stream()
                .anyMatch(each ->
                        new Rectangle2D(
                                        each.getX(),
                                        each.getY(),
                                        each.getScene().getWidth(),
                                        each.getScene().getHeight())
                                .contains(at));
    }

    private void click(List<Target> targets, MouseButton button, int times) {
        Target target = oneOrAnywhere(targets);
        log.accept("click %s with the %s button, %d times".formatted(target.name(), button, times));
        for (int i = 0; i < times && moveTo(target.at()); i++) {
            robot.mouseClick(button);
        }
    }

    private void scroll(Target target) {
        log.accept("scroll over " + target.name());
        if (moveTo(target.at())) {
            robot.mouseWheel(random.nextInt(-5, 6));
        }
    }

    private void drag(List<Target> targets) {
        Target from = oneOrAnywhere(targets);
        Target to = oneOrAnywhere(random.nextBoolean() ? targets : List.of());
        log.accept("drag " + from.name() + " to " + to.name());
        if (moveTo(from.at())) {
            robot.mousePress(MouseButton.PRIMARY);
            robot.mouseMove(from.at().midpoint(to.at()));
            robot.mouseMove(to.at());
            robot.mouseRelease(MouseButton.PRIMARY);
        }
    }

    /// Few random clicks get through a menu, so this takes the short way.
    private void openForm() {
        String id =
                oneOf(List.of("addTopic", "addTopic", "addProducer", "addConsumer", "addFault"));

        log.accept("choose " + id);
        choose(id);
    }

    /// Does nothing unless a menu of the window offers the item.
    void choose(String id) {
        Menus.find(stage.getScene(), id).ifPresent(MenuItem::fire);
    }

    private void type(List<Node> nodes) {
        List<Node> fields =
                nodes.stream()
                        .filter(each ->
                                each instanceof TextInputControl field
                                        && field.isEditable()
                                        && !field.isDisabled())
                        .toList();
        if (fields.isEmpty()) {
            click(controls(nodes, true), MouseButton.PRIMARY, 1);
            return;
        }
        TextInputControl field = (TextInputControl) oneOf(fields);
        // A spinner and a combo box have the focus for their field.
        Node owner = field.getParent() instanceof Control whole ? whole : field;
        String text = oneOf(TEXTS);
        log.accept("type \"" + text + "\" into " + name(owner));
        owner.requestFocus();
        field.selectAll();
        field.replaceSelection("");
        text.chars()
                .forEach(each ->
                        Event.fireEvent(
                                owner,
                                new KeyEvent(
                                        KeyEvent.KEY_TYPED,
                                        Character.toString(each),
                                        "",
                                        KeyCode.UNDEFINED,
                                        false,
                                        false,
                                        false,
                                        false)));
        key(oneOf(List.of(KeyCode.ENTER, KeyCode.TAB, KeyCode.UP)), List.of());
    }

    void key(KeyCode key, List<KeyCode> modifiers) {
        log.accept("key " + (modifiers.isEmpty() ? "" : modifiers + " ") + key);
        modifiers.forEach(robot::keyPress);
        robot.keyType(key);
        modifiers.forEach(robot::keyRelease);
    }

    private void resize() {
        boolean isUsual = random.nextBoolean();
        stage.setWidth(isUsual ? 1366 : random.nextInt((int) stage.getMinWidth(), 1600));
        stage.setHeight(isUsual ? 768 : random.nextInt((int) stage.getMinHeight(), 1000));
        log.accept("resize to " + stage.getWidth() + " x " + stage.getHeight());
    }
}
