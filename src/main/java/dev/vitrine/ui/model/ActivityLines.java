package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Dates;
import dev.vitrine.model.projection.snapshot.Observation;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.picture.shapes.NumberFormats;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.collections.transformation.FilteredList;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/// The list of the cluster's events as lines of text, newest first, with a filter.
public final class ActivityLines {
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT)
                    .withZone(ZoneId.systemDefault());

    private final ObservableList<ActivityLine> all = FXCollections.observableArrayList();
    private final FilteredList<ActivityLine> shown = new FilteredList<>(all);
    private final StringProperty text = new SimpleStringProperty(this, "words", "");
    private final BooleanProperty troubleOnly = new SimpleBooleanProperty(this, "troubleOnly");
    private Dates dates = Snapshot.EMPTY.traffic().dates();
    private long startMs = -1;

    ActivityLines() {
        text.subscribe(this::refilter);
        troubleOnly.subscribe(this::refilter);
    }

    void show(Snapshot snapshot) {
        dates = snapshot.traffic().dates();
        List<ActivityLine> lines = snapshot.activity();
        if (lines.isEmpty()) {
            all.clear();
            startMs = -1;
            return;
        }
        Observation seen = snapshot.diagnostics().observation();
        if (seen != null) {
            startMs = seen.firstAtMs();
        } else if (startMs < 0 || lines.getFirst().seq() == 0) {
            startMs = lines.getFirst().atMs();
        }
        int known = countListed(lines);
        if (known == 0) {
            all.clear();
        }
        if (known < lines.size()) {
            all.addAll(0, lines.subList(known, lines.size()).reversed());
        }
        if (all.size() > SnapshotLimits.ACTIVITY_MAX) {
            all.remove(SnapshotLimits.ACTIVITY_MAX, all.size());
        }
    }

    /// Counts the lines up to the newest one that is already listed. Returns 0 if the lines belong
    /// to another run or moment.
    private int countListed(List<ActivityLine> lines) {
        if (all.isEmpty()) {
            return 0;
        }
        long place = all.getFirst().seq() - lines.getFirst().seq();
        return place >= 0 && place < lines.size() && lines.get((int) place).equals(all.getFirst())
                ? (int) place + 1
                : 0;
    }

    private void refilter() {
        String sought = text.get().strip().toLowerCase(Locale.ROOT);
        boolean onlyTrouble = troubleOnly.get();
        shown.setPredicate(line ->
                (!onlyTrouble || isTrouble(line))
                        && (sought.isEmpty()
                                || say(line.message()).toLowerCase(Locale.ROOT).contains(sought)));
    }

    private static boolean isTrouble(ActivityLine line) {
        return line.severity() == Severity.WARNING || line.severity() == Severity.BAD;
    }

    /// The lines that match the filter, newest first.
    public ObservableList<ActivityLine> shown() {
        return shown;
    }

    /// The text that lines must contain; empty for all.
    public StringProperty textProperty() {
        return text;
    }

    /// Whether only problems are shown.
    public BooleanProperty troubleOnlyProperty() {
        return troubleOnly;
    }

    /// The time of day, as in a client's log: `14:32:07.812`; empty when it is unknown.
    public String date(ActivityLine line) {
        long ms = dates.at(line.atMs());
        return ms == Dates.UNKNOWN ? "" : CLOCK.format(Instant.ofEpochMilli(ms));
    }

    /// The time since the first line: `00:41.812`.
    public String time(ActivityLine line) {
        return NumberFormats.minutes(line.atMs() - startMs, 3);
    }
}
