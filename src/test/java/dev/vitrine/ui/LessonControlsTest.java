package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.playback.Sentence;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.picture.words.ShownQuestion.Choice;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Ending;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.lesson.LessonView;

import javafx.scene.control.Labeled;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/// The controls of the lesson view, without a cluster.
@Tag("slow")
final class LessonControlsTest {
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final ShownQuestion NUMBER = ShownQuestion.of("How many?", List.of());
    private static final ShownQuestion CHOICE =
            ShownQuestion.of(
                    "Which one?",
                    List.of(
                            new Choice("read_committed", 0, null),
                            new Choice("__consumer_offsets", 1, null)));

    private static void inWindow(Consumer<WindowParts> test) {
        Fx.on(() -> {
            try (WindowParts window = new LessonScreen(1_440, 900).window()) {
                test.accept(window);
            }
            return true;
        });
    }

    private static Lesson lesson(String id) {
        return LESSONS.read(LESSONS.find(id).orElseThrow());
    }

    private static void ask(LessonModel model, int step, ShownQuestion question) {
        model.enterChapter(0);
        model.enterStep("", List.of());
        model.stepProperty().set(step);
        model.ask(question);
    }

    private static List<Long> votes(LessonModel model) {
        ShownQuestion asked = Objects.requireNonNull(model.questionProperty().get());
        return Objects.requireNonNull(asked.votes()).cast();
    }

    @Test
    void backspaceTakesAVoteBackAfterANumberWasTyped() {
        inWindow(window -> {
            LessonModel model = window.lesson();
            LessonView view = window.layout().view();
            model.setLecture(true);
            ask(model, 1, NUMBER);
            view.vote(1);
            view.vote(2);
            ask(model, 2, CHOICE);
            view.vote(1);
            view.vote(2);

            view.takeBackVote();

            assertThat(model.selectedProperty().get()).isNull();
            assertThat(votes(model)).containsExactly(0L);
        });
    }

    @Test
    void typedNumberStaysTheAnswerWhenALectureBegins() {
        inWindow(window -> {
            ask(window.lesson(), 1, NUMBER);
            window.layout().view().vote(7);

            window.lesson().setLecture(true);

            assertThat(window.lesson().selectedProperty().get()).isEqualTo(7);
        });
    }

    @Test
    void votesStayWhenTheSpeakerGoesBackOrLeavesTheFullScreen() {
        LessonModel model = new LessonModel();
        model.setLecture(true);
        model.begin(lesson("first-record"));
        ask(model, 1, CHOICE);
        model.choose(1);
        model.choose(0);
        ask(model, 2, CHOICE);
        assertThat(votes(model)).isEmpty();

        model.begin(lesson("first-record"));
        ask(model, 1, CHOICE);
        assertThat(votes(model)).containsExactly(1L, 0L);

        model.setLecture(false);
        model.setLecture(true);
        assertThat(votes(model)).containsExactly(1L, 0L);

        model.begin(lesson("same-key"));
        ask(model, 1, CHOICE);
        assertThat(votes(model)).isEmpty();
    }

    @Test
    void noControlTakesAnUnderscoreOfALessonForAMnemonic() {
        inWindow(window -> {
            LessonModel model = window.lesson();
            Catalogue.Entry own =
                    new Catalogue.Entry(
                            Path.of("own.json"),
                            "my_title",
                            "",
                            "",
                            0,
                            List.of(),
                            List.of(),
                            List.of(),
                            Catalogue.Progress.NONE,
                            "");
            model.leave();
            window.lessonList()
                    .show(new Catalogue(List.of(new Catalogue.Part("", "", List.of(own)))));
            window.course().show();
            CannedWindow.settle(window);
            assertThat(ScreenTexts.visible(window.course().page())).contains("my_title");
            window.course().hide();
            model.welcomeProperty().set(new LessonModel.Welcome(true, "my_title", 4));
            assertUnderscoresAreShown(window);

            model.welcomeProperty().set(null);
            model.begin("my_title", List.of("my_chapter"));
            ask(model, 1, CHOICE);
            window.lesson()
                    .spokenProperty()
                    .set(new Sentence(Sentence.Kind.PHASE, "my_topic-0 has no leader.", ""));
            assertUnderscoresAreShown(window);

            model.finish();
            model.endingProperty().set(new Ending(0, 0, List.of(), List.of(), List.of()));
            model.nextProperty().set("my_next");
            assertUnderscoresAreShown(window);
        });
    }

    private static void assertUnderscoresAreShown(WindowParts window) {
        CannedWindow.settle(window);
        List<Labeled> controls =
                window.scene().getRoot().lookupAll("*").stream()
                        .filter(Labeled.class::isInstance)
                        .map(Labeled.class::cast)
                        .filter(each -> String.valueOf(each.getText()).contains("_"))
                        // The menu bar has mnemonics on purpose.
                        .filter(each -> !each.getText().startsWith("_"))
                        .toList();
        assertThat(controls).isNotEmpty().filteredOn(Labeled::isMnemonicParsing).isEmpty();
    }

    @Test
    void sidePanelShowsWhatTheStepSelects() {
        inWindow(window -> {
            Subject second = new Subject.OfPartition("orders", 2);
            window.follow(new ViewDirective.Resolved(second, List.of(), "", "microscope"));
            CannedWindow.show(window);

            DrawingView logs = (DrawingView) window.scene().lookup("#details-replicas");
            assertThat(logs.selectionProperty().get()).isEqualTo(second);
        });
    }

    @Test
    void lastPageTakesTheFocusSoThatSpacePressesNoOtherButton() {
        inWindow(window -> {
            window.layout().view().focusText();

            window.lesson().finish();

            assertThat(window.scene().getFocusOwner()).isSameAs(window.scene().lookup("#ending"));
        });
    }
}
