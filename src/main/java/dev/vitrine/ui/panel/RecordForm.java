package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.HandRecord;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.TraversalDirection;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The form that sends one record.
@SuppressWarnings("NullAway.Init")
final class RecordForm extends AddForm {
    @FXML private ChoiceField topic;
    @FXML private ChoiceField partition;
    @FXML private TextField key;
    @FXML private TextArea value;
    @FXML private CheckBox tombstone;
    @FXML private TextArea headers;

    private final Supplier<Snapshot> snapshot;

    RecordForm(HandRecord first, Supplier<Snapshot> snapshot) {
        super("add-record", say("Send a record"), say("Send"));
        this.snapshot = snapshot;
        Fxml.load("record-form.fxml", this);
        arrange();
        topic.offer(() -> Forms.topics(snapshot.get()), first.topic());
        offerPartitions(first.partition());
        topic.valueProperty().subscribe(() -> offerPartitions(LessonProducer.AS_PLANNED));
        key.setText(Objects.requireNonNullElse(first.key(), ""));
        value.setText(Objects.requireNonNullElse(first.value(), ""));
        value.selectAll();
        value.disableProperty().bind(tombstone.selectedProperty());
        headers.setText(
                first.headers().stream().map(RecordForm::line).collect(Collectors.joining("\n")));
        List.of(value, headers).forEach(RecordForm::leaveWithTab);
    }

    /// Makes Tab move the focus out of the text area. Otherwise the keyboard could not reach the
    /// button.
    private static void leaveWithTab(TextArea area) {
        area.addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.TAB) {
                        event.consume();
                        area.requestFocusTraversal(
                                event.isShiftDown()
                                        ? TraversalDirection.PREVIOUS
                                        : TraversalDirection.NEXT);
                    }
                });
    }

    private void offerPartitions(int chosen) {
        TopicView view = snapshot.get().topic(topic.chosen());
        int count = view == null ? 0 : view.partitions().size();
        List<String> choices = new ArrayList<>(List.of(say("by its key, or else in turn")));
        for (int number = 0; number < count; number++) {
            choices.add(Integer.toString(number));
        }
        partition.offer(choices, choices.get(chosen < count ? chosen + 1 : 0));
    }

    @Override
    Node firstField() {
        return value;
    }

    HandRecord entered() {
        String name = topic.chosenOrFirst(Forms.topics(snapshot.get()));
        int choice = partition.getItems().indexOf(partition.chosen());
        return new HandRecord(
                name,
                choice <= 0 ? LessonProducer.AS_PLANNED : choice - 1,
                key.getText().isEmpty() ? null : key.getText(),
                tombstone.isSelected() ? null : value.getText(),
                headers.getText()
                        .lines()
                        .filter(line -> !line.isBlank())
                        .map(RecordForm::header)
                        .toList());
    }

    /// Parses a header such as `trace=17`. A name without `=` has a null value.
    private static HandRecord.Header header(String line) {
        int sign = line.indexOf('=');
        return sign < 0
                ? new HandRecord.Header(line.strip(), null)
                : new HandRecord.Header(line.substring(0, sign).strip(), line.substring(sign + 1));
    }

    private static String line(HandRecord.Header header) {
        return header.value() == null ? header.name() : header.name() + "=" + header.value();
    }

    /// Why the record cannot be sent, in a sentence.
    Optional<String> rejection() {
        HandRecord record = entered();
        List<String> topics = Forms.topics(snapshot.get());
        if (!topics.contains(record.topic())) {
            return Optional.of(
                    topics.isEmpty()
                            ? say("Add a topic first. Then you can send a record to it.")
                            : say("There is no topic %s.", record.topic()));
        }
        if (record.headers().stream().anyMatch(header -> header.name().isEmpty())) {
            return Optional.of(say("A header needs a name before its equals sign."));
        }
        if (record.headers().size() > HandRecord.HEADERS_MAX) {
            return Optional.of(say("Enter at most %s headers.", HandRecord.HEADERS_MAX));
        }
        boolean isTooLong =
                Stream.concat(
                                Stream.of(record.key(), record.value()),
                                record.headers().stream().map(RecordForm::line))
                        .anyMatch(text -> text != null && text.length() > HandRecord.CHARS_MAX);
        return isTooLong
                ? Optional.of(
                        say(
                                "A key, a value or a header can have %s characters here. Send a"
                                        + " longer one with a client.",
                                NumberFormats.grouped(HandRecord.CHARS_MAX)))
                : Optional.empty();
    }
}
