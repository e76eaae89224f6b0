package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.ui.model.FormSetting;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.model.NumberInput.Unit;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.TextField;

import java.util.List;
import java.util.function.Supplier;

/// The form for a new producer, or for the settings of a running one.
@SuppressWarnings("NullAway.Init")
final class ProducerForm extends AddForm {
    @FXML private TextField name;
    @FXML private ChoiceField topic;
    @FXML private ChoiceField acks;
    @FXML private NumberField rate;
    @FXML private TextField keys;
    @FXML private NumberField bytes;
    @FXML private TextField transactionalId;
    private final Supplier<List<String>> topics;
    private final SettingFields settings;

    ProducerForm(Forms.Producer first, boolean isNew, Supplier<List<String>> topics) {
        super(
                isNew ? "add-producer" : "change-producer",
                isNew ? say("New producer") : first.name(),
                say(isNew ? "Start producer" : "Restart with these settings"));
        this.topics = topics;
        Fxml.load("producer-form.fxml", this);
        if (!isNew) {
            getControls().removeAll(List.of(name, topic));
        }
        arrange();
        settings = offer(FormSetting.OF_PRODUCER, first.settings());
        name.setText(first.name());
        topic.offer(topics, first.topic());
        acks.offer(Forms.ACKS, first.acks());
        rate.offer(Unit.PER_SECOND, 0, Forms.RECORDS_PER_SECOND_MAX, first.recordsPerSecond());
        keys.setText(first.keys());
        bytes.offer(Unit.BYTES, 0, ProducerPlan.RECORD_BYTES_MAX, first.recordBytes());
        transactionalId.setText(first.transactionalId());
    }

    List<Action> actions() {
        Forms.Producer wanted = entered();
        return List.of(new Action.StartProducer(wanted.plan()));
    }

    Forms.Producer entered() {
        return new Forms.Producer(
                name.getText().strip(),
                topic.chosenOrFirst(topics.get()),
                acks.chosen(),
                rate.number().doubleValue(),
                keys.getText(),
                bytes.whole(),
                transactionalId.getText().strip(),
                settings.entered());
    }
}
