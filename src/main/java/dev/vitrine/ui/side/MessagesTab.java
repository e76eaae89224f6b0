package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.messages.EpisodeSequence;
import dev.vitrine.picture.messages.Sequence;
import dev.vitrine.picture.messages.Sequence.Heading;
import dev.vitrine.picture.messages.Sequence.Row;
import dev.vitrine.picture.messages.Sequence.Sent;
import dev.vitrine.picture.messages.TrafficSequence;
import dev.vitrine.picture.playback.PhaseList;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.History;
import dev.vitrine.picture.words.Link;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What was sent: the messages of the episode on the stage, or else those of the selection. A row
/// and the stage select each other. Below the list are the fields of the selected message.
final class MessagesTab extends VBox implements SidePanel.Content {
    private static final long NO_EPISODE = Long.MIN_VALUE;
    private static final long RECENT_MS = 30_000;

    /// The number of episodes in the menu. *History* has all.
    private static final int EPISODES_LISTED = 12;

    private final Sources sources;
    private final Playback playback;
    private final MenuButton title = new MenuButton();
    private final ToggleButton showsAll = new ToggleButton();
    private final TextField filter = new TextField();
    private final ToggleButton errorsOnly = new ToggleButton();
    private final HBox filters = new HBox(6, filter, errorsOnly);
    private final SequenceList rows;
    private final Label note = PanelParts.text("", Styles.MUTED);
    private final MessagePane message;

    /// The episode that is listed; [#NO_EPISODE] for the messages of the selection.
    private long episodeId = NO_EPISODE;

    private @Nullable Subject followed;
    private @Nullable Stage seen;

    /// The state whose requests are listed. It stays while a row is selected.
    private Snapshot listed = Snapshot.EMPTY;

    /// The end of the episode whose requests were asked for; -1 for none.
    private long readEvents = -1;

    private boolean isUpdating;

    /// What the stage shows of an episode.
    private record Stage(long episode, int phase, int turn) {}

    MessagesTab(Sources sources, Consumer<Link> open) {
        this.sources = sources;
        playback = sources.run().playback();
        rows = new SequenceList(sources);
        message = new MessagePane(sources, open, this::deselect);
        setId("messages");
        title.setId("messages-title");
        title.getStyleClass().add("v-side-title");
        title.setMnemonicParsing(false);
        title.setMinWidth(0);
        title.setOnShowing(_ -> fillTitleMenu());
        title.getItems().add(new MenuItem());
        toggle(showsAll, "messages-all", english("Show all"));
        toggle(errorsOnly, "messages-errors", english("Errors only"));
        filter.setId("messages-filter");
        filter.getStyleClass().add(PanelStyles.SMALL);
        LiveText.setPromptText(filter, english("Filter: Produce orders-0 …"));
        LiveText.setAccessibleText(
                filter,
                english("Show only requests with these words in API, client, partition or error"));
        filter.textProperty().subscribe(this::deselect);
        HBox.setHgrow(filter, Priority.ALWAYS);
        HBox head =
                new HBox(
                        6,
                        title,
                        PanelParts.gap(),
                        showsAll,
                        SequenceExports.menu(rows::sequence, sources));
        for (Region each : List.of(head, filters, note)) {
            each.getStyleClass().add("v-side-bar");
        }
        note.setId("messages-note");
        setVgrow(rows, Priority.ALWAYS);
        getChildren().addAll(head, filters, rows, note, message);
        message.showsAllProperty()
                .subscribe(isWhole -> {
                    PanelParts.show(rows, !isWhole);
                    setVgrow(message, isWhole ? Priority.ALWAYS : null);
                });
        rows.list.getSelectionModel().selectedItemProperty().subscribe((_, row) -> select(row));
    }

    private void toggle(ToggleButton button, String id, String english) {
        button.setId(id);
        button.getStyleClass().add(PanelStyles.SMALL);
        button.setMinWidth(USE_PREF_SIZE);
        LiveText.setText(button, english);
        button.selectedProperty().subscribe(this::deselect);
    }

    private void deselect() {
        message.hide();
        rows.list.getSelectionModel().clearSelection();
        update();
    }

    /// Lists the episode on the stage, or else the newest one in which the selection takes part.
    void showNewestEpisode() {
        followSelection();
        if (!(sources.selection() instanceof Subject.OfFrame
                || sources.selection() instanceof Subject.OfMessage)) {
            PhaseList played = playback.frame().phases();
            list(
                    played != null
                            ? played.episode().id()
                            : History.newestEpisodeOf(sources.subject(), sources.moment())
                                    .map(Episode::id)
                                    .orElse(NO_EPISODE));
        }
    }

    private void list(long episode) {
        if (episode != episodeId) {
            episodeId = episode;
            readEvents = -1;
            message.hide();
            rows.list.getSelectionModel().clearSelection();
        }
    }

    /// Selects the row whose messages travel on the stage.
    void selectCurrent() {
        update();
        rows.sequence().rows().stream()
                .filter(each -> each instanceof Sent && isOnStage(each))
                .reduce((_, later) -> later)
                .ifPresent(rows.list.getSelectionModel()::select);
    }

    void changeRun() {
        episodeId = NO_EPISODE;
        followed = null;
        listed = Snapshot.EMPTY;
        message.hide();
        rows.list.getSelectionModel().clearSelection();
    }

    private @Nullable Stage stage() {
        ShownPhase phase = playback.frame().phase();
        if (phase == null) {
            return null;
        }
        int turns = Arrow.inTurns(phase.phase().arrows()).size();
        return new Stage(
                phase.episode().id(),
                phase.index(),
                Math.min((int) (phase.sent() * turns), turns - 1));
    }

    boolean lagsBehindTheStage() {
        return !Objects.equals(stage(), seen);
    }

    private boolean isOnStage(Row row) {
        return seen != null
                && seen.episode == episodeId
                && row.phase() == seen.phase
                && row instanceof Sent sent
                && sent.turn() == seen.turn;
    }

    /// After a failover has played, and in a recording, the row of phases may be gone.
    private long recentFailoverOf(Subject subject) {
        Snapshot now = sources.moment();
        return now.diagnostics().episodes().reversed().stream()
                .filter(each -> each.kind() == Episode.Kind.FAILOVER)
                .filter(each -> now.atMs() - each.beganAtMs() <= RECENT_MS)
                .filter(each -> History.takesPart(subject, each, now))
                .mapToLong(Episode::id)
                .findFirst()
                .orElse(NO_EPISODE);
    }

    private void followSelection() {
        Subject subject = sources.subject();
        if (subject.equals(followed)) {
            return;
        }
        followed = subject;
        PhaseList played = playback.frame().phases();
        boolean isOne = subject instanceof Subject.OfMessage || subject instanceof Subject.OfFrame;
        boolean takesPart =
                !isOne
                        && played != null
                        && History.takesPart(subject, played.episode(), sources.moment());
        if (played != null && takesPart) {
            list(played.episode().id());
        } else {
            list(isOne ? NO_EPISODE : recentFailoverOf(subject));
        }
        message.hide();
        rows.list.getSelectionModel().clearSelection();
        if (subject instanceof Subject.OfMessage(long seq)) {
            message.showRequest(seq, /* isAnswer= */ false, sources.moment());
        }
    }

    @Override
    public void update() {
        if (isUpdating) {
            return;
        }
        isUpdating = true;
        followSelection();
        Stage now = stage();
        boolean begins = now != null && (seen == null || seen.episode != now.episode);
        if (now != null && begins && (!message.isVisible() || episodeId != NO_EPISODE)) {
            list(now.episode);
        }
        seen = now;
        if (followed instanceof Subject.OfFrame(long frame)) {
            message.showHeld(frame);
        }
        Episode episode = episode().orElse(null);
        boolean isTraffic = episode == null || showsAll.isSelected();
        Sequence sequence =
                episode == null || showsAll.isSelected() ? traffic(episode) : phases(episode);
        boolean isNew = !sequence.rows().equals(rows.sequence().rows());
        rows.show(sequence, this::isOnStage);
        if (isNew && episode == null && !message.isVisible() && !rows.list.isHover()) {
            rows.list.scrollTo(Math.max(0, sequence.rows().size() - 1));
        }
        title.setText(episode == null ? sequence.title() : sequenceOf(episode).title());
        note.setText(sequence.note());
        boolean isList = !message.showsAllProperty().getValue();
        PanelParts.show(note, isList && !sequence.note().isEmpty());
        PanelParts.show(filters, isList && isTraffic);
        isUpdating = false;
    }

    private Optional<Episode> episode() {
        return Stream.concat(
                        Stream.ofNullable(playback.frame().phases()).map(PhaseList::episode),
                        sources.moment().diagnostics().episodes().stream())
                .filter(each -> each.id() == episodeId)
                .findFirst();
    }

    private EpisodeSequence sequenceOf(Episode episode) {
        return new EpisodeSequence(episode, sources.model().snapshot(), sources.names().get());
    }

    /// The first time that an episode plays, the list does not tell what comes next.
    private Sequence phases(Episode episode) {
        return seen != null
                        && seen.episode == episodeId
                        && !playback.isReplay()
                        && !playback.isPast()
                ? sequenceOf(episode).upTo(seen.phase + 1)
                : sequenceOf(episode).whole();
    }

    /// @param episode all requests during it; null for the newest requests of the selection
    private Sequence traffic(@Nullable Episode episode) {
        if (episode != null) {
            readEndOf(episode);
        } else if (!message.isVisible()
                && (!rows.list.isHover() || rows.sequence().rows().isEmpty())) {
            // The rows stand still under the mouse, so that the user can click one.
            listed = sources.moment();
        }
        TrafficSequence.Filter wanted =
                new TrafficSequence.Filter(
                        filter.getText(),
                        errorsOnly.isSelected(),
                        showsAll.isSelected(),
                        episode == null ? Long.MIN_VALUE : episode.beganAtMs() - 1);
        Subject about = episode == null ? sources.subject() : new Subject.OfCluster();
        return new TrafficSequence(listed, about, wanted, sources.names().get()).list();
    }

    private void readEndOf(Episode episode) {
        long events = episode.phases().getLast().last().events();
        if (events != readEvents && !message.isVisible()) {
            readEvents = events;
            Recording recording = sources.run().travel().recording();
            Futures.onSuccess(
                    sources.commands().ask(() -> recording.at(Math.min(events, recording.size()))),
                    then -> {
                        if (events == readEvents) {
                            listed = then;
                            update();
                        }
                    });
        }
    }

    private void select(@Nullable Row row) {
        if (isUpdating || row == null) {
            return;
        }
        if (row instanceof Sent sent) {
            message.show(sent, rows.sequence(), listed);
        } else {
            message.hide();
        }
        if (row.phase() >= 0) {
            playback.holdAt(episodeId, row.phase(), row instanceof Sent sent ? sent.turn() : -1);
        } else if (!(row instanceof Heading)
                && sources.mayTravel().getAsBoolean()
                && playback.isPast()) {
            message.timeOf(row, listed).ifPresent(playback::goTo);
        }
    }

    private void fillTitleMenu() {
        Sequence traffic =
                new TrafficSequence(
                                Snapshot.EMPTY,
                                sources.subject(),
                                TrafficSequence.Filter.NONE,
                                ShownNames.NONE)
                        .list();
        title.getItems().setAll(item("messages-of-selection", traffic.title(), NO_EPISODE));
        Stream.concat(
                        Stream.ofNullable(playback.frame().phases()).map(PhaseList::episode),
                        sources.moment().diagnostics().episodes().reversed().stream())
                .collect(
                        Collectors.toMap(
                                Episode::id, each -> each, (first, _) -> first, LinkedHashMap::new))
                .values()
                .stream()
                .limit(EPISODES_LISTED)
                .map(each ->
                        item(
                                "messages-of-" + each.id(),
                                NumberFormats.minutes(each.beganAtMs() - sources.runStartMs(), 1)
                                        + "  "
                                        + sequenceOf(each).title(),
                                each.id()))
                .forEach(title.getItems()::add);
    }

    private MenuItem item(String id, String text, long episode) {
        RadioMenuItem item = new RadioMenuItem(text);
        item.setId(id);
        item.setMnemonicParsing(false);
        item.setSelected(episode == episodeId);
        item.setOnAction(_ -> {
            list(episode);
            update();
        });
        return item;
    }
}
