package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.ui.model.FormSetting;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.model.NumberInput.Unit;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.TextField;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The form for a new consumer, or for the settings of a running one.
@SuppressWarnings("NullAway.Init")
final class ConsumerForm extends AddForm {
    @FXML private TextField name;
    @FXML private TextField group;
    @FXML private ChoiceField topic;
    @FXML private ChoiceField protocol;
    @FXML private ChoiceField assignor;
    @FXML private ChoiceField isolation;
    @FXML private ChoiceField commit;
    @FXML private NumberField processing;
    private final Supplier<List<String>> topics;
    private final SettingFields settings;

    ConsumerForm(Forms.Consumer first, boolean isNew, Supplier<List<String>> topics) {
        super(
                isNew ? "add-consumer" : "change-consumer",
                isNew ? say("New consumer") : first.name(),
                say(isNew ? "Start consumer" : "Restart with these settings"));
        this.topics = topics;
        Fxml.load("consumer-form.fxml", this);
        if (!isNew) {
            getControls().removeAll(List.of(name, group, topic));
        }
        arrange();
        settings = offer(FormSetting.OF_CONSUMER, first.settings());
        name.setText(first.name());
        topic.offer(topics, first.topic());
        group.setText(first.group());
        protocol.offer(Forms.PROTOCOLS, first.protocol());
        assignor.offer(Forms.ASSIGNORS, first.assignor());
        isolation.offer(Forms.ISOLATIONS, first.isolation());
        commit.offer(Forms.Consumer.commits(), first.commit());
        processing.offer(
                Unit.MILLISECONDS, 0, ConsumerPlan.PROCESSING_MS_MAX, first.processingMs());
    }

    List<Action> actions() {
        Forms.Consumer wanted = entered();
        List<String> read = List.of(wanted.topic().split(", "));
        return List.of(
                new Action.StartConsumer(
                        wanted.plan(
                                ConsumerPlan.of(wanted.name(), wanted.group(), read, Map.of()))));
    }

    Forms.Consumer entered() {
        return new Forms.Consumer(
                name.getText().strip(),
                group.getText().strip(),
                topic.chosenOrFirst(topics.get()),
                protocol.chosen(),
                assignor.chosen(),
                isolation.chosen(),
                commit.chosen(),
                processing.whole(),
                settings.entered());
    }
}
