package dev.vitrine.ui.record;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordQuery;
import dev.vitrine.run.RecordSearch;
import dev.vitrine.run.RecordSearch.Hit;
import dev.vitrine.run.RunData;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.model.Futures;
import dev.vitrine.ui.panel.ChoiceField;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.animation.PauseTransition;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BiConsumer;

/// Searches the records of a topic at the moment that is shown, and lists what it finds.
@SuppressWarnings("NullAway.Init")
final class SearchPage extends VBox {
    /// A search begins when no key was typed for so long.
    private static final Duration PAUSE = Duration.millis(300);

    @FXML private ChoiceField topic;
    @FXML private TextField searchField;
    @FXML private Button start;
    @FXML private Label state;
    @FXML private ListView<Hit> hits;

    private final RunView run;
    private final Commands commands;
    private final BiConsumer<RecordPlace, RecordQuery> onHit;
    private final PauseTransition pause = new PauseTransition(PAUSE);
    private @Nullable RecordSearch running;

    /// The query that the listed records match.
    private RecordQuery found = new RecordQuery("");

    SearchPage(RunView run, Commands commands, BiConsumer<RecordPlace, RecordQuery> onHit) {
        this.run = run;
        this.commands = commands;
        this.onHit = onHit;
        Fxml.load("search-page.fxml", this);
        pause.setOnFinished(event -> search());
        searchField.textProperty().subscribe(pause::playFromStart);
        topic.valueProperty().subscribe(pause::playFromStart);
        searchField.setOnAction(event -> search());
        start.setOnAction(event -> search());
        hits.setCellFactory(list -> new HitCell());
        hits.setOnKeyPressed(event -> {
            Hit chosen = hits.getSelectionModel().getSelectedItem();
            if (event.getCode() == KeyCode.ENTER && chosen != null) {
                onHit.accept(chosen.place(), found);
            }
        });
        LiveText.onChange(this, () -> state.setText(""));
    }

    /// Searches a topic with the query that was entered last.
    void open(String name) {
        topic.offer(this::topics, name);
        search();
        searchField.requestFocus();
    }

    /// Gives the focus back to the list when the user returns from a hit.
    void resume() {
        hits.requestFocus();
    }

    private List<String> topics() {
        return run.model().snapshot().topics().stream().map(TopicView::name).toList();
    }

    /// Ends a search that runs.
    void cancel() {
        pause.stop();
        if (running != null) {
            running.cancel();
            running = null;
        }
    }

    private void search() {
        cancel();
        hits.getItems().clear();
        Snapshot snapshot = run.model().snapshot();
        TopicView searched = snapshot.topic(topic.chosen());
        RunData data = run.travel().data().orElse(null);
        if (searched == null || data == null) {
            state.setText(say("There is no topic %s.", topic.chosen()));
            return;
        }
        RecordQuery query = new RecordQuery(searchField.getText());
        RecordSearch search = new RecordSearch(data, snapshot, query);
        running = search;
        state.setText(say("Searching …"));
        Futures.whenDone(
                commands.ask(() -> search.in(searched)),
                (result, failure) -> {
                    if (running != search) {
                        return;
                    }
                    running = null;
                    if (failure != null) {
                        state.setText(failure.getMessage());
                        return;
                    }
                    found = query;
                    state.setText(SearchText.of(result));
                    hits.getItems().setAll(result.hits());
                });
    }

    /// The prefix for a record that `read_committed` hides, such as an aborted one; otherwise
    /// empty.
    private String note(Hit hit) {
        RecordPlace place = hit.place();
        PartitionView partition =
                run.model().snapshot().partition(place.id().topic(), place.id().partition());
        ReplicaView log = partition == null ? null : partition.log(place.node());
        TransactionPart part =
                log == null ? TransactionPart.NONE : TransactionPart.of(log, hit.row());
        return part.isWithheld() ? "(" + part.word() + ") " : "";
    }

    private final class HitCell extends ListCell<Hit> {
        private final Label place = new Label();
        private final Label content = new Label();
        private final VBox lines = new VBox(1, content, place);

        HitCell() {
            place.getStyleClass().add(Styles.MUTED);
            content.getStyleClass().add(Styles.MONO);
            // A long line is cut, and does not widen the list.
            setPrefWidth(0);
            lines.maxWidthProperty().bind(widthProperty());
            setOnMouseClicked(event -> {
                if (!isEmpty()) {
                    onHit.accept(getItem().place(), found);
                }
            });
        }

        @Override
        protected void updateItem(@Nullable Hit hit, boolean empty) {
            super.updateItem(hit, empty);
            setGraphic(hit == null ? null : lines);
            if (hit != null) {
                place.setText(SearchText.place(hit));
                content.setText(note(hit) + SearchText.content(hit));
                setAccessibleText(place.getText() + ": " + content.getText());
            }
        }
    }
}
