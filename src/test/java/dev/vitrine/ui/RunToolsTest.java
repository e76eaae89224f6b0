package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.Scope;
import dev.vitrine.ui.frame.RunTools;
import dev.vitrine.ui.frame.Toolbar;
import dev.vitrine.ui.model.ClusterStatus;
import dev.vitrine.ui.model.ClusterStatus.Warning;
import dev.vitrine.ui.model.Score;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.run.Undo;

import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import javafx.scene.text.Text;
import javafx.stage.Stage;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// The toolbar of the layout with all panels, in every width, with as much to say as there can be.
class RunToolsTest {
    private static final String FREE_PLAY = "";
    private static final Score SCORE = new Score(1_132, 1_121, 990, 6, 0);
    private static final String LONG_LESSON =
            "What the coordinator does when a member leaves and comes back";

    private static final ClusterStatus WELL =
            headline(trouble(""), trouble(""), trouble(""), trouble(""), trouble(""));
    private static final ClusterStatus ILL =
            headline(
                    trouble("11 checks violated"),
                    trouble("12 of 16 brokers down"),
                    trouble("1200 under-replicated"),
                    trouble("1000 leaderless"),
                    trouble("no controller"));

    private record Bar(Toolbar row, RunTools tools) {}

    private static ClusterStatus headline(
            Warning violated,
            Warning down,
            Warning behind,
            Warning leaderless,
            Warning noController) {
        return new ClusterStatus(
                violated,
                down,
                behind,
                leaderless,
                trouble(""),
                trouble(""),
                noController,
                "127.0.0.1:19092,127.0.0.1:19093");
    }

    private static Warning trouble(String text) {
        return new Warning(
                text,
                text.replace(" of 16 brokers", "")
                        .replace(" checks", "")
                        .replace("replicated", "repl."),
                text.isEmpty() ? "" : "It means something.");
    }

    private static Bar bar(String where, ClusterStatus status) {
        CommandSet commands = new CommandSet(() -> Scope.EXPLORE);
        Bar bar = new Bar(new Toolbar(commands), new RunTools(commands));
        bar.row().show(bar.tools().tools());
        Scene scene = new Scene(new StackPane(new VBox(bar.row())));
        Theme.DARK.applyTo(scene);
        scene.getStylesheets().add(PanelStyles.sheet());
        if (where.equals(FREE_PLAY)) {
            bar.tools().breadcrumb(() -> where);
        } else {
            bar.tools().breadcrumbOfLesson(where);
        }
        bar.tools().show(status);
        return bar;
    }

    private static Bar bar(String where, ClusterStatus status, double width) {
        Bar bar = bar(where, status);
        resize(bar, width);
        return bar;
    }

    private static void resize(Bar bar, double width) {
        Parent root = bar.row().getScene().getRoot();
        root.resize(width, 100);
        root.applyCss();
        root.layout();
    }

    @Test
    @Tag("slow")
    void nothingIsCutOffInAnyWidth() {
        List<String> faults =
                Fx.on(() -> {
                    List<String> found = new ArrayList<>();
                    for (ClusterStatus status : List.of(WELL, ILL)) {
                        for (String where : List.of(FREE_PLAY, LONG_LESSON)) {
                            Bar bar = bar(where, status);
                            bar.tools().showScore(SCORE);
                            for (int width = 440; width <= 1_700; width += 20) {
                                resize(bar, width);
                                for (String fault : Fitting.faults(bar.row())) {
                                    found.add(width + ": " + fault);
                                }
                            }
                        }
                    }
                    return found;
                });
        assertThat(faults).isEmpty();
    }

    private static Bar afterAKill(double width) {
        Bar bar =
                bar(
                        FREE_PLAY,
                        headline(
                                trouble(""),
                                trouble("1 of 16 brokers down"),
                                trouble("3 partitions not in sync"),
                                trouble(""),
                                trouble("")));
        bar.tools().showUndoAction(new Undo.Newest("Kill (broker 3)", true));
        bar.tools().showDetails(true);
        bar.tools().showScore(SCORE);
        resize(bar, width);
        return bar;
    }

    private static String score(Bar bar) {
        Parent line = (Parent) node(bar, "score");
        return line.getChildrenUnmodifiable().stream()
                .filter(each -> each.isVisible() && line.isVisible())
                .map(each -> ((Text) each).getText().replace(NumberFormats.THIN_SPACE, ' '))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "1366, 1 132 sent · 1 121 stored · 990 read · 6 lost · 0 read twice",
        "1000, 1 132 sent · 1 121 stored · 990 read · 6 lost",
        "700, 6 lost",
        "480, ''"
    })
    void theScoreGetsShorterInANarrowWindow(double width, String text) {
        assertThat(Fx.on(() -> score(afterAKill(width)))).isEqualTo(text);
    }

    @Test
    void withoutAllDetailsTheScoreHasOnlyTheHarm() {
        assertThat(
                        Fx.on(() -> {
                            Bar bar = afterAKill(1_366);
                            bar.tools().showDetails(false);
                            resize(bar, 1_366);
                            return score(bar);
                        }))
                .isEqualTo("6 lost");
    }

    @Test
    void undoKeepsItsNameBesideTheScoreOnALaptop() {
        assertThat(Fx.on(() -> ((Button) node(afterAKill(1_366), "undo")).getText()))
                .isEqualTo("Undo: Kill (broker 3)");
    }

    @Test
    void theScoreFitsOnALaptopAfterAChangeOfLanguage() {
        Fx.on(() -> {
            Bar bar = afterAKill(1_366);
            try {
                Texts.use(
                        Language.of(
                                "de",
                                Map.of(
                                        "%s stored",
                                        "%s gespeichert", "%s read twice", "%s zweimal gelesen")));
                bar.tools().renew();
                resize(bar, 1_366);

                assertThat(score(bar)).endsWith("0 zweimal gelesen");
                assertThat(Fitting.faults(bar.row())).isEmpty();
            } finally {
                Texts.use(Language.ENGLISH);
            }
            return true;
        });
    }

    @Test
    void countingCausesNoLayoutAndWithoutClientsThereIsNoScore() {
        Fx.on(() -> {
            Bar bar = afterAKill(1_366);
            resize(bar, 1_366);

            bar.tools().showScore(new Score(4_444, 4_440, 991, 7, 0));
            assertThat(score(bar)).startsWith("4 444 sent");
            assertThat(bar.row().isNeedsLayout()).isFalse();

            bar.tools().showScore(Score.NONE);
            assertThat(visible(bar)).doesNotContain("score", "breadcrumb");
            return true;
        });
    }

    @ParameterizedTest
    @ValueSource(doubles = {440, 640, 880, 960, 1_280, 1_920})
    void whatHasNoRoomInTheBarIsInItsMenu(double width) {
        assertThat(
                        Fx.on(() ->
                                Menus.itemsOf(
                                        (MenuButton) node(bar(FREE_PLAY, ILL, width), "problems"))))
                .extracting(MenuItem::getText)
                .containsExactly(
                        "11 checks violated",
                        "no controller",
                        "12 of 16 brokers down",
                        "1000 leaderless",
                        "1200 under-replicated");
    }

    @Test
    void noProblemInTheMenuHasAMnemonic() {
        MenuButton menu = Fx.on(() -> (MenuButton) node(bar(FREE_PLAY, ILL, 960), "problems"));

        assertThat(Fx.on(() -> Menus.itemsOf(menu)))
                .isNotEmpty()
                .noneMatch(MenuItem::isMnemonicParsing);
    }

    /// From a notebook's window on, and on a projector, whose bar is 982 pixels wide.
    @ParameterizedTest
    @ValueSource(doubles = {982, 1_280, 1_440})
    void aLessonsTitleIsWholeWhileABrokerIsDown(double width) {
        ClusterStatus trouble =
                headline(
                        trouble(""),
                        trouble("1 of 3 brokers down"),
                        trouble("2 under-replicated"),
                        trouble(""),
                        trouble(""));
        Fx.on(() -> {
            Bar bar = bar("What the high watermark waits for", trouble, width);
            Label breadcrumb = (Label) node(bar, "breadcrumb");
            assertThat(breadcrumb.getText()).endsWith("What the high watermark waits for");
            assertThat(breadcrumb.getWidth()).isGreaterThanOrEqualTo(breadcrumb.prefWidth(-1));
            return true;
        });
    }

    @Test
    void whatWasGivenUpComesBackWithTheRoom() {
        List<String> shown =
                Fx.on(() -> {
                    Bar bar = bar(FREE_PLAY, ILL, 500);
                    bar.tools().showScore(SCORE);
                    List<String> texts = new ArrayList<>();
                    for (double width : new double[] {500, 1_900, 500, 1_900}) {
                        resize(bar, width);
                        texts.add(visible(bar));
                    }
                    return texts;
                });
        assertThat(shown.get(1)).isEqualTo(shown.get(3)).contains("score");
        assertThat(shown.get(0))
                .isEqualTo(shown.get(2))
                .contains("problems")
                .doesNotContain("score");
    }

    @ParameterizedTest
    @CsvSource({"960", "880"})
    void worstProblemIsShownInTheNarrowestWindow(double width) {
        List<String> said =
                Fx.on(() -> {
                    Bar bar = bar(FREE_PLAY, ILL, width);
                    return List.of(((MenuButton) node(bar, "problems")).getText());
                });
        assertThat(said).containsExactly("11 violated, +4 problems");
    }

    /// The state of *Shop and kitchen* after a failover, in a narrow window.
    @Test
    void aShortProblemSaysWhatItCounts() {
        Snapshot afterFailover;
        try (Recording run =
                RecordingFile.open(Path.of("src/test/resources/released/de1588d1/run.vitrine"))) {
            afterFailover =
                    run.at(
                            run.at(run.size()).diagnostics().episodes().stream()
                                    .filter(each -> each.kind() == Episode.Kind.FAILOVER)
                                    .findFirst()
                                    .orElseThrow()
                                    .phases()
                                    .getLast()
                                    .last()
                                    .events());
        }
        String said =
                Fx.on(() -> {
                    Texts.use(LessonLibrary.shipped("de").phrases());
                    try {
                        Bar bar = bar(FREE_PLAY, ClusterStatus.of(afterFailover), 860);
                        bar.tools().showScore(SCORE);
                        return ((MenuButton) node(bar, "problems")).getText();
                    } finally {
                        Texts.use(Language.ENGLISH);
                    }
                });
        assertThat(said).isEqualTo("1 Broker aus, +1 Problem");
    }

    private static String visible(Bar bar) {
        StringBuilder ids = new StringBuilder();
        for (Node child : bar.row().getChildren()) {
            if (child.isVisible() && child.getId() != null) {
                ids.append(child.getId()).append(' ');
            }
        }
        return ids.toString();
    }

    private static Node node(Bar bar, String id) {
        return Objects.requireNonNull(bar.row().lookup("#" + id), id);
    }

    /// In both themes a menu is one plate, not a box for each of its lines.
    @ParameterizedTest
    @EnumSource(Theme.class)
    void theLinesOfAMenuStandOnItsOwnGround(Theme theme) {
        Fx.on(() -> {
            MenuButton menu = new MenuButton("More", null, new MenuItem("Open"));
            Scene scene = new Scene(new StackPane(menu));
            theme.applyTo(scene);
            scene.getStylesheets().add(PanelStyles.sheet());
            Stage stage = new Stage();
            stage.setScene(scene);
            stage.show();
            menu.show();
            Parent shown = menu.getItems().getFirst().getParentPopup().getScene().getRoot();
            shown.applyCss();
            Region line = (Region) Objects.requireNonNull(shown.lookup(".menu-item"));
            assertThat(line.getBackground().getFills())
                    .allSatisfy(fill -> assertThat(fill.getFill()).isEqualTo(Color.TRANSPARENT));
            stage.close();
            return true;
        });
    }
}
