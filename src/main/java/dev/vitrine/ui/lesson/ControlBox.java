package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Control;
import dev.vitrine.ui.draw.SafeControls;
import dev.vitrine.ui.panel.PanelParts;

import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.layout.HBox;

import java.util.List;
import java.util.function.Consumer;

/// One [Control]: its fields, its button and its slider.
final class ControlBox extends HBox {
    private static final double GAP = 8;

    private final Button button = PanelParts.button("");

    /// The control, with the values that the student has typed and chosen.
    private Control control;

    /// @param number from 1; the key with this digit presses it
    ControlBox(Control offered, int number, Consumer<Control> press) {
        super(GAP);
        control = offered;
        setAlignment(Pos.CENTER_LEFT);
        Label key = new Label(Integer.toString(number));
        key.getStyleClass().add(LessonStyles.ANSWER_NUMBER);
        button.setId("try-" + number);
        button.setText(offered.button());
        button.setGraphic(key);
        button.setGraphicTextGap(GAP);
        button.setMinWidth(USE_PREF_SIZE);
        button.getStyleClass().add(LessonStyles.ANSWER);
        button.setOnAction(event -> press.accept(control));
        getChildren().add(button);
        offered.fields().forEach(this::addField);
        if (!offered.slider().isEmpty()) {
            addSlider(offered.slider());
        }
    }

    private void addField(Control.Field field) {
        String name = field == Control.Field.KEY ? say("key") : say("value");
        TextField text = new TextField(control.typed(field));
        text.setId(button.getId() + "-" + field.word());
        text.setTextFormatter(
                new TextFormatter<>(change ->
                        change.getControlNewText().length() <= ProducerPlan.CONTENT_CHARS_MAX
                                ? change
                                : null));
        text.textProperty().subscribe(now -> control = control.withTyped(field, now.strip()));
        text.setOnAction(event -> press());
        Label label = new Label(name);
        label.getStyleClass().add(LessonStyles.HINT);
        label.setLabelFor(text);
        getChildren().addAll(label, text);
    }

    private void addSlider(List<String> values) {
        Slider slider =
                SafeControls.guard(
                        new Slider(0, values.size() - 1, values.indexOf(control.slid())));
        slider.setId(button.getId() + "-slider");
        slider.setBlockIncrement(1);
        slider.setMajorTickUnit(1);
        slider.setMinorTickCount(0);
        slider.setSnapToTicks(true);
        Label value = new Label();
        value.getStyleClass().add(LessonStyles.SLID);
        slider.valueProperty()
                .subscribe(at -> {
                    control = control.slidTo(values.get((int) Math.round(at.doubleValue())));
                    value.setText(control.slid());
                    slider.setAccessibleText(control.button() + ": " + control.slid());
                });
        if (control.adjustable().getFirst() instanceof Action.Configure) {
            // Apply the setting when the slider is released, because a student expects it to match
            // the slider.
            Runnable set =
                    () -> {
                        if (!slider.isValueChanging()) {
                            press();
                        }
                    };
            // Use a change listener. An invalidation listener would run before the listener above
            // has updated the control.
            slider.valueProperty().subscribe((before, now) -> set.run());
            slider.valueChangingProperty().subscribe((before, now) -> set.run());
        }
        getChildren().addAll(slider, value);
    }

    void press() {
        button.fire();
    }

    /// @param isNext whether the text asks the student to press this button next
    void setNext(boolean isNext) {
        button.getStyleClass().remove(LessonStyles.ANSWER_SELECTED);
        if (isNext) {
            button.getStyleClass().add(LessonStyles.ANSWER_SELECTED);
        }
    }
}
