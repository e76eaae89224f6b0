package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.ChallengeModel.State;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.SettingText;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.Observable;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/// The panel with the settings that the student may change in a challenge. Each producer, consumer,
/// topic and so on has a card with the values to choose from. After the test, the verdict is above
/// the cards.
final class SettingChoices extends VBox {
    static final double WIDTH = 250;
    private static final double CARD_GAP = 12;
    private static final PseudoClass PASSED = PseudoClass.getPseudoClass("passed");

    private final ChallengeModel challenge;
    private final BiConsumer<ChangeableSetting, String> change;

    private final Label verdict = new Label();

    /// The label "You may change:" of each card. These labels are hidden to make space for the
    /// verdict.
    private final List<Label> mayChangeLabels = new ArrayList<>();

    /// @param change called with the value that the student chooses
    SettingChoices(LessonModel model, BiConsumer<ChangeableSetting, String> change) {
        super(CARD_GAP);
        this.challenge = model.challenge();
        this.change = change;
        setId("may-change");
        getStyleClass().add(LessonStyles.CHOICES);
        setMinWidth(WIDTH);
        setPrefWidth(WIDTH);
        verdict.setId("test-verdict");
        verdict.getStyleClass().add(LessonStyles.VERDICT);
        verdict.setMaxWidth(Double.MAX_VALUE);
        verdict.setMinHeight(Region.USE_PREF_SIZE);
        verdict.managedProperty().bind(verdict.visibleProperty());
        for (Observable each : List.of(model.languageProperty(), challenge.lessonProperty())) {
            each.addListener(changed -> arrange());
        }

        challenge.stateProperty().subscribe(this::showState);
        arrange();
    }

    private void arrange() {

        mayChangeLabels.clear();
        Lesson lesson = challenge.lessonProperty().get();
        // A puzzle shows its settings in its own strip.
        Challenge now = lesson == null || lesson.puzzle() != null ? null : lesson.challenge();
        setVisible(now != null);
        setManaged(now != null);
        ShownNames names = lesson == null ? ShownNames.NONE : lesson.names();
        Map<String, VBox> cards = new LinkedHashMap<>();
        for (ChangeableSetting each :
                now == null ? List.<ChangeableSetting>of() : now.mayChange()) {
            cards.computeIfAbsent(each.owner() + each.name(), owner -> card(each, names))
                    .getChildren()
                    .add(new SettingChoice(each, SettingText.name(each), challenge, change));
        }
        getChildren().setAll(cards.values());
        getChildren().addFirst(verdict);

        showState(challenge.stateProperty().get());
    }

    private void showState(State state) {
        boolean isPassed = state == State.PASSED;
        verdict.setText(isPassed ? "✓ " + say("Test passed") : "✗ " + say("Test failed"));
        verdict.pseudoClassStateChanged(PASSED, isPassed);
        verdict.setVisible(challenge.hasVerdict());
        for (Label each : mayChangeLabels) {
            each.setVisible(!challenge.hasVerdict());
            each.setManaged(each.isVisible());
        }
    }

    private VBox card(ChangeableSetting first, ShownNames names) {
        Label title = new Label(SettingText.owner(first, names));
        title.getStyleClass().add(Styles.STRONG);
        Label may = PanelParts.text(say("You may change:"), Styles.MUTED);
        mayChangeLabels.add(may);
        VBox card = new VBox(6, title, may);
        card.getStyleClass().add(Styles.BOX);
        return card;
    }
}
