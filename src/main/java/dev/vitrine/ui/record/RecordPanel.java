package dev.vitrine.ui.record;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.details.logs.LogPort;
import dev.vitrine.picture.details.logs.RecordFateText;
import dev.vitrine.run.RecordLookup;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordQuery;
import dev.vitrine.run.RunData;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Shows one record of the shown run. Reading happens in the background. All methods are for the
/// JavaFX thread.
@SuppressWarnings("NullAway.Init")
public final class RecordPanel extends VBox {
    private static final int KIB = 1_024;

    /// Callbacks from the panel to the window.
    public interface Listener {

        void onShowInLogs();

        void onFollow(RecordPlace place);

        void onCopied();

        void onClose();
    }

    @FXML private Button toLogs;
    @FXML private Button follow;
    @FXML private Button close;

    private final RunView run;
    private final Commands commands;
    private final RecordPage record;

    /// Null while no record is shown.
    private @Nullable RecordPlace place;

    /// Counts the requests, so that a late answer is ignored.
    private long asked;

    /// The run that did not have the record; null for none.
    private @Nullable Object lacking;

    public RecordPanel(RunView run, LogPort logs, Commands commands, Listener listener) {
        this.run = run;
        this.commands = commands;

        ZoneId zone = ZoneId.systemDefault();
        record = new RecordPage(new RecordFateText(logs, zone), zone, listener::onCopied);

        Fxml.load("record-panel.fxml", this, Map.of("record", record));
        close.setOnAction(event -> listener.onClose());
        toLogs.setOnAction(event -> listener.onShowInLogs());
        follow.setOnAction(_ -> Optional.ofNullable(place).ifPresent(listener::onFollow));
    }

    /// @param query its match in the record is selected
    public void show(RecordPlace wanted, RecordQuery query) {
        place = wanted;
        follow.setDisable(run.model().snapshot().isWatched());
        record.showNone(wanted, say("Reading …"));
        read(wanted, query);
    }

    /// Shows a sentence in place of a record that no log has.
    public void showNone(RecordPlace wanted, String sentence) {
        stop();
        follow.setDisable(true);
        record.showNone(wanted, sentence);
    }

    private void read(RecordPlace wanted, RecordQuery query) {
        long request = ++asked;
        lacking = null;
        RunData data = run.travel().data().orElse(null);
        if (data == null) {
            record.showNone(wanted, say("The cluster is still starting."));
            return;
        }
        List<RecordLookup> lookups = lookups(data, wanted.id().topic());
        Futures.whenDone(
                commands.ask(() ->
                        lookups.stream()
                                .map(lookup -> lookup.find(wanted))
                                .filter(Objects::nonNull)
                                .findFirst()
                                .map(found -> WholeRecord.of(wanted, found))),
                (found, failure) -> {
                    if (request != asked) {
                        return;
                    }
                    if (failure == null && found.isPresent()) {
                        record.follow(run.model().snapshot());
                        record.show(found.get(), query);
                    } else {
                        lacking = data.run();
                        record.showNone(
                                wanted,
                                failure == null
                                        ? notFound()
                                        : String.valueOf(failure.getMessage()));
                    }
                });
    }

    /// The sources to try, in order: the shown moment, then the running cluster. A recording leaves
    /// out large batches, but the brokers may still have them.
    private List<RecordLookup> lookups(RunData data, String topic) {
        Recording recording = run.travel().recording();
        Snapshot shown = run.model().snapshot();
        List<RecordLookup> lookups = new ArrayList<>();
        lookups.add(new RecordLookup(data, shown, recording));
        run.travel()
                .present()
                .filter(_ -> isSame(shown.topic(topic), run.now().topic(topic)))
                .ifPresent(present -> lookups.add(new RecordLookup(present, run.now(), recording)));
        return lookups;
    }

    private static boolean isSame(@Nullable TopicView then, @Nullable TopicView now) {
        return then != null && now != null && then.topicId().equals(now.topicId());
    }

    private static String notFound() {
        return say(
                "This record can't be read at this moment, and the recording does not have it. A"
                        + " recording leaves out batches of more than %s KiB, and some others when"
                        + " many arrive at once.",
                RequestResponse.FRAME_BYTES_MAX / KIB);
    }

    /// Updates the record for the shown snapshot. Reads a missing record again if the shown run has
    /// changed, because the present may have a record that the past lacked.
    public void follow(Snapshot snapshot) {
        if (place == null) {
            return;
        }
        record.follow(snapshot);
        Object shownRun = run.travel().data().map(RunData::run).orElse(null);
        if (lacking != null && shownRun != null && !lacking.equals(shownRun)) {
            read(place, new RecordQuery(""));
        }
    }

    /// Ignores pending reads. Call it when the panel is closed.
    public void stop() {
        asked++;
        place = null;
    }
}
