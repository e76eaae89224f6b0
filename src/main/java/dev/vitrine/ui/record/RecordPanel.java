package dev.vitrine.ui.record;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.run.RecordLookup;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordQuery;
import dev.vitrine.run.RunData;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.model.Futures;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.view.logs.LogPort;
import dev.vitrine.ui.view.logs.RecordFateText;

import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Shows one record of the shown run, or the search. Reading happens in the background. All methods
/// are for the JavaFX thread.
@SuppressWarnings("NullAway.Init")
public final class RecordPanel extends VBox {
    private static final int KIB = 1_024;

    /// Callbacks from the panel to the window.
    public interface Listener {
        /// Called when the panel begins to show a record.
        void onRecord(RecordPlace place);

        void onShowInLogs(RecordPlace place);

        void onFollow(RecordPlace place);

        void onCopied();

        void onClose();
    }

    @FXML private Label heading;
    @FXML private Button toSearch;
    @FXML private Button toLogs;
    @FXML private Button follow;
    @FXML private Button close;

    private final RunView run;
    private final Commands commands;
    private final Listener listener;
    private final RecordPage record;
    private final SearchPage search;

    /// Null while the search is shown.
    private @Nullable RecordPlace place;

    private boolean isHit;

    /// Counts the requests, so that a late answer is ignored.
    private long asked;

    /// The run that did not have the record; null for none.
    private @Nullable Object lacking;

    public RecordPanel(RunView run, LogPort logs, Commands commands, Listener listener) {
        this.run = run;
        this.commands = commands;
        this.listener = listener;
        ZoneId zone = ZoneId.systemDefault();
        record = new RecordPage(new RecordFateText(logs, zone), zone, listener::onCopied);
        search = new SearchPage(run, commands, (hit, query) -> show(hit, query, true));
        Fxml.load("record-panel.fxml", this, Map.of("record", record, "search", search));
        close.setOnAction(event -> listener.onClose());
        toLogs.setOnAction(event -> Optional.ofNullable(place).ifPresent(listener::onShowInLogs));
        follow.setOnAction(_ -> Optional.ofNullable(place).ifPresent(listener::onFollow));
        toSearch.setOnAction(event -> leaveRecord());
        LiveText.onChange(this, this::showPage);
    }

    public void show(RecordPlace wanted) {
        show(wanted, new RecordQuery(""), false);
    }

    private void show(RecordPlace wanted, RecordQuery query, boolean wasFound) {
        place = wanted;
        isHit = wasFound;
        record.showNone(wanted, say("Reading …"));
        showPage();
        read(wanted, query);
        listener.onRecord(wanted);
        if (wasFound) {
            toSearch.requestFocus();
        }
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

    public void search(String topic) {
        showSearch();
        search.open(topic);
    }

    private void leaveRecord() {
        RecordPlace left = place;
        if (isHit) {
            showSearch();
            search.resume();
        } else if (left != null) {
            search(left.id().topic());
        }
    }

    private void showSearch() {
        asked++;
        place = null;
        showPage();
    }

    private void showPage() {
        boolean isRecord = place != null;
        heading.setAccessibleText(say(isRecord ? "Record" : "Search records"));
        toSearch.setText(isHit ? "‹ " + say("Back to the list") : say("Search…"));
        PanelParts.show(record, isRecord);
        PanelParts.show(search, !isRecord);
        PanelParts.show(toSearch, isRecord);
        PanelParts.show(toLogs, isRecord);
        PanelParts.show(follow, isRecord && !run.model().snapshot().isWatched());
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

    /// Cancels the search and ignores pending reads. Call it when the panel is closed.
    public void stop() {
        asked++;
        search.cancel();
    }
}
