package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.Group;
import javafx.scene.Scene;
import javafx.scene.paint.Color;
import javafx.scene.robot.Robot;
import javafx.stage.Stage;

import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicInteger;

/// The screen on which the tests open their windows.
final class HeadlessScreenTest {
    @Test
    void windowMayReachBelowTheScreenAndIsNotCopiedToIt() {
        Stage stage =
                Fx.on(() -> {
                    Stage low = new Stage();
                    low.setScene(new Scene(new Group(), 100, 1_000, Color.RED));
                    low.setX(0);
                    low.setY(900);
                    low.show();
                    return low;
                });
        try {
            Robot robot = Fx.on(Robot::new);
            AtomicInteger frames = new AtomicInteger();
            Await.until("ten frames", () -> frames.incrementAndGet() >= 10);
            assertThat(Fx.on(() -> robot.getPixelColor(50, 950))).isNotEqualTo(Color.RED);
        } finally {
            Fx.on(() -> {
                stage.close();
                return true;
            });
        }
    }
}
