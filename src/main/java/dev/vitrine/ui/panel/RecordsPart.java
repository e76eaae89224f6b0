package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.DistinctTexts;
import dev.vitrine.picture.logs.ShortRecords;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.model.Futures;
import dev.vitrine.ui.model.Inspection.Table;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.PanelIcon;
import dev.vitrine.ui.theme.Styles;

import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// The inspector's table of the newest records of a partition. The records are read when the
/// partition is selected, when more are committed, and on request.
final class RecordsPart extends VBox {
    /// Minimum time between two reads.
    private static final Duration REREAD = Duration.seconds(1);

    /// Shorten keys and values to the number of characters that fit their columns.
    private static final DistinctTexts KEYS = DistinctTexts.ofChars(4);

    private static final DistinctTexts VALUES = DistinctTexts.ofChars(14);

    private static final String READING = english("Reading …");

    private final Function<TopicPartition, CompletableFuture<List<RecordRow>>> reader;
    private final TableGrid table = new TableGrid();
    private final Label state = new Label();
    private final Button again;
    private @Nullable TopicPartition shown;

    private final PauseTransition readCooldown = new PauseTransition(REREAD);
    private long highWatermark;

    /// The leader's log; null when there is none.
    private @Nullable ReplicaView log;

    /// The high watermark of the last read.
    private long readTo = -1;

    private boolean reading;
    private List<RecordRow> listed = List.of();

    RecordsPart(Function<TopicPartition, CompletableFuture<List<RecordRow>>> reader) {
        this.reader = reader;
        readCooldown.setOnFinished(event -> readIfChanged());
        again = new Button();
        again.setGraphic(PanelIcon.REFRESH.node());
        again.getStyleClass().add(PanelStyles.QUIET);
        again.setId("read-again");
        again.setOnAction(event -> read());
        state.getStyleClass().add(Styles.MUTED);
        state.setWrapText(true);
        setSpacing(8);
        LiveText.onChange(
                this,
                () -> {
                    getChildren().clear();
                    read();
                });
    }

    /// @param open gets the record whose offset is pressed
    void setOnRecord(Consumer<RecordPlace> open) {
        table.setOnRow(row -> {
            if (log != null) {
                RecordRow record = listed.get(row);
                open.accept(
                        new RecordPlace(
                                log.id(), log.node(), record.offset(), record.leaderEpoch()));
            }
        });
    }

    void show(@Nullable PartitionView view) {
        TopicPartition id = view == null ? null : view.id();
        if (!Objects.equals(id, shown)) {
            shown = id;
            reading = false;
            getChildren().clear();
            readCooldown.stop();
            readTo = -1;
        }
        if (view != null) {
            highWatermark = view.highWatermark();
            log = view.log(view.leader());
            readIfChanged();
        }
    }

    private void readIfChanged() {
        boolean rests = readCooldown.getStatus() == Animation.Status.RUNNING;
        if (highWatermark == readTo) {
            return;
        }
        if (!getChildren().contains(table)) {
            // The current message refers to an older high watermark.
            state.setText(say(READING));
        }
        if (!reading && !rests) {
            readTo = highWatermark;
            read();
        }
    }

    private void read() {
        again.setText(say("Read again"));
        TopicPartition id = shown;
        if (id == null) {
            return;
        }
        if (getChildren().isEmpty()) {
            state.setText(say(READING));
            getChildren().setAll(PanelParts.heading(say("records")), state);
        }
        reading = true;
        readCooldown.playFromStart();
        Futures.whenDone(
                reader.apply(id),
                (rows, failure) -> {
                    if (id.equals(shown)) {
                        reading = false;
                        showRead(id, rows, failure);
                        readIfChanged();
                    }
                });
    }

    private void showRead(
            TopicPartition id, @Nullable List<RecordRow> rows, @Nullable Throwable failure) {
        if (failure != null || rows == null) {
            String why = failure == null ? null : failure.getMessage();
            state.setText(why == null ? say("The records can't be read now.") : why);
            getChildren().setAll(PanelParts.heading(say("records")), state, again);
        } else if (rows.isEmpty()) {
            state.setText(
                    say(
                            readTo == 0
                                    ? "There are no records yet."
                                    : "Kafka deleted the newest records."));
            getChildren().setAll(PanelParts.heading(say("records")), state, again);
        } else {
            listed = rows;
            ShortRecords texts = ShortRecords.of(rows, KEYS, VALUES);
            Subject partition = new Subject.OfPartition(id.topic(), id.partition());
            table.show(
                    new Table(
                            say("newest records"),
                            List.of("#" + say("offset"), "#" + say("ep"), say("key"), say("value")),
                            rows.stream().map(row -> cells(row, texts)).toList(),
                            0,
                            Collections.nCopies(rows.size(), partition)));
            getChildren().setAll(table, again);
        }
    }

    /// The cells of one record. A transaction marker has no readable key or value. A record that is
    /// not committed has a note before its value.
    private List<String> cells(RecordRow row, ShortRecords texts) {
        TransactionPart part = log == null ? TransactionPart.NONE : TransactionPart.of(log, row);
        String note = "(" + part.word() + ")";
        return List.of(
                NumberFormats.grouped(row.offset()),
                row.leaderEpoch() < 0 ? "–" : Integer.toString(row.leaderEpoch()),
                part.isMarker() ? "" : texts.key(row),
                part.isMarker()
                        ? note
                        : part.isWithheld() ? note + " " + texts.value(row) : texts.value(row));
    }
}
