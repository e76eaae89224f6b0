package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.ui.panel.CollapsiblePane;

import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.geometry.Side;
import javafx.scene.layout.Region;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Which of the panels beside the stage are open in a window that gets narrower and wider.
class PanelAutoHideTest {
    private final SimpleDoubleProperty width = new SimpleDoubleProperty();
    private final SimpleBooleanProperty hasLesson = new SimpleBooleanProperty();
    private CollapsiblePane left;
    private CollapsiblePane right;

    @BeforeEach
    void install() {
        Fx.on(() -> {
            left = new CollapsiblePane(Side.LEFT, "the lesson", new Region());
            right = new CollapsiblePane(Side.RIGHT, "the inspector", new Region());
            new PanelAutoHide(width, hasLesson, left, right).install();
            width.set(1_440);
            return true;
        });
    }

    /// `LR` with both open, `-R` with the right one, and so on.
    private String open() {
        return (left.openProperty().get() ? "L" : "-") + (right.openProperty().get() ? "R" : "-");
    }

    private String at(double now) {
        return Fx.on(() -> {
            width.set(now);
            return open();
        });
    }

    private String choose(CollapsiblePane panel, boolean chosen) {
        return Fx.on(() -> {
            panel.openProperty().set(chosen);
            return open();
        });
    }

    @Test
    void whatWasFoldedForWantOfRoomComesBack() {
        assertThat(at(1_440)).isEqualTo("LR");
        assertThat(at(1_000)).isEqualTo("-R");
        assertThat(at(733)).isEqualTo("--");
        assertThat(at(1_000)).isEqualTo("-R");
        assertThat(at(1_440)).isEqualTo("LR");
    }

    @Test
    void oneThatIsOpenedTakesThePlaceOfTheOther() {
        at(1_000);
        assertThat(choose(left, true)).isEqualTo("L-");
        assertThat(at(1_440)).isEqualTo("LR");
    }

    @Test
    void whatAPersonOpensWhereThereIsNoRoomStaysOpen() {
        at(733);
        assertThat(choose(right, true)).isEqualTo("-R");
        assertThat(at(720)).isEqualTo("-R");
    }

    private String play(boolean lesson) {
        return Fx.on(() -> {
            hasLesson.set(lesson);
            return open();
        });
    }

    /// A window of 1440 pixels at 150 % has 960.
    @Test
    void lessonThatIsPlayedStaysAndTheInspectorGoes() {
        play(true);
        assertThat(at(960)).isEqualTo("L-");
        assertThat(at(733)).isEqualTo("L-");
        assertThat(at(960)).isEqualTo("L-");
        assertThat(at(1_440)).isEqualTo("LR");
    }

    @Test
    void lessonThatBeginsInANarrowWindowTakesTheInspectorsPlace() {
        assertThat(at(960)).isEqualTo("-R");
        assertThat(play(true)).isEqualTo("L-");
        assertThat(play(false)).isEqualTo("L-");
        assertThat(at(1_440)).isEqualTo("LR");
    }

    @Test
    void lessonPanelThatAPersonClosedStaysClosedWhenALessonBegins() {
        choose(left, false);
        at(960);
        assertThat(play(true)).isEqualTo("-R");
    }

    @Test
    void whatAPersonClosedDoesNotComeBack() {
        choose(left, false);
        assertThat(at(733)).isEqualTo("--");
        assertThat(at(1_440)).isEqualTo("-R");
    }
}
