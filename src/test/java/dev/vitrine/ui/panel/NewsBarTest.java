package dev.vitrine.ui.panel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.Theme;
import dev.vitrine.presenter.ReferenceModel;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.glossary.LinkedText;
import dev.vitrine.ui.lesson.LessonStyles;

import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import javafx.scene.shape.Path;
import javafx.scene.text.Text;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

final class NewsBarTest {
    private static final double WINDOW_HEIGHT = 768;
    private static final double PIXELS = 1.5;
    private static final String PHRASE = "orders-0";
    private static final String ENGLISH =
            "Because broker 1 is down, the group monday gets no records from orders-0, and its lag"
                    + " grows with each record.";
    private static final String ENGLISH_MORE =
            "As a result, the coordinator of group monday cannot store commits or accept members.";
    private static final String GERMAN =
            "Weil Broker 1 ausgefallen ist, bekommt die Gruppe monday keine Records aus orders-0,"
                    + " und ihr Rückstand wächst mit jedem Record.";
    private static final String GERMAN_MORE =
            "Deshalb kann der Koordinator der Gruppe monday weder Commits speichern noch neue"
                    + " Mitglieder aufnehmen.";
    private static final NewsBar.State SHORT =
            new NewsBar.State("", "All is well.", "", false, false, false, "", "");

    private final List<String> commands = new ArrayList<>();
    private PhaseRow phases;
    private NewsBar bar;
    private BorderPane frame;

    private final class RecordedActions implements NewsBar.Actions {
        @Override
        public void showAgain() {
            commands.add("again");
        }

        @Override
        public void why() {
            commands.add("why");
        }

        @Override
        public void showFindings() {
            commands.add("findings");
        }

        @Override
        public void startLesson() {
            commands.add("lesson");
        }

        @Override
        public void act(Node button) {
            commands.add("remedy");
        }

        @Override
        public Region sentence(String text, String style, String id) {
            return marked(text, style, id);
        }
    }

    private static LinkedText marked(String text, String style, String id) {
        List<Reference> references = new ArrayList<>();
        int from = text.indexOf(PHRASE);
        if (from >= 0) {
            String before = text.substring(0, from);
            String after = text.substring(from + PHRASE.length());
            references.add(new Reference(before, PHRASE, after, true, "", null, List.of(), null));
        }
        return LinkedText.marked(text, style, id, references, new ReferenceModel());
    }

    private static NewsBar.State trouble(String time, String text, String more, String remedy) {
        return new NewsBar.State(time, text, more, true, true, true, "Kill the leader", remedy);
    }

    private void open() {
        // No test presses a button of the row, so it needs no playback.
        phases = new PhaseRow("phases", null, () -> {}, () -> {});
        bar = new NewsBar(new RecordedActions(), phases);
        frame = new BorderPane();
        frame.setBottom(new VBox(bar));
        frame.setManaged(false);
        Scene scene = new Scene(new Pane(frame), 2_560, WINDOW_HEIGHT);
        Theme.LIGHT.applyTo(scene);
        scene.getStylesheets().addAll(PanelStyles.sheet(), LessonStyles.sheet());
    }

    private void layOut(double width) {
        frame.resize(width, WINDOW_HEIGHT);
        frame.applyCss();
        frame.layout();
        // The bar asks for this second pass after a resize.
        bar.requestLayout();
        frame.layout();
    }

    private static Bounds inScene(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }

    private static Text drawn(Node parent, String id) {
        return (Text) parent.lookup(id).lookup(".text");
    }

    private static void assertPhraseIsOnItsWords(Node parent, String text, String where) {
        Text drawn = drawn(parent, "#news-text");
        assertThat(drawn.getText()).as(where).isEqualTo(text);
        int from = text.indexOf(PHRASE);
        Path range = new Path(drawn.getRangeShape(from, from + PHRASE.length(), false));
        range.setStroke(null);
        range.setFill(Color.BLACK);
        Bounds words = drawn.localToScene(range.getLayoutBounds());
        Bounds phrase = inScene(parent.lookup(".v-phrase-ground"));
        assertThat(phrase.getCenterX()).as(where).isCloseTo(words.getCenterX(), within(PIXELS));
        assertThat(phrase.getCenterY()).as(where).isCloseTo(words.getCenterY(), within(PIXELS));
    }

    private void assertIsReadable(NewsBar.State state, int width) {
        String where = state + " at " + width;
        assertPhraseIsOnItsWords(bar, state.text(), where);
        assertThat(drawn(bar, "#news-more").getText()).as(where).isEqualTo(state.more());
        Bounds whole = inScene(bar);
        Bounds first = inScene(bar.lookup("#news-text"));
        Bounds second = inScene(bar.lookup("#news-more"));
        Bounds buttons = inScene(bar.lookup("#news-buttons"));
        assertThat(first.getMaxY()).as(where).isLessThanOrEqualTo(second.getMinY() + PIXELS);
        assertThat(whole.contains(first) && whole.contains(second)).as(where).isTrue();
        boolean areBeside = buttons.getMinX() >= first.getMaxX();
        boolean areBelow = buttons.getCenterY() > second.getMaxY();
        assertThat(areBeside || areBelow).as(where).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sentenceWrapsAtEachWidth(boolean isGerman) {
        String text = isGerman ? GERMAN : ENGLISH;
        String more = isGerman ? GERMAN_MORE : ENGLISH_MORE;
        List<NewsBar.State> states =
                List.of(
                        trouble("", text, more, isGerman ? "Broker 1 neu starten" : "Restart it"),
                        trouble(isGerman ? "Vergangenheit" : "The past", text, more, ""));
        Fx.on(() -> {
            Texts.use(isGerman ? LessonLibrary.shipped("de").phrases() : Language.ENGLISH);
            try {
                open();
                for (boolean hasPhases : List.of(false, true)) {
                    PanelParts.show(phases, hasPhases);
                    for (NewsBar.State state : states) {
                        bar.show(state);
                        for (int width = 480; width <= 2_560; width += 20) {
                            layOut(width);
                            assertIsReadable(state, width);
                        }
                    }
                }
            } finally {
                Texts.use(Language.ENGLISH);
            }
            return true;
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 300})
    void phraseStaysOnItsWordsInAnyHeight(int height) {
        Fx.on(() -> {
            open();
            LinkedText text = marked(ENGLISH, "v-news-text", "news-text");
            text.setManaged(false);
            frame.getChildren().add(text);
            text.applyCss();
            text.resize(300, height);
            text.layout();
            assertPhraseIsOnItsWords(text, ENGLISH, "in the height " + height);
            return true;
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1_280, 1_366, 1_920, 2_560})
    void heightStaysAtUsualWidths(int width) {
        Fx.on(() -> {
            open();
            bar.show(SHORT);
            layOut(width);
            double height = bar.getHeight();

            PanelParts.show(phases, true);
            bar.show(trouble("", GERMAN, GERMAN_MORE, "Broker 1 neu starten"));
            layOut(width);

            assertThat(bar.getHeight()).isEqualTo(height);
            return true;
        });
    }

    @Test
    void grownBarKeepsItsHeightUntilAResize() {
        Fx.on(() -> {
            open();
            bar.show(SHORT);
            layOut(480);
            double reserved = bar.getHeight();
            PanelParts.show(phases, true);
            bar.show(trouble("", GERMAN, GERMAN_MORE, ""));
            layOut(480);
            double grown = bar.getHeight();

            bar.show(SHORT);
            layOut(480);
            assertThat(bar.getHeight()).isEqualTo(grown).isGreaterThan(reserved);
            layOut(500);
            assertThat(bar.getHeight()).isEqualTo(reserved);
            return true;
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {480, 1_366})
    void twoButtonsReachAllCommands(int width) {
        Fx.on(() -> {
            open();
            layOut(width);
            bar.show(trouble("", ENGLISH, "", "Restart broker 1"));
            assertThat(runAllCommands())
                    .containsExactly("remedy", "why", "again", "findings", "lesson");
            bar.show(trouble("", ENGLISH, "", ""));
            assertThat(runAllCommands()).containsExactly("why", "again", "findings", "lesson");
            bar.show(SHORT);
            assertThat(buttons()).isEmpty();
            return true;
        });
    }

    private List<Node> buttons() {
        return ((Pane) bar.lookup("#news-buttons")).getChildren();
    }

    private List<String> runAllCommands() {
        commands.clear();
        assertThat(buttons()).hasSize(2);
        ((Button) buttons().getFirst()).fire();
        ((MenuButton) buttons().getLast()).getItems().forEach(MenuItem::fire);
        return commands;
    }

    @Test
    void plainSentenceHasBothLines() {
        Fx.on(() -> {
            open();
            assertThat(bar.sentence()).isEmpty();
            bar.show(trouble("", ENGLISH, ENGLISH_MORE, ""));
            assertThat(bar.sentence()).isEqualTo(ENGLISH + "\n" + ENGLISH_MORE);
            bar.show(SHORT);
            assertThat(bar.sentence()).isEqualTo("All is well.");
            return true;
        });
    }
}
