package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.model.ActivityLines;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.fxml.FXML;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

import java.util.List;
import java.util.function.Consumer;

/// Lists the cluster's events as text, newest first. A click on a line selects its subject. A
/// double click or Enter shows the event's causes, and Shift Enter shows its moment of the run. The
/// selected line has buttons for both.
@SuppressWarnings("NullAway.Init")
public final class ActivityPanel extends BorderPane {
    /// A narrower list hides the time of day.
    private static final double DATES_WIDTH_MIN = 700;

    @FXML private ToggleButton trouble;
    @FXML private TextField filter;
    @FXML private ListView<ActivityLine> list;
    private Consumer<ActivityLine> onWhy = line -> {};
    private Consumer<ActivityLine> onMoment = line -> {};

    public ActivityPanel(WindowModel model) {
        ActivityLines story = model.activity();
        Fxml.load("activity.fxml", this);
        story.textProperty().bind(filter.textProperty());
        story.troubleOnlyProperty().bind(trouble.selectedProperty());
        list.setItems(story.shown());
        LiveText.onChange(list, list::refresh);
        list.setOnMouseClicked(this::clicked);
        list.addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
        list.setCellFactory(view -> new Line(story));
        list.getSelectionModel()
                .selectedItemProperty()
                .subscribe(line -> {
                    if (line != null && !(line.about() instanceof Subject.OfCluster)) {
                        model.selectionProperty().set(line.about());
                    }
                });
    }

    private void clicked(MouseEvent event) {
        if (event.getClickCount() == 2) {
            ask(onWhy);
        }
    }

    private void pressed(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER) {
            ask(event.isShiftDown() ? onMoment : onWhy);
            event.consume();
        }
    }

    private void ask(Consumer<ActivityLine> question) {
        ActivityLine line = list.getSelectionModel().getSelectedItem();
        if (line != null) {
            question.accept(line);
        }
    }

    void setOnMoment(Consumer<ActivityLine> onMoment) {
        this.onMoment = onMoment;
    }

    void setOnWhy(Consumer<ActivityLine> onWhy) {
        this.onWhy = onWhy;
    }

    /// Controls beside the tabs while this panel is shown.
    List<Node> tools() {
        return List.of(trouble, filter);
    }

    private final class Line extends ListCell<ActivityLine> {
        private static final List<String> SEVERITY_STYLES =
                List.of("v-tone-good", "v-tone-warning", "v-tone-bad");

        private final ActivityLines story;
        private final Label time = PanelParts.label("", Styles.MONO, PanelStyles.STORY_TIME);
        private final Label mark = PanelParts.label("", Styles.STRONG, "v-story-mark");
        private final Label text = PanelParts.label("", "v-story-words");
        private final Label date = PanelParts.label("", Styles.MONO, PanelStyles.STORY_TIME);
        private final Button why = new Button();
        private final Button moment = new Button();
        private final HBox row = new HBox(10, time, date, mark, text, why, moment);

        Line(ActivityLines story) {
            this.story = story;
            mark.setMinWidth(10);
            date.setMinWidth(Region.USE_PREF_SIZE);
            date.visibleProperty().bind(widthProperty().greaterThanOrEqualTo(DATES_WIDTH_MIN));
            date.managedProperty().bind(date.visibleProperty());
            button(why);
            why.setOnAction(event -> onWhy.accept(getItem()));
            button(moment);
            moment.setTooltip(new Tooltip());
            moment.setOnAction(event -> onMoment.accept(getItem()));
            row.setAlignment(Pos.CENTER_LEFT);
        }

        private void button(Button button) {
            button.getStyleClass().addAll(PanelStyles.QUIET, "v-story-why");
            button.setMinWidth(Region.USE_PREF_SIZE);
            button.visibleProperty().bind(selectedProperty());
            button.managedProperty().bind(button.visibleProperty());
            button.setFocusTraversable(false);
        }

        @Override
        protected void updateItem(ActivityLine line, boolean empty) {
            super.updateItem(line, empty);
            if (empty || line == null) {
                setGraphic(null);
                setAccessibleText(null);
                return;
            }
            time.setText(story.time(line));
            date.setText(story.date(line));
            mark.setText(mark(line.severity()));
            text.setText(say(line.message()));
            why.setText(say("Why?"));
            moment.setText(say("Go there"));
            moment.getTooltip().setText(say("Show this moment of the run (Shift Enter)"));
            row.getStyleClass().removeAll(SEVERITY_STYLES);
            if (line.severity() != Severity.PLAIN) {
                row.getStyleClass().add(DetailGrid.severityStyle(line.severity()));
            }
            setGraphic(row);
            setAccessibleText(
                    say("%s %s, at %s", story.time(line), say(line.message()), story.date(line)));
        }

        /// The symbol for a severity, because colour alone must not carry meaning.
        private static String mark(Severity severity) {
            return switch (severity) {
                case PLAIN -> "·";
                case GOOD -> "+";
                case WARNING -> "!";
                case BAD -> "×";
            };
        }
    }
}
