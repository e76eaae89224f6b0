package dev.vitrine.ui.frame;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.MenuGroup;
import dev.vitrine.ui.command.Tools;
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
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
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

/// The tools of the layout with all panels: *Add* and *Undo*, and at the right the trouble and the
/// address. In a narrow window they are shortened in the order of [#steps].
public final class RunTools implements RunTitle {
    /// A lesson's title keeps this width until all other parts are shortened.
    private static final double BREADCRUMB_GOOD = 240;

    /// Below this width the title ends in an ellipsis.
    private static final double BREADCRUMB_MIN = 110;

    private static final double MEANING_WIDTH = 380;

    /// The topic name in client commands while the cluster has no topic.
    private static final String FIRST_TOPIC = "orders";

    private final Button backToLesson;
    private final MenuButton add = new MenuButton();
    private final Button undo;
    private final Region gap = Tools.gap();
    private final MenuButton problems = new MenuButton();
    private final Chip breadcrumb = new Chip();
    private final ScoreLine score = new ScoreLine();
    private final AddressButton bootstrap = new AddressButton();

    private ClusterStatus status = ClusterStatus.NOTHING;
    private Undo.Newest newestAction = Undo.Newest.NONE;
    private String back = "";
    private Runnable onViolated = () -> {};
    private Consumer<ClusterStatus.Warning> onTrouble = _ -> {};
    private Consumer<String> copied = _ -> {};

    /// Renders the current breadcrumb again, such as after a change of language.
    private Runnable renderBreadcrumb = () -> {};

    public RunTools(CommandSet commands) {
        backToLesson = commands.attach(Command.BACK, new Button());
        backToLesson.setId("backToLesson");
        backToLesson.getStyleClass().add("v-primary");
        PanelParts.show(backToLesson, false);
        add.setId("add");
        add.setText(say("+  Add"));
        LiveText.setAccessibleTip(add, english("Add a broker, topic, producer or consumer"));
        commands.fill(add, MenuGroup.ADDING);
        undo = commands.button(Command.UNDO);
        problems.setId("problems");
        problems.setMnemonicParsing(false);
        problems.getStyleClass().add("v-problems");
        breadcrumb.setId("breadcrumb");
        breadcrumb.getStyleClass().add("v-chip");
        score.setId("score");
        bootstrap.setId("bootstrap");
        List.of(add, problems, bootstrap).forEach(each -> each.setMinWidth(Region.USE_PREF_SIZE));
        problems.setOnShowing(
                _ -> problems.getItems().setAll(troubles().stream().map(this::item).toList()));
        // JavaFX does not open a menu without items.
        problems.getItems().setAll(new MenuItem(""));
        showUndoAction(Undo.Newest.NONE);
        show(status);
    }

    public Tools tools() {
        return new Tools(
                List.of(backToLesson, add, undo, gap, breadcrumb, score, problems, bootstrap),
                steps());
    }

    private void fit() {
        ResponsiveRow.fitAround(gap);
    }

    /// The steps that shorten the bar in a narrow window, the least important part first.
    private List<Consumer<Boolean>> steps() {
        return List.of(
                breadcrumb::brief,
                taken -> bootstrap.size(taken ? Size.PORT : Size.ADDRESS),
                taken -> problems.setText(worst(taken)),
                taken -> undo.setText(taken ? say("Undo") : newestAction.text()),
                taken -> score.size(taken ? ScoreLine.Size.WITHOUT_ZEROS : ScoreLine.Size.WHOLE),
                taken -> problems.setText(taken ? onlyWorst() : worst(true)),
                taken -> breadcrumb.shrinksTo(taken ? BREADCRUMB_MIN : BREADCRUMB_GOOD),
                taken -> score.size(taken ? ScoreLine.Size.SHORT : ScoreLine.Size.WITHOUT_ZEROS),
                taken -> hideScore(taken && !breadcrumb.text().isEmpty()),
                breadcrumb::away,
                taken -> bootstrap.size(taken ? Size.SIGN : Size.PORT),
                this::hideScore,
                taken -> problems.setText(taken ? "! " + troubles().size() : onlyWorst()),
                taken -> add.setText(taken ? "+" : say("+  Add")),
                taken -> undo.setText(taken ? "" : say("Undo")),
                taken -> backToLesson.setText(taken ? "‹" : "‹ " + back));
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

    public void showUndoAction(Undo.Newest action) {
        newestAction = action;
        undo.getTooltip().setText(Command.UNDO.withKey(action.text()));
        undo.setAccessibleText(action.text());
        fit();
    }

    public void showDetails(boolean all) {
        score.showDetails(all);
    }

    private void hideScore(boolean isHidden) {
        score.size(isHidden ? ScoreLine.Size.HIDDEN : ScoreLine.Size.SHORT);
    }

    /// The button below which the forms that add something open.
    public Node addButton() {
        return add;
    }

    /// @param text of the button that returns to the lesson view; empty hides it
    public void backToLesson(String text) {
        back = text;
        backToLesson.setText("‹ " + text);
        backToLesson.setAccessibleText(text);
        PanelParts.show(backToLesson, !text.isEmpty());
        fit();
    }

    /// The text of the button that returns to the lesson view; empty if there is none.
    public String wayBack() {
        return back;
    }

    @Override
    public void breadcrumb(Supplier<String> where) {
        renderBreadcrumb =
                () -> {
                    String words = where.get();
                    breadcrumb.show(words, words, "");
                };
        renderBreadcrumb.run();
        fit();
    }

    @Override
    public void breadcrumbOfLesson(String title) {
        renderBreadcrumb = () -> breadcrumb.show(say("Lessons  ›  %s", title), title, "");
        renderBreadcrumb.run();
        fit();
    }

    /// Renders the dynamic texts again after a change of language.
    public void renew() {
        renderBreadcrumb.run();
        showUndoAction(newestAction);
        show(status);
    }

    @Override
    public void ports(PortOffer offer) {

        bootstrap.offer(offer);
        fit();
    }

    /// @param action receives true for `localhost:9092`, and false for Vitrine's own port
    public void onPort(Consumer<Boolean> action) {

        bootstrap.setOnPort(action);
    }

    public void show(ClusterStatus next) {
        status = next;
        PanelParts.show(problems, !troubles().isEmpty());
        problems.setAccessibleText(worst(false));
        bootstrap.show(next);
        fit();
    }

    public void showScore(Score next) {
        if (score.show(next)) {
            fit();
        }
    }

    /// @param action shows the violations
    public void onViolated(Runnable action) {
        onViolated = action;
    }

    /// @param action shows the moment when a problem started
    public void onTrouble(Consumer<ClusterStatus.Warning> action) {
        onTrouble = action;
    }

    public boolean hasAddress() {
        return !status.bootstrap().isEmpty();
    }

    /// Puts the cluster's address on the clipboard.
    public void copyAddress() {
        copy(status.bootstrap());
    }

    /// @param tell receives the confirmation message after a copy
    /// @param shown supplies the snapshot whose first topic appears in client commands
    public void onCopied(Consumer<String> tell, Supplier<Snapshot> shown) {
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

    public void hideAddress() {
        bootstrap.setVisible(false);
        fit();
    }

    public void setWatched(boolean isWatched) {
        PanelParts.show(add, !isWatched);
        PanelParts.show(undo, !isWatched);
        bootstrap.setVisible(!isWatched);
        fit();
    }
}
