package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.model.FormSetting;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.TextField;

/// The form for a new topic.
@SuppressWarnings("NullAway.Init")
final class TopicForm extends AddForm {
    private static final int REPLICAS_MAX = 16;

    @FXML private TextField name;
    @FXML private NumberField partitions;
    @FXML private NumberField replicas;
    @FXML private NumberField inSync;
    private final SettingFields settings;

    TopicForm(Forms.Topic first) {
        super("add-topic", say("New topic"), say("Create topic"));
        Fxml.load("topic-form.fxml", this);
        arrange();
        settings = offer(FormSetting.OF_TOPIC, first.settings());
        name.setText(first.name());
        partitions.offer(1, Forms.PARTITIONS_MAX, first.partitions());
        replicas.offer(1, REPLICAS_MAX, first.replicas());
        inSync.offer(1, REPLICAS_MAX, first.minInSync());
        replicas.valueProperty()
                .subscribe((_, count) ->
                        inSync.getValueFactory().setValue(count.min(inSync.getValue())));
    }

    Forms.Topic entered() {
        return new Forms.Topic(
                name.getText().strip(),
                partitions.whole(),
                replicas.whole(),
                inSync.whole(),
                settings.entered());
    }
}
