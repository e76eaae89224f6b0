package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.frame.DecodedFrame;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Timeline;
import dev.vitrine.picture.messages.DecidingFields;
import dev.vitrine.picture.messages.ExchangeText;
import dev.vitrine.picture.messages.Sequence;
import dev.vitrine.picture.messages.Sequence.Leg;
import dev.vitrine.picture.messages.Sequence.Row;
import dev.vitrine.picture.messages.Sequence.Sent;
import dev.vitrine.picture.words.FrameText;
import dev.vitrine.picture.words.Link;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.picture.words.SubjectText;
import dev.vitrine.run.RecordedExchange;
import dev.vitrine.run.RunData;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.model.Inspection.Table;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.run.TimeTravel;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.PanelIcon;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The selected message: the few fields that decide, and on request all its fields and bytes.
final class MessagePane extends VBox {
    private static final int FIELDS_SEEN = 4;

    private final Sources sources;
    private final Label heading = PanelParts.label("", Styles.STRONG);
    private final MenuButton legs = new MenuButton();
    private final Hyperlink toggle = new Hyperlink();
    private final Label state = PanelParts.text("", Styles.MUTED);
    private final DataTable deciding;
    private final BooleanProperty showsAll = new SimpleBooleanProperty(this, "showsAll");

    /// Created when it is first shown.
    private @Nullable FramePane all;

    private @Nullable Shown shown;
    private @Nullable Held held;

    /// Counts the reads, so that a late answer is ignored.
    private long asked;

    /// @param about the partitions whose fields come first
    private record Shown(RecordedExchange exchange, boolean isAnswer, List<Subject> about) {}

    MessagePane(Sources sources, Consumer<Link> open, Runnable onClose) {
        this.sources = sources;
        deciding = new DataTable(FIELDS_SEEN, open);
        setId("message");
        getStyleClass().add("v-message");
        heading.setId("message-heading");
        heading.setMinWidth(0);
        legs.setId("message-legs");
        legs.getStyleClass().add("v-side-title");
        legs.setMnemonicParsing(false);
        legs.setMinWidth(0);
        state.setId("message-state");
        deciding.setId("message-fields");
        deciding.hideHeader();
        toggle.setId("message-all");
        toggle.setMinWidth(USE_PREF_SIZE);
        toggle.setOnAction(_ -> showsAll.set(!showsAll.get()));
        Button close = PanelParts.iconButton(PanelIcon.CROSS, english("Close"), onClose);
        close.setId("message-close");
        close.getStyleClass().add(PanelStyles.QUIET);
        close.setMinWidth(USE_PREF_SIZE);
        HBox head = new HBox(4, heading, legs, PanelParts.gap(), toggle, close);
        head.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(head, state, deciding);
        showsAll.subscribe(this::fill);
        LiveText.onChange(
                this,
                () -> {
                    if (isVisible()) {
                        fill();
                    }
                });
        hide();
    }

    /// Whether it has all fields and bytes, and needs the room of the list.
    ObservableValue<Boolean> showsAllProperty() {
        return showsAll;
    }

    void hide() {
        asked++;
        shown = null;
        held = null;
        showsAll.set(false);
        PanelParts.show(this, false);
    }

    /// @param listed has the requests of rows outside an episode
    void show(Sent row, Sequence sequence, Snapshot listed) {
        legs.getItems().clear();
        for (Leg leg : row.legs()) {
            MenuItem item =
                    new MenuItem(
                            row.term()
                                    + ", "
                                    + sequence.nameOf(leg.from())
                                    + " → "
                                    + sequence.nameOf(leg.to()));
            item.setMnemonicParsing(false);
            item.setOnAction(_ -> {
                name(item.getText(), row.legs().size() > 1);
                show(leg, row.form() == Arrow.Form.ANSWER, listed);
            });
            legs.getItems().add(item);
        }
        legs.getItems().getFirst().fire();
    }

    private void name(String text, boolean isOneOfSeveral) {
        heading.setText(text);
        legs.setText(text);
        PanelParts.show(heading, !isOneOfSeveral);
        PanelParts.show(legs, isOneOfSeveral);
    }

    private void show(Leg leg, boolean isAnswer, Snapshot listed) {
        Recording recording = sources.run().travel().recording();
        RunData live = live();
        switch (leg.origin()) {
            case Sequence.OfEpisode(Arrow arrow) ->
                    read(
                            () -> RecordedExchange.at(arrow.first(), recording, live),
                            isAnswer,
                            arrow.content().about());
            case Sequence.OfRequest(long seq) ->
                    read(
                            () ->
                                    Optional.ofNullable(listed.message(seq))
                                            .map(each ->
                                                    RecordedExchange.of(
                                                            each, listed, recording, live)),
                            isAnswer,
                            List.of(sources.subject()));
            case Sequence.Counted(Timeline.Beats run) ->
                    read(() -> RecordedExchange.firstOf(run, recording, live), false, List.of());
        }
    }

    /// Shows a request that the user has selected on the stage.
    void showRequest(long seq, boolean isAnswer, Snapshot now) {
        Snapshot.Message message = now.message(seq);
        if (message != null) {
            Subject asked = new Subject.OfNode(message.to());
            name(message.api() + ", " + message.from() + " → " + SubjectText.of(asked, now), false);
            show(new Leg(asked, asked, new Sequence.OfRequest(seq)), isAnswer, now);
        }
    }

    /// Shows a frame that waits in transit; after its release, its last known state.
    void showHeld(long number) {
        Snapshot now = sources.model().snapshot();
        Held frame = now.traffic().frame(number);
        if (frame == null || frame.equals(held)) {
            return;
        }
        boolean isNew = held == null || held.frame() != number;
        RequestResponse bytes =
                sources.run()
                        .travel()
                        .data()
                        .map(data ->
                                data.frames(
                                        frame.node(), frame.connection(), frame.correlationId()))
                        .orElse(RequestResponse.FORGOTTEN);
        asked++;
        held = frame;
        name(FrameText.title(frame), false);
        shown =
                new Shown(
                        new RecordedExchange(
                                FrameText.asMessage(frame, bytes),
                                bytes,
                                RequestResponse.FORGOTTEN,
                                now),
                        frame.isAnswer(),
                        List.of());
        PanelParts.show(this, true);
        showsAll.set(isNew || showsAll.get());
        fill();
    }

    /// When the message of a row outside an episode was sent.
    OptionalLong timeOf(Row row, Snapshot listed) {
        if (row instanceof Sent sent
                && sent.legs().getFirst().origin() instanceof Sequence.OfRequest(long seq)) {
            Snapshot.Message message = listed.message(seq);
            if (message != null) {
                return OptionalLong.of(
                        sent.form() == Arrow.Form.ANSWER ? message.endedAtMs() : message.atMs());
            }
        }
        return OptionalLong.empty();
    }

    private @Nullable RunData live() {
        TimeTravel travel = sources.run().travel();
        return travel.present().or(travel::data).orElse(null);
    }

    private void read(
            Supplier<Optional<RecordedExchange>> reading, boolean isAnswer, List<Subject> about) {
        long request = ++asked;
        if (!isVisible()) {
            explain(say("Reading …"));
        }
        PanelParts.show(this, true);
        Futures.whenDone(
                sources.commands().ask(reading),
                (found, failure) -> {
                    if (request == asked) {
                        shown =
                                failure != null
                                        ? null
                                        : found.map(each -> new Shown(each, isAnswer, about))
                                                .orElse(null);
                        fill();
                    }
                });
    }

    private void explain(String sentence) {
        state.setText(sentence);
        PanelParts.show(state, !sentence.isEmpty());
        PanelParts.show(deciding, sentence.isEmpty());
    }

    private void fill() {
        toggle.setText(say(showsAll.get() ? "Back to the list" : "All fields and bytes"));
        toggle.setDisable(shown == null);
        if (all != null) {
            PanelParts.show(all, showsAll.get() && shown != null);
        }
        if (shown == null) {
            explain(say("The recording does not have the bytes of this message."));
            return;
        }
        RecordedExchange exchange = shown.exchange;
        DecodedFrame frame =
                shown.isAnswer
                        ? exchange.bytes().decodedResponse()
                        : exchange.bytes().decodedRequest();
        List<DecidingFields.Field> fields =
                frame == null
                        ? List.of()
                        : DecidingFields.of(frame, shown.isAnswer, shown.about, exchange.then());
        String outcome =
                held == null ? ExchangeText.outcome(exchange.message()) : FrameText.stateAt(held);
        if (showsAll.get()) {
            explain(outcome);
            frames().show(exchange, shown.isAnswer, fields.isEmpty() ? -1 : fields.getFirst().at());
        } else if (fields.isEmpty()) {
            explain(
                    frame == null
                            ? ExchangeText.whyMissing(exchange.message(), shown.isAnswer)
                            : outcome);
        } else {
            explain("");
            deciding.show(tableOf(fields), new Mentions(exchange.then()));
        }
    }

    /// The fields of several partitions have a column for the partition.
    private static Table tableOf(List<DecidingFields.Field> fields) {
        int skipped =
                fields.stream()
                                        .map(DecidingFields.Field::place)
                                        .filter(Objects::nonNull)
                                        .distinct()
                                        .count()
                                > 1
                        ? 0
                        : 1;
        return Table.of(
                say("Fields that decide"),
                List.of("", "", "", "").subList(skipped, 4),
                fields.stream()
                        .map(each ->
                                List.of(
                                                Objects.toString(each.place(), ""),
                                                each.name(),
                                                each.value(),
                                                each.meaning())
                                        .subList(skipped, 4))
                        .toList());
    }

    private FramePane frames() {
        if (all == null) {
            all = new FramePane();
            setVgrow(all, Priority.ALWAYS);
            getChildren().add(all);
        }
        return all;
    }
}
