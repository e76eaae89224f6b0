package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;

import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

final class HeadlessMouseTest {
    /// The main button of a lesson is disabled between two steps. If it is armed afterwards, a
    /// release alone presses it.
    @Test
    void buttonThatItsClickDisablesIsNotArmedWhenItIsEnabledAgain() {
        Button button = Fx.on(() -> new Button("Continue"));
        Stage stage =
                Fx.on(() -> {
                    button.setOnAction(_ -> button.setDisable(true));
                    Stage window = new Stage();
                    window.setScene(new Scene(new StackPane(button), 200, 100));
                    window.show();
                    return window;
                });
        try {
            new FxRobot().clickOn(button);
            Await.until("the click", () -> button.isDisabled() && !button.isHover());
            Fx.on(() -> {
                button.setDisable(false);
                return true;
            });
            Await.until("the mouse above the button", button::isHover);

            assertThat(Fx.on(button::isArmed)).isFalse();
        } finally {
            Fx.on(() -> {
                stage.close();
                return true;
            });
        }
    }
}
