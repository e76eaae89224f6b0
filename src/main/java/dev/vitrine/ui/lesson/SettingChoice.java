package dev.vitrine.ui.lesson;

import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.SettingText;

import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;

import java.util.function.BiConsumer;

/// A labelled combo box for one setting that the student may change in a challenge.
final class SettingChoice extends VBox {
    private final ChangeableSetting setting;
    private final ChallengeModel challenge;
    private final ComboBox<String> choice = new ComboBox<>();
    private final InvalidationListener follower = _ -> follow();

    /// True while the code sets the value, so that the listener does not report a choice of the
    /// student.
    private boolean isUpdating;

    /// @param change called with the value that the student chooses
    SettingChoice(
            ChangeableSetting setting,
            String words,
            ChallengeModel challenge,
            BiConsumer<ChangeableSetting, String> change) {
        super(3);
        this.setting = setting;
        this.challenge = challenge;
        Label name = new Label(words);
        choice.setId("change-" + setting.key().replaceAll("[^A-Za-z0-9]+", "-"));
        choice.setConverter(
                new StringConverter<>() {
                    @Override
                    public String toString(String shown) {
                        return shown == null ? "" : SettingText.value(setting, shown);
                    }

                    @Override
                    public String fromString(String text) {
                        return text;
                    }
                });
        choice.getItems().setAll(setting.values());
        choice.setMaxWidth(Double.MAX_VALUE);
        choice.setAccessibleText(name.getText());
        choice.valueProperty()
                .addListener((of, before, now) -> {
                    if (!isUpdating && now != null) {
                        change.accept(setting, now);
                    }
                });
        name.setLabelFor(choice);
        name.setWrapText(true);
        name.setMinHeight(Region.USE_PREF_SIZE);

        getChildren().addAll(name, choice);
        WeakInvalidationListener weak = new WeakInvalidationListener(follower);
        challenge.valuesProperty().addListener(weak);
        challenge.stateProperty().addListener(weak);
        follow();
    }

    private void follow() {
        choice.setDisable(
                challenge.stateProperty().get() != ChallengeModel.State.CHANGING
                        && !challenge.isToBeRepeated());
        String value = challenge.valuesProperty().get().get(setting.key());
        isUpdating = true;
        if (value != null && !choice.getItems().contains(value)) {
            // The student has set this value with the usual controls of the window.
            choice.getItems().add(value);
        }
        choice.setValue(value);
        isUpdating = false;
    }
}
