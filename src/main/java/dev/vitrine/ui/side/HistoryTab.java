package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.snapshot.Dates;
import dev.vitrine.model.projection.snapshot.Diagnostics;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.picture.messages.EpisodeSequence;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.History;
import dev.vitrine.picture.words.History.Entry;
import dev.vitrine.picture.words.Link;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.picture.words.SubjectText;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.draw.MenuClicks;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.property.LongProperty;
import javafx.beans.property.SimpleLongProperty;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// What has happened to the selection, and who did that, newest first. A click on a line shows its
/// moment, and so does Shift Enter. Enter shows its causes.
final class HistoryTab extends VBox implements SidePanel.Content {
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT)
                    .withZone(ZoneId.systemDefault());
    private static final PseudoClass LATER = PseudoClass.getPseudoClass("later");

    private final Sources sources;
    private final Consumer<Link> open;
    private final Consumer<ActivityLine> onWhy;
    private final Label title = PanelParts.label("", Styles.STRONG);
    private final Hyperlink everything = new Hyperlink();
    private final TextField filter = new TextField();
    private final ToggleButton problems = new ToggleButton();
    private final ToggleButton metadata = new ToggleButton();
    private final Label empty = PanelParts.label("", Styles.MUTED);
    private final ListView<Entry> list = new ListView<>();
    private final LongProperty shownMs = new SimpleLongProperty();

    /// The latest state of the run so far. Its lines stay while an earlier moment is shown.
    private Snapshot latest = Snapshot.EMPTY;

    /// What the lines were made of.
    private List<Object> inputs = List.of();

    HistoryTab(Sources sources, Consumer<Link> open, Consumer<ActivityLine> onWhy) {
        this.sources = sources;
        this.open = open;
        this.onWhy = onWhy;
        setId("story");
        title.setId("story-title");
        everything.setId("story-all");
        everything.setMinWidth(USE_PREF_SIZE);
        LiveText.setText(everything, english("Whole cluster"));
        everything.setOnAction(_ -> sources.select(null));
        filter.setId("story-filter");
        filter.getStyleClass().add(PanelStyles.SMALL);
        filter.setMinWidth(0);
        LiveText.setPromptText(filter, english("Filter"));
        LiveText.setAccessibleText(filter, english("Show only events that contain this text"));
        filter.textProperty().subscribe(this::update);
        HBox.setHgrow(filter, Priority.ALWAYS);
        toggle(problems, "story-trouble", english("Problems only"));
        toggle(metadata, "story-metadata", english("Metadata records"));
        list.setId("story-list");
        list.getStyleClass().add("v-history");
        list.setCellFactory(_ -> new Line());
        list.setPrefSize(0, 0);
        list.setPlaceholder(empty);
        LiveText.setAccessibleText(list, english("What happened, newest first"));
        list.addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
        RowCopying.install(list, entry -> time(entry) + " " + date(entry) + " " + entry.text());
        HBox head = new HBox(6, title, PanelParts.gap(), everything);
        HBox filters = new HBox(6, filter, problems, metadata);
        head.getStyleClass().add("v-side-bar");
        filters.getStyleClass().add("v-side-bar");
        setVgrow(list, Priority.ALWAYS);
        getChildren().addAll(head, filters, list);
    }

    private void toggle(ToggleButton button, String id, String english) {
        button.setId(id);
        button.getStyleClass().add(PanelStyles.SMALL);
        button.setMinWidth(USE_PREF_SIZE);
        LiveText.setText(button, english);
        button.selectedProperty().subscribe(this::update);
    }

    void changeRun() {
        latest = Snapshot.EMPTY;
    }

    @Override
    public void update() {
        Snapshot moment = sources.moment();
        Playback playback = sources.run().playback();
        boolean looksBack = playback.isPast() || playback.isReplay();
        if (!looksBack || moment.counters().events() > latest.counters().events()) {
            latest = moment;
        }
        boolean reaches =
                !latest.activity().isEmpty()
                        && latest.activity().getFirst().atMs() <= moment.atMs();
        Snapshot source = reaches ? latest : moment;
        History.Filter wanted =
                new History.Filter(filter.getText(), problems.isSelected(), metadata.isSelected());
        Diagnostics more = source.diagnostics();
        List<Object> next =
                List.of(
                        source.activity(),
                        more.episodes(),
                        more.quorum().records(),
                        sources.subject(),
                        wanted,
                        Texts.locale());
        if (!next.equals(inputs)) {
            inputs = next;
            ItemLists.updateNewestFirst(
                    list.getItems(),
                    new History(source, sources.subject(), wanted)
                            .entries(each ->
                                    new EpisodeSequence(each, source, ShownNames.NONE).title()),
                    Entry::source);
        }
        shownMs.set(looksBack ? sources.model().momentMs() : Long.MAX_VALUE);
        title.setText(say("History of %s", SubjectText.of(sources.subject(), moment)));
        empty.setText(
                filter.getText().isBlank()
                        ? say("No recent change is recorded")
                        : say("No line matches the filter."));
        everything.setVisible(sources.selection() != null);
    }

    private void pressed(KeyEvent event) {
        Entry entry = list.getSelectionModel().getSelectedItem();
        if (event.getCode() == KeyCode.ENTER && entry != null) {
            event.consume();
            if (!event.isShiftDown()
                    && entry.source() instanceof History.OfActivity(ActivityLine line)) {
                onWhy.accept(line);
            } else {
                goTo(entry);
            }
        }
    }

    /// An episode plays again, if the shown moment has it.
    private void goTo(Entry entry) {
        Playback playback = sources.run().playback();
        if (entry.source() instanceof History.OfEpisode(long id)
                && sources.moment().diagnostics().episodes().stream()
                        .anyMatch(each -> each.id() == id)) {
            playback.showAgain(id);
        } else if (sources.mayTravel().getAsBoolean()) {
            playback.goTo(entry.atMs());
        }
    }

    /// The time since the run began, as in the time bar.
    private String time(Entry entry) {
        return NumberFormats.minutes(Math.max(0, entry.atMs() - sources.runStartMs()), 3);
    }

    /// The time of day, as in a client's log; empty when it is unknown.
    private String date(Entry entry) {
        long ms = latest.traffic().dates().at(entry.atMs());
        return ms == Dates.UNKNOWN ? "" : CLOCK.format(Instant.ofEpochMilli(ms));
    }

    private final class Line extends ListCell<Entry> {
        private final Label time = PanelParts.label("", "v-history-time");
        private final Label mark = PanelParts.label("");
        private final LinkedLine text = new LinkedLine(open);
        private final Button why = new Button();
        private final HBox row = new HBox(6, time, mark, text, why);
        private final Tooltip tip = new Tooltip();

        Line() {
            time.setMinWidth(USE_PREF_SIZE);
            mark.setMinWidth(8);
            HBox.setHgrow(text, Priority.ALWAYS);
            why.getStyleClass().addAll(PanelStyles.SMALL, "v-story-why");
            why.setMinWidth(USE_PREF_SIZE);
            why.setFocusTraversable(false);
            why.setOnAction(_ -> {
                if (getItem().source() instanceof History.OfActivity(ActivityLine line)) {
                    onWhy.accept(line);
                }
            });
            setPrefWidth(0);
            row.prefWidthProperty().bind(list.widthProperty().subtract(28));
            setOnMouseClicked(event -> {
                if (!isEmpty() && !MenuClicks.asksForMenu(event)) {
                    goTo(getItem());
                }
            });
            selectedProperty().subscribe(this::showState);
            shownMs.subscribe(this::showState);
        }

        /// A label that wraps needs its width to know its height.
        @Override
        protected double computePrefHeight(double width) {
            double text = getGraphic() == null ? 0 : row.prefHeight(row.getPrefWidth());
            return Math.max(DataTable.ROW_HEIGHT, snappedTopInset() + text + snappedBottomInset());
        }

        private void showState() {
            Entry entry = getItem();
            why.setVisible(
                    isSelected() && entry != null && entry.source() instanceof History.OfActivity);
            pseudoClassStateChanged(LATER, entry != null && entry.atMs() > shownMs.get());
        }

        @Override
        protected void updateItem(@Nullable Entry entry, boolean empty) {
            super.updateItem(entry, empty);
            setGraphic(entry == null ? null : row);
            setAccessibleText(entry == null ? null : time(entry) + " " + entry.text());
            tip.setText(entry == null ? "" : date(entry));
            setTooltip(tip.getText().isEmpty() ? null : tip);
            showState();
            if (entry != null) {
                Mentions mentions = new Mentions(latest);
                time.setText(time(entry));
                mark.setText(markOf(entry.severity()));
                mark.getStyleClass()
                        .setAll("label", Styles.STRONG, DetailGrid.severityStyle(entry.severity()));
                text.show(
                        mentions.in(entry.text()),
                        entry.source() instanceof History.OfEpisode ? "v-detail-value" : "v-cause",
                        new Mentions(Snapshot.EMPTY).in(entry.term()),
                        Styles.MUTED);
                text.getChildren().forEach(each -> each.setFocusTraversable(false));
                why.setText(say("Why?"));
            }
        }

        /// The symbol for a severity, because colour alone must not carry meaning.
        private static String markOf(Severity severity) {
            return switch (severity) {
                case PLAIN -> "·";
                case GOOD -> "+";
                case WARNING -> "!";
                case BAD -> "×";
            };
        }
    }
}
