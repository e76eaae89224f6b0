package dev.vitrine.ui;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.ui.course.RunTitle;
import dev.vitrine.ui.model.ClusterStatus;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.model.PortOffer;
import dev.vitrine.ui.model.Score;
import dev.vitrine.ui.panel.AddressButton;
import dev.vitrine.ui.panel.AddressButton.Size;
import dev.vitrine.ui.panel.Chip;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.ResponsiveRow;
import dev.vitrine.ui.panel.ScoreLine;
import dev.vitrine.ui.run.Undo;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.Styles;

import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.geometry.Side;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The bar at the top, as `top-bar.fxml` lays it out. In a narrow window it shortens its parts in
/// the order of [#steps].
@SuppressWarnings("NullAway.Init")
final class TopBar implements RunTitle {
    /// A lesson's title keeps this width until all other parts are shortened.
    private static final double BREADCRUMB_GOOD = 240;

    /// Below this width the title ends in an ellipsis.
    private static final double BREADCRUMB_MIN = 110;

    private static final double MEANING_WIDTH = 380;
    private static final PseudoClass TIGHT = PseudoClass.getPseudoClass("tight");

    /// The topic name in client commands while the cluster has no topic.
    private static final String FIRST_TOPIC = "orders";

    @FXML private ResponsiveRow row;
    @FXML private Region logo;
    @FXML private Button backToLesson;
    @FXML private Button lessons;
    @FXML private MenuButton cluster;
    @FXML private Button undo;
    @FXML private MenuButton problems;
    @FXML private Chip breadcrumb;
    @FXML private ScoreLine score;
    @FXML private AddressButton bootstrap;
    @FXML private MenuItem addBroker;
    @FXML private MenuItem addTopic;
    @FXML private MenuItem addProducer;
    @FXML private MenuItem addConsumer;
    @FXML private MenuItem addRecord;
    @FXML private MenuItem addFault;
    @FXML private MenuButton add;
    @FXML private MenuButton look;

    private ClusterStatus status = ClusterStatus.NOTHING;
    private Undo.Newest newestAction = Undo.Newest.NONE;
    private String back = "";
    private Supplier<List<MenuItem>> startingPoints = List::of;
    private Runnable onViolated = () -> {};
    private Consumer<ClusterStatus.Warning> onTrouble = _ -> {};
    private Consumer<String> copied = _ -> {};

    /// Renders the current breadcrumb again, such as after a change of language.
    private Runnable renderBreadcrumb = () -> {};

    TopBar() {
        Fxml.load("top-bar.fxml", this);
        problems.setOnShowing(
                _ -> problems.getItems().setAll(troubles().stream().map(this::item).toList()));
        // JavaFX does not open a menu without items.
        problems.getItems().setAll(new MenuItem(""));
        showUndoAction(Undo.Newest.NONE);
        show(status);
        row.setSteps(steps());
    }

    /// The steps that shorten the bar in a narrow window, the least important part first.
    private List<Consumer<Boolean>> steps() {
        return List.of(
                breadcrumb::brief,
                taken -> bootstrap.size(taken ? Size.PORT : Size.ADDRESS),
                taken -> problems.setText(worst(taken)),
                taken -> undo.setText(taken ? say("Undo") : undoText()),
                taken -> score.size(taken ? ScoreLine.Size.WITHOUT_ZEROS : ScoreLine.Size.WHOLE),
                taken -> problems.setText(taken ? onlyWorst() : worst(true)),
                taken -> breadcrumb.shrinksTo(taken ? BREADCRUMB_MIN : BREADCRUMB_GOOD),
                taken -> score.size(taken ? ScoreLine.Size.SHORT : ScoreLine.Size.WITHOUT_ZEROS),
                taken -> hideScore(taken && !breadcrumb.text().isEmpty()),
                breadcrumb::away,
                taken -> bootstrap.size(taken ? Size.SIGN : Size.PORT),
                taken -> {
                    PanelParts.show(logo, !taken);
                    look.setText(taken ? "" : say("View"));
                },
                this::hideScore,
                taken -> problems.setText(taken ? "! " + troubles().size() : onlyWorst()),
                taken -> add.setText(taken ? "+" : say("+  Add")),
                taken -> undo.setText(taken ? "↩" : say("Undo")),
                taken -> backToLesson.setText(taken ? "‹" : back),
                taken -> row.pseudoClassStateChanged(TIGHT, taken));
    }

    /// The current warnings, the worst first.
    private List<ClusterStatus.Warning> troubles() {
        return Stream.of(
                        status.violated(),
                        status.noController(),
                        status.brokersDown(),
                        status.offline(),
                        status.underReplicated(),
                        status.rebalances(),
                        status.lag())
                .filter(each -> !each.text().isEmpty())
                .toList();
    }

    private String worst(boolean inShort) {
        List<ClusterStatus.Warning> all = troubles();
        if (!inShort || all.isEmpty()) {
            return all.stream().map(ClusterStatus.Warning::text).collect(Collectors.joining(" · "));
        }
        String first = all.getFirst().inShort();
        return all.size() == 1 ? first : say("%s, +%s {2$problem|problems}", first, all.size() - 1);
    }

    private String onlyWorst() {
        List<ClusterStatus.Warning> all = troubles();
        return all.size() > 1 ? all.getFirst().inShort() + ", …" : worst(true);
    }

    private MenuItem item(ClusterStatus.Warning trouble) {
        Label meaning = PanelParts.text(trouble.meaning(), Styles.MUTED);
        meaning.setPrefWidth(MEANING_WIDTH);
        MenuItem item =
                new CustomMenuItem(
                        new Group(
                                new VBox(PanelParts.text(trouble.text(), Styles.STRONG), meaning)));
        // The text can name an error of Kafka. JavaFX fails on a mnemonic in such an item.
        item.setMnemonicParsing(false);
        item.setText(trouble.text());
        item.setOnAction(
                trouble.equals(status.violated())
                        ? _ -> onViolated.run()
                        : _ -> onTrouble.accept(trouble));
        return item;
    }

    void showUndoAction(Undo.Newest action) {
        newestAction = action;
        undo.setDisable(action.equals(Undo.Newest.NONE));
        undo.setTooltip(new Tooltip(undoText()));
        undo.setAccessibleText(undoText());
        row.fit();
    }

    private String undoText() {
        return newestAction.equals(Undo.Newest.NONE)
                ? say("Undo")
                : say(newestAction.canBeUndone() ? "Undo: %s" : "No undo: %s", newestAction.name());
    }

    void onUndo(Runnable action) {
        undo.setOnAction(_ -> action.run());
    }

    MenuButton clusterMenu() {
        return cluster;
    }

    void onAddFault(Consumer<Node> form) {
        onAdd(addFault, form);
    }

    void showDetails(boolean all) {
        score.showDetails(all);
    }

    private void hideScore(boolean isHidden) {
        score.size(isHidden ? ScoreLine.Size.HIDDEN : ScoreLine.Size.SHORT);
    }

    ResponsiveRow row() {
        return row;
    }

    MenuButton viewMenu() {
        return look;
    }

    /// Opens a menu with only the starting points.
    void offerNewCluster() {
        if (lessons.isVisible()) {
            ContextMenu menu = new ContextMenu(startingPoints.get().toArray(MenuItem[]::new));
            menu.show(cluster, Side.BOTTOM, 0, 0);
            // As in the other menus, the first arrow key goes to the first item.
            menu.getSkin().getNode().requestFocus();
        }
    }

    void setStartingPoints(Supplier<List<MenuItem>> items) {
        startingPoints = items;
    }

    void onAddBroker(Runnable action) {
        addBroker.setOnAction(event -> action.run());
    }

    /// @param form opens below the given button
    void onAddTopic(Consumer<Node> form) {
        onAdd(addTopic, form);
    }

    void onAddProducer(Consumer<Node> form) {
        onAdd(addProducer, form);
    }

    void onAddConsumer(Consumer<Node> form) {
        onAdd(addConsumer, form);
    }

    void onAddRecord(Runnable action) {
        addRecord.setOnAction(event -> action.run());
    }

    /// The button below which the form for a record opens.
    Node recordButton() {
        return add;
    }

    /// Opens the form that adds a producer.
    void askForProducer() {
        addProducer.fire();
    }

    void askForConsumer() {
        addConsumer.fire();
    }

    private void onAdd(MenuItem item, Consumer<Node> form) {
        item.setOnAction(event -> form.accept(add));
    }

    /// @param text of the button that returns to the lesson view; empty hides it
    void backToLesson(String text) {
        back = text;
        backToLesson.setText(text);
        backToLesson.setAccessibleText(text);
        PanelParts.show(backToLesson, !text.isEmpty());
        row.fit();
    }

    /// @param action shows the page of the course
    void onLessons(Runnable action) {
        lessons.setOnAction(event -> action.run());
    }

    /// Shows the button for the course, or hides it in a lesson.
    void offerLessons(boolean shown) {
        PanelParts.show(lessons, shown);

        row.fit();
    }

    void onBackToLesson(Runnable action) {
        backToLesson.setOnAction(event -> action.run());
    }

    @Override
    public void breadcrumb(Supplier<String> where) {
        renderBreadcrumb =
                () -> {
                    String words = where.get();
                    breadcrumb.show(words, words, "");
                };
        renderBreadcrumb.run();
        row.fit();
    }

    @Override
    public void breadcrumbOfLesson(String title) {
        renderBreadcrumb = () -> breadcrumb.show(say("Lessons  ›  %s", title), title, "");
        renderBreadcrumb.run();
        row.fit();
    }

    /// Renders the dynamic texts again after a change of language.
    void renew() {
        renderBreadcrumb.run();
        showUndoAction(newestAction);
        show(status);
    }

    @Override
    public void ports(PortOffer offer) {

        bootstrap.offer(offer);
        row.fit();
    }

    /// @param action receives true for `localhost:9092`, and false for Vitrine's own port
    void onPort(Consumer<Boolean> action) {

        bootstrap.setOnPort(action);
    }

    void show(ClusterStatus next) {
        status = next;
        PanelParts.show(problems, !troubles().isEmpty());
        problems.setAccessibleText(worst(false));
        bootstrap.show(next);
        row.fit();
    }

    void showScore(Score next) {
        if (score.show(next)) {
            row.fit();
        }
    }

    /// @param action shows the violations
    void onViolated(Runnable action) {
        onViolated = action;
    }

    /// @param action shows the moment when a problem started
    void onTrouble(Consumer<ClusterStatus.Warning> action) {
        onTrouble = action;
    }

    /// Puts the cluster's address on the clipboard.
    void copyAddress() {
        copy(status.bootstrap());
    }

    /// @param tell receives the confirmation message after a copy
    /// @param shown supplies the snapshot whose first topic appears in client commands
    void onCopied(Consumer<String> tell, Supplier<Snapshot> shown) {
        copied = tell;
        bootstrap.setOnCopy(
                this::copy,
                () -> Forms.topics(shown.get()).stream().findFirst().orElse(FIRST_TOPIC));
    }

    private void copy(String text) {
        if (!text.isEmpty()) {
            Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text));
            copied.accept(say("Copied: %s", text));
        }
    }

    void hideAddress() {
        bootstrap.setVisible(false);
        row.fit();
    }

    void setWatched(boolean isWatched) {
        PanelParts.show(add, !isWatched);
        PanelParts.show(undo, !isWatched);
        bootstrap.setVisible(!isWatched);
        row.fit();
    }
}
