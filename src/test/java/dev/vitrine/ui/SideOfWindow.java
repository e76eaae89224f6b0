package dev.vitrine.ui;

import dev.vitrine.engine.frame.DecodedField;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.logs.LogListing;
import dev.vitrine.picture.messages.Sequence;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.offer.Offers;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.side.Place;

import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TableView;
import javafx.scene.control.TitledPane;
import javafx.scene.control.TreeTableView;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The side panel of a real window, for a test's eyes and hands. A method that only reads is for
/// the JavaFX thread.
record SideOfWindow(OpenWindow open) {
    /// Opens a place, as a step of a lesson does.
    void show(Place place) {
        Fx.on(() -> {
            open.window().side().open(place);
            return true;
        });
    }

    /// Makes the panel wide enough for twelve records of a log.
    void widen() {
        Fx.on(() -> {
            open.window().tabs().sideWidthProperty().set(560);
            return true;
        });
    }

    /// Whether the selection offers an action now.
    boolean offers(String id) {
        return !wayTo(id).isEmpty();
    }

    /// The offer with this id, after the choice that has it.
    private List<String> wayTo(String id) {
        Subject selected = open.window().model().selectionProperty().get();
        Session session = open.window().session();
        Offers offers = new Offers(open.window().shown(), session == null ? null : session.run());
        for (Offer each : selected == null ? List.<Offer>of() : offers.of(selected)) {
            if (each.flat().anyMatch(it -> it.id().equals(id) && it.isPossible())) {
                return Stream.of(each.id(), id).distinct().toList();
            }
        }
        return List.of();
    }

    /// Clicks an action of the selection: its button, or else its item in the menu *More*.
    void act(String id) {
        Await.until("the action " + id, () -> offers(id));
        // The buttons follow the cluster some frames later.
        show(Place.DETAILS);
        if (Fx.on(() -> open.has("#inspector-" + id))) {
            open.click("#inspector-" + id);
        } else {
            List<String> way = Fx.on(() -> wayTo(id));
            open.click("#inspector-more");
            way.forEach(each -> open.click("#offered-" + each));
        }
    }

    DrawingView picture(String id) {
        return (DrawingView) Fx.on(() -> open.node("#details-" + id));
    }

    /// Empty while *Details* does not show that picture.
    Drawing drawing(String id) {
        return shown("#details-" + id)
                .map(view -> ((DrawingView) view).drawing())
                .orElse(Drawing.EMPTY);
    }

    private Optional<Node> shown(String query) {
        ScaledRoot.settle(open.window().scene());
        return open.enabled(query);
    }

    /// The rows of the shown table with this heading.
    @SuppressWarnings("unchecked")
    List<List<String>> rows(String heading) {
        return open.window().side().lookupAll(".v-data").stream()
                .filter(each -> heading.equals(each.getAccessibleText()) && isShown(each))
                .flatMap(each -> ((TableView<List<String>>) each).getItems().stream())
                .toList();
    }

    @SuppressWarnings("unchecked")
    private Optional<TableView<LogListing.Entry>> recordTable() {
        return shown("#records-table").map(table -> (TableView<LogListing.Entry>) table);
    }

    List<LogListing.Entry> records() {
        return recordTable().map(table -> List.copyOf(table.getItems())).orElse(List.of());
    }

    /// -1 for none.
    long selectedOffset() {
        return recordTable()
                .map(table -> table.getSelectionModel().getSelectedItem())
                .map(entry -> entry.place().offset())
                .orElse(-1L);
    }

    @SuppressWarnings("unchecked")
    List<Sequence.Row> messages() {
        return shown("#messages-list")
                .map(list -> List.copyOf(((ListView<Sequence.Row>) list).getItems()))
                .orElse(List.of());
    }

    /// The fields of the shown message that have no parts, each as `name value`.
    @SuppressWarnings("unchecked")
    List<String> fields() {
        List<String> all = new ArrayList<>();
        shown("#message-tree").stream()
                .flatMap(tree ->
                        ((TreeTableView<DecodedField>) tree).getRoot().getChildren().stream())
                .forEach(part ->
                        part.getValue().leaves(each -> all.add(each.name() + " " + each.value())));
        return all;
    }

    /// Clicks the last visible message that meets a condition.
    void clickMessage(Predicate<Sequence.Sent> isIt) {
        click(
                "a message",
                () ->
                        open.window().side().lookupAll("#messages-list .list-cell").stream()
                                .map(each -> (ListCell<?>) each)
                                .filter(each ->
                                        each.getItem() instanceof Sequence.Sent sent
                                                && isIt.test(sent))
                                .filter(SideOfWindow::isShown)
                                .max(Comparator.comparingInt(ListCell::getIndex))
                                .map(Node.class::cast));
    }

    /// Clicks a link or a cell with exactly this text. Of several, it takes the last one.
    void clickText(String text) {
        click(
                text,
                () ->
                        nodes(open.window().side())
                                .filter(each ->
                                        each instanceof Text it && it.getText().equals(text))
                                .reduce((_, later) -> later));
    }

    private void click(String what, Supplier<Optional<Node>> target) {
        Mouse.click(
                what,
                () -> {
                    ScaledRoot.settle(open.window().scene());
                    return target.get()
                            .map(node -> {
                                OpenWindow.scrollTo(node, 0);
                                Bounds at = node.localToScreen(node.getLayoutBounds());
                                return new Point2D(at.getCenterX(), at.getCenterY());
                            });
                });
    }

    /// The visible texts of a part, one for each label and each line.
    List<String> texts(String query) {
        return shown(query).map(SideOfWindow::texts).orElse(List.of());
    }

    static List<String> texts(Node node) {
        Stream<String> all =
                switch (node) {
                    case Node hidden when !hidden.isVisible() -> Stream.empty();
                    case TextFlow flow ->
                            Stream.of(
                                    flow.getChildren().stream()
                                            .map(each -> ((Text) each).getText())
                                            .collect(Collectors.joining()));
                    case Labeled label
                            when !(label instanceof TitledPane) && label.getGraphic() == null ->
                            Stream.ofNullable(label.getText());
                    case Parent parent ->
                            parent.getChildrenUnmodifiable().stream()
                                    .flatMap(each -> texts(each).stream());
                    default -> Stream.empty();
                };
        return all.filter(text -> !text.isEmpty()).toList();
    }

    void awaitText(String query, String part) {
        Await.until(
                query + " with " + part,
                () -> texts(query).stream().anyMatch(text -> text.contains(part)));
    }

    private static Stream<Node> nodes(Node node) {
        return !node.isVisible()
                ? Stream.empty()
                : Stream.concat(
                        Stream.of(node),
                        node instanceof Parent parent
                                ? parent.getChildrenUnmodifiable().stream()
                                        .flatMap(SideOfWindow::nodes)
                                : Stream.empty());
    }

    private static boolean isShown(Node node) {
        return Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible);
    }
}
