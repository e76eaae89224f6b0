package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.logs.LogListing;
import dev.vitrine.picture.details.logs.LogListing.Entry;
import dev.vitrine.picture.details.logs.RecordFateText;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.picture.words.SubjectText;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordQuery;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.panel.ChoiceField;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.record.RecordPanel;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.animation.PauseTransition;
import javafx.application.Platform;
import javafx.beans.property.ObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

import org.jspecify.annotations.Nullable;

import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// What is in the selected partition or topic: one table with a search, and the selected record
/// below it.
final class RecordsTab extends VBox implements SidePanel.Content, RecordPanel.Listener {
    /// A search begins when no key was typed for so long.
    private static final Duration PAUSE = Duration.millis(300);

    private static final double TABLE_SHARE = 0.3;

    private final Sources sources;
    private final Consumer<Place> go;
    private final ChoiceField scope = new ChoiceField();
    private final TextField words = new TextField();
    private final Label state = PanelParts.text("", Styles.MUTED);
    private final HBox pager = new HBox(4);
    private final Button send = new Button();
    private final RecordTable table;
    private final RecordPanel record;
    private final LogListing log;
    private final RecordFinder finder;
    private final PauseTransition pause = new PauseTransition(PAUSE);

    private @Nullable Subject followed;
    private String topic = "";

    /// The id of the topic. A new topic may reuse the name, but not the id.
    private String topicId = "";

    /// The listed partition; null for the whole topic.
    private @Nullable TopicPartition partition;

    /// The listed replica; -1 for the leader.
    private int node = -1;

    /// The result of a search; null while a log is listed.
    private RecordFinder.@Nullable Found found;

    /// The record that is shown, or that is shown as soon as it is written.
    private @Nullable RecordPlace wanted;

    private RecordHighlight frame = RecordHighlight.NONE;
    private boolean isUpdating;

    /// @param go opens another place of the panel
    RecordsTab(Sources sources, Consumer<Place> go) {
        this.sources = sources;
        this.go = go;
        RecordFateText fates = new RecordFateText(sources.logs(), ZoneId.systemDefault());
        table = new RecordTable(fates);
        record = new RecordPanel(sources.run(), sources.logs(), sources.commands(), this);
        log = new LogListing(sources.logs(), fates, () -> Platform.runLater(this::update));
        finder =
                new RecordFinder(
                        sources,
                        fates,
                        result -> {
                            found = result;
                            update();
                        });
        setId("records");
        getChildren().addAll(searchBar(), stateBar(), table, record);
        setVgrow(table, Priority.ALWAYS);
        record.setMinHeight(0);
        record.prefHeightProperty()
                .bind(
                        heightProperty()
                                .multiply(1 - TABLE_SHARE)
                                .subtract(2 * DataTable.ROW_HEIGHT));
        PanelParts.show(record, false);
        table.getSelectionModel()
                .selectedItemProperty()
                .subscribe((_, entry) -> {
                    if (!isUpdating && entry != null && !entry.place().equals(wanted)) {
                        openSelected(entry.place());
                    }
                });
    }

    /// Opening can change the rows. JavaFX's table fails if that happens while it reports its new
    /// selection.
    private void openSelected(RecordPlace place) {
        wanted = place;
        Platform.runLater(() -> {
            if (place.equals(wanted)) {
                open(place);
            }
        });
    }

    private Node searchBar() {
        scope.setId("search-topic");
        scope.setPrefWidth(130);
        LiveText.setAccessibleText(scope, english("Topic or partition"));
        scope.valueProperty()
                .subscribe((_, name) -> {
                    if (!isUpdating && name != null) {
                        TopicPartition id =
                                sources.moment().topic(name) == null
                                        ? new Mentions(sources.moment()).partitionNamed(name)
                                        : null;
                        sources.select(id == null ? new Subject.OfTopic(name) : Subject.of(id));
                    }
                });
        words.setId("search-words");
        words.setMinWidth(0);
        LiveText.setPromptText(words, english("Search keys, values and headers"));
        LiveText.setAccessibleText(words, english("Search records"));
        words.textProperty()
                .subscribe(() -> {
                    if (!isUpdating) {
                        pause.playFromStart();
                    }
                });
        words.setOnAction(_ -> list());
        pause.setOnFinished(_ -> list());
        HBox.setHgrow(words, Priority.ALWAYS);
        send.setId("records-send");
        send.setMinWidth(USE_PREF_SIZE);
        LiveText.setText(send, english("Send…"));
        LiveText.setTip(send, english("Send a record"));
        send.setOnAction(_ ->
                sources.send()
                        .accept(
                                Objects.requireNonNullElse(
                                        partition,
                                        new TopicPartition(topic, LessonProducer.AS_PLANNED)),
                                send));
        HBox bar = new HBox(6, scope, words, send);
        bar.getStyleClass().add("v-side-bar");
        return bar;
    }

    private Node stateBar() {
        state.setId("search-state");
        pager.getChildren()
                .addAll(
                        page("oldest", english("Oldest"), log::showOldest),
                        page("older", english("Older"), () -> log.turn(-1)),
                        page("newer", english("Newer"), () -> log.turn(1)),
                        page("newest", english("Newest"), log::showNewest));
        pager.setMinWidth(USE_PREF_SIZE);
        HBox bar = new HBox(6, state, PanelParts.gap(), pager);
        bar.getStyleClass().add("v-side-bar");
        return bar;
    }

    private Button page(String id, String english, Runnable turn) {
        Button button = new Button();
        button.setId("records-" + id);
        button.getStyleClass().add(PanelStyles.SMALL);
        LiveText.setText(button, english);
        button.setOnAction(_ -> {
            turn.run();
            update();
        });
        return button;
    }

    void focusSearch() {
        words.requestFocus();
    }

    /// Lists the log of a record, and shows the record.
    void show(RecordPlace place) {
        RecordPlace known = RecordPlaces.resolve(place, sources.model().snapshot()).orElse(place);
        turnTo(place.id().topic(), place.id(), known.node());
        setWords("");
        list();
        open(known);
    }

    /// Lists the records of a count of the ledger.
    void list(String description, List<RecordFate> fates) {
        update();
        closeRecord();
        setWords("");
        finder.list(description, fates);
    }

    private void setWords(String text) {
        isUpdating = true;
        words.setText(text);
        isUpdating = false;
    }

    private void open(RecordPlace place) {
        Snapshot now = sources.model().snapshot();
        wanted = place;
        PanelParts.show(record, true);
        if (place.node() >= 0) {
            followed =
                    new Subject.OfReplica(place.id().topic(), place.id().partition(), place.node());
            record.show(place, new RecordQuery(found == null ? "" : words.getText()));
        } else {
            followed = place.id().partition() < 0 ? sources.subject() : Subject.of(place.id());
            record.showNone(
                    place,
                    say(
                            place.node() == RecordPlaces.NOWHERE
                                    ? "No log has this record."
                                    : "There is no record at this offset yet. The next record gets"
                                            + " it."));
        }
        log.keep(place.offset());
        sources.select(followed);
        setFrame(RecordPlaces.frameOf(place, now));
        update();
    }

    /// Records that the user has highlighted in the ledger stay highlighted.
    private void setFrame(RecordHighlight next) {
        ObjectProperty<RecordHighlight> marks = sources.model().marksProperty();
        if (marks.get().isEmpty() || marks.get().equals(frame)) {
            marks.set(next);
        }
        frame = next;
    }

    boolean showsRecord() {
        return wanted != null;
    }

    void closeRecord() {
        if (wanted != null) {
            if (PanelParts.hasFocus(record)) {
                table.requestFocus();
            }
            wanted = null;
            record.stop();
            PanelParts.show(record, false);
            table.getSelectionModel().clearSelection();
            log.showNewest();
            setFrame(RecordHighlight.NONE);
        }
    }

    private void followSelection(Snapshot now) {
        Subject subject = sources.subject();
        TopicView shown = now.topic(topic);
        if (subject.equals(followed)
                && (shown == null ? !topic.isEmpty() : shown.topicId().equals(topicId))) {
            return;
        }
        followed = subject;
        TopicPartition id = SubjectText.partitionOf(subject);
        if (id != null) {
            turnTo(
                    id.topic(),
                    id,
                    subject instanceof Subject.OfReplica replica ? replica.node() : -1);
        } else if (subject instanceof Subject.OfTopic(String name)) {
            turnTo(name, null, -1);
        } else {
            firstLogOf(subject, now)
                    .ifPresent(it ->
                            turnTo(
                                    it.topic(),
                                    it,
                                    subject instanceof Subject.OfNode(int broker) ? broker : -1));
        }
        closeRecord();
        if (!topic.isEmpty()) {
            list();
        }
    }

    /// A partition that a broker, a client or a group uses. The listed one stays if it is such a
    /// one.
    private Optional<TopicPartition> firstLogOf(Subject subject, Snapshot now) {
        List<String> topics =
                SubjectText.clientsOf(subject, now).stream()
                        .flatMap(name -> Stream.ofNullable(now.client(name)))
                        .flatMap(client -> client.topics().stream())
                        .toList();
        return now.partitionsOfUsers().stream()
                .min(
                        Comparator.comparing((PartitionView each) ->
                                        subject instanceof Subject.OfNode(int broker)
                                                ? !each.replicas().contains(broker)
                                                : !topics.contains(each.id().topic()))
                                .thenComparing(each -> !each.id().equals(partition)))
                .map(PartitionView::id);
    }

    private void turnTo(String name, @Nullable TopicPartition id, int broker) {
        TopicView view = sources.model().snapshot().topic(name);
        topic = name;
        topicId = view == null ? "" : view.topicId();
        partition = id;
        node = broker;
        log.showNewest();
    }

    /// Vitrine cannot read the single logs of a watched cluster, but it can search them.
    private void list() {
        pause.stop();
        RecordQuery query = new RecordQuery(words.getText());
        if (partition != null && query.isEmpty() && !sources.moment().isWatched()) {
            finder.cancel();
            found = null;
            update();
        } else {
            finder.search(topic, query);
        }
    }

    @Override
    public void update() {
        Snapshot now = sources.model().snapshot();
        followSelection(now);
        if (wanted != null && wanted.node() == -1) {
            RecordPlaces.resolve(wanted, now).ifPresent(this::open);
        }
        isUpdating = true;
        PartitionView listed =
                found != null || partition == null ? null : sources.moment().partition(partition);
        LogListing.Page page =
                listed != null
                        ? log.page(sources.moment(), listed, node)
                        : found != null
                                ? new LogListing.Page(found.entries(), found.state(), false, false)
                                : new LogListing.Page(
                                        List.of(),
                                        topic.isEmpty()
                                                ? say("No topics yet")
                                                : say("There is no topic %s.", topic),
                                        false,
                                        false);
        table.show(page.entries(), found == null);
        selectWanted(page.entries());
        state.setText(page.state());
        PanelParts.show(pager, page.hasOlder() || page.hasNewer());
        List<Node> buttons = pager.getChildren();
        buttons.subList(0, 2).forEach(each -> each.setDisable(!page.hasOlder()));
        buttons.subList(2, 4).forEach(each -> each.setDisable(!page.hasNewer()));
        String name = partition == null ? topic : partition.toString();
        if (!name.equals(scope.getValue())) {
            scope.offer(this::scopes, name);
        }
        TopicView view = now.topic(topic);
        send.setDisable(view == null || view.internal() || now.isWatched());
        record.follow(now);
        isUpdating = false;
    }

    private void selectWanted(List<Entry> entries) {
        int index = entries.stream().map(Entry::place).toList().indexOf(wanted);
        if (index < 0) {
            table.getSelectionModel().clearSelection();
        } else if (index != table.getSelectionModel().getSelectedIndex()) {
            boolean isNew = table.getSelectionModel().isEmpty();
            table.getSelectionModel().clearAndSelect(index);
            if (isNew) {
                table.scrollTo(Math.max(0, index - 1));
            }
        }
    }

    /// All topics, and the partitions of the listed one.
    private List<String> scopes() {
        return sources.moment().topics().stream()
                .flatMap(each ->
                        Stream.concat(
                                Stream.of(each.name()),
                                each.partitions().stream()
                                        .filter(_ -> each.name().equals(topic))
                                        .map(it -> it.id().toString())))
                .toList();
    }

    @Override
    public void onShowInLogs() {
        go.accept(Place.REPLICAS);
    }

    @Override
    public void onFollow(RecordPlace place) {
        closeRecord();
        sources.select(null);
        Futures.whenDone(
                sources.run().playback().follow(place),
                (isFound, failure) -> {
                    if (failure == null && isFound) {
                        go.accept(Place.MESSAGES);
                    } else {
                        sources.exports()
                                .notifications()
                                .report(
                                        say(
                                                "The recording of this run does not have the moment"
                                                        + " at which this record was written."));
                    }
                });
    }

    @Override
    public void onCopied() {
        sources.exports().notifications().info(say("Copied to the clipboard."));
    }

    @Override
    public void onClose() {
        closeRecord();
    }
}
