package dev.vitrine.ui.panel;

import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonSettings.Holder;
import dev.vitrine.ui.model.SettingOffer;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Three fields that choose an owner, one of its settings and the values, and a label for
/// validation errors.
@SuppressWarnings("NullAway.Init")
public final class SettingPicker extends GridPane {
    @FXML private ChoiceField whose;
    @FXML private ChoiceField setting;
    @FXML private TextField values;
    @FXML private Label rejection;
    private final SettingOffer offer;
    private final List<Holder> holders;

    /// @param lesson for free play, one that has the topics and clients of the cluster
    /// @param valuesMax 2 asks for exactly two values
    public SettingPicker(Lesson lesson, int valuesMax) {
        Fxml.load("setting-picker.fxml", this);
        offer = new SettingOffer(lesson, valuesMax);
        holders = offer.holders();
        rejection.managedProperty().bind(rejection.textProperty().isNotEmpty());
        List<String> names = holders.stream().map(SettingOffer::nameOf).toList();
        whose.offer(names, names.getFirst());
        whose.valueProperty().subscribe(_ -> offerSettings());
        setting.getEditor().textProperty().subscribe(this::suggestValues);
        values.textProperty().subscribe(() -> reject(""));
    }

    private Holder holder() {
        return holders.get(whose.getItems().indexOf(whose.chosen()));
    }

    private String typedSetting() {
        return Objects.toString(setting.getEditor().getText(), "").strip();
    }

    private void offerSettings() {
        List<String> names = offer.settings(holder());
        setting.offer(names, names.getFirst());
        setting.getEditor().setText(names.getFirst());
        suggestValues();
    }

    private void suggestValues() {
        values.setText(offer.values(holder(), typedSetting()));
        reject("");
    }

    /// The entered setting with its values. Empty if the input is invalid; the picker then shows
    /// the error.
    public Optional<ChangeableSetting> read() {
        try {
            reject("");
            return Optional.of(offer.read(holder(), typedSetting(), values.getText()));
        } catch (WorkloadException e) {
            reject(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /// Fills the fields with an earlier choice, if the lesson has its owner.
    void enter(ChangeableSetting chosen) {
        Holder owner = new Holder(chosen.owner(), chosen.name());
        if (holders.contains(owner)) {
            whose.setValue(SettingOffer.nameOf(owner));
            setting.setValue(chosen.setting());
            setting.getEditor().setText(chosen.setting());
            boolean hasCommas = chosen.values().stream().anyMatch(each -> each.contains(","));
            values.setText(String.join(hasCommas ? "; " : ", ", chosen.values()));
        }
    }

    /// Shows an error until a field changes.
    public void reject(String sentence) {
        rejection.setText(sentence);
    }
}
