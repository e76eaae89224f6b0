package dev.vitrine.ui.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.Course;
import dev.vitrine.lesson.file.CourseQuestion;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.lesson.search.SearchIndex;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.CardPicture;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.Catalogue.Part;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.PictureRecorder;
import dev.vitrine.ui.course.CardPictures;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.lesson.LessonStyles;
import dev.vitrine.ui.panel.PanelStyles;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.text.Text;
import javafx.stage.Stage;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The page says which lessons there are, how far the user is, and which is next.
final class CoursePageTest {
    private static final Path RUNS = Path.of("scenarios/pictures");

    private final List<String> asked = new ArrayList<>();
    private final List<String> read = new ArrayList<>();
    private final LessonModel model = new LessonModel();
    private final ObjectProperty<@Nullable Catalogue> all = new SimpleObjectProperty<>(catalogue());
    private final ObjectProperty<@Nullable Path> chosen = new SimpleObjectProperty<>();
    private boolean isTeachersCourse;

    private LessonAccess access() {
        return new LessonAccess(
                lesson -> asked.add("go on " + lesson),
                (lesson, chapter, step) ->
                        asked.add("start " + lesson + " at " + chapter + "." + step),
                lesson -> asked.add("copy " + lesson),
                _ -> false,
                _ -> {},
                () -> isTeachersCourse,
                then -> then.accept(searchIndex()),
                () ->
                        List.of(
                                new AnswerSheet.Entry("first", "1.1", "Who?", "Ann", true),
                                new AnswerSheet.Entry("first", "1.2", "Where?", "0", false),
                                new AnswerSheet.Entry("kill", "1.1", "Who?", "Ben", true)),
                CoursePageTest::hasPicture,
                (lesson, _, then) -> readPicture(lesson, then));
    }

    private SearchIndex<Path> searchIndex() {
        SearchIndex<Path> index = new SearchIndex<>();
        for (Entry each : all.get().entries()) {
            index.add(each.file(), each.title(), 2);
            each.tags().forEach(tag -> index.add(each.file(), tag, 1));
        }
        return index;
    }

    private static boolean hasPicture(Path lesson) {
        return !Catalogue.idOf(lesson).equals("join");
    }

    private void readPicture(Path lesson, Consumer<CardPicture> then) {
        read.add(Catalogue.idOf(lesson));
        if (hasPicture(lesson)) {
            Lesson first = LessonReader.read(Path.of("scenarios/first-record.json"));
            PictureRecorder.in(RUNS)
                    .read("log", stage -> then.accept(CardPictures.of(first, stage)));
        }
    }

    static Entry entry(String id, String title, Progress progress, String... tags) {
        return new Entry(
                Path.of(id + ".json"),
                title,
                "What happens in it.",
                "basics",
                4,
                List.of(tags),
                List.of(),
                List.of(),
                progress,
                "");
    }

    static Catalogue catalogue() {
        return new Catalogue(
                List.of(
                        new Part(
                                "First steps",
                                "",
                                List.of(
                                        entry(
                                                "first",
                                                "The first record",
                                                new Progress(2, 2, true)),
                                        entry(
                                                "kill",
                                                "Kill the leader",
                                                new Progress(2, 3, false),
                                                "acks"))),
                        new Part(
                                "Groups",
                                "",
                                List.of(
                                        entry(
                                                "join",
                                                "Who reads what",
                                                new Progress(0, 2, false),
                                                "group")))));
    }

    private static Catalogue of(List<Entry> lessons) {
        return new Catalogue(List.of(new Part("Your own", "", lessons)));
    }

    /// Ten parts with eight lessons each. The lesson `p2n5` is in the part `Part 2`.
    private static Catalogue tenParts() {
        return new Catalogue(IntStream.range(0, 10).mapToObj(CoursePageTest::part).toList());
    }

    private static Part part(int number) {
        return new Part(
                "Part " + number,
                "",
                IntStream.range(0, 8)
                        .mapToObj(i -> entry("p" + number + "n" + i, "A", Progress.NONE))
                        .toList());
    }

    /// Runs a test on a page that has room for two rows of four cards, and none for the index.
    private void onPage(Consumer<CoursePage> test) {
        onPage(880, 700, test);
    }

    private void onPage(int width, int height, Consumer<CoursePage> test) {
        Fx.on(() -> {
            GlossaryPanel glossary = new GlossaryPanel(model, all, (_, _) -> {}, _ -> {});
            CoursePage page =
                    new CoursePage(
                            model,
                            all,
                            chosen,
                            access(),
                            glossary,
                            () -> new Label("The form"),
                            node -> node);
            BorderPane root = new BorderPane(page);
            root.setTop(new HBox(page.tools().toArray(Node[]::new)));
            Scene scene = new Scene(root, width, height);
            Theme.DARK.applyTo(scene);
            scene.getStylesheets().addAll(PanelStyles.sheet(), LessonStyles.sheet());
            Stage stage = new Stage();
            stage.setScene(scene);
            stage.show();
            try {
                page.enter();
                settle(page);
                test.accept(page);
            } finally {
                stage.close();
            }
            return true;
        });
    }

    private static void settle(CoursePage page) {
        page.getScene().getRoot().applyCss();
        page.getScene().getRoot().layout();
    }

    private static Node node(CoursePage page, String id) {
        settle(page);
        return Objects.requireNonNull(page.getScene().lookup(id), id);
    }

    private static String text(CoursePage page, String id) {
        return ((Labeled) node(page, id)).getText();
    }

    /// Takes the page out of the scene, changes something, and shows the page again.
    private static void visitAgain(CoursePage page, Runnable meanwhile) {
        BorderPane root = (BorderPane) page.getParent();
        root.setCenter(null);
        meanwhile.run();
        root.setCenter(page);
        page.enter();
        settle(page);
    }

    private static List<String> cards(CoursePage page) {
        settle(page);
        return page.lookupAll(".v-card").stream().map(Node::getId).toList();
    }

    /// The texts as they are drawn, with an ellipsis if they do not fit.
    private static List<String> texts(CoursePage page, String id) {
        return node(page, id).getParent().lookupAll(".text").stream()
                .map(text -> ((Text) text).getText().replace("\n", ""))
                .toList();
    }

    /// @return the id of what has the focus afterwards
    private static String press(CoursePage page, KeyCode key) {
        page.getScene()
                .getFocusOwner()
                .fireEvent(
                        new KeyEvent(
                                KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false));
        settle(page);
        return page.getScene().getFocusOwner().getId();
    }

    @Test
    void afterALessonComesTheNextThatIsNotDoneOrElseTheFirst() {
        Catalogue all = catalogue();
        assertThat(all.after(Path.of("first.json"))).map(Entry::id).hasValue("kill");
        assertThat(all.after(Path.of("join.json"))).map(Entry::id).hasValue("kill");
        Catalogue almost =
                all.with(Path.of("kill.json"), new Progress(3, 3, true))
                        .with(Path.of("join.json"), new Progress(2, 2, true));
        assertThat(almost.after(Path.of("join.json"))).isEmpty();
    }

    @Test
    void cardStartsItsLessonOrGoesOnWhereTheUserWas() {
        onPage(page -> {
            for (String id : List.of("first", "kill", "join")) {
                ((Button) node(page, "#lesson-" + id)).fire();
            }
            Button more = (Button) node(page, "#more-kill");
            more.fire();
            more.getContextMenu().getItems().forEach(MenuItem::fire);
        });

        assertThat(asked)
                .containsExactly(
                        "go on first.json",
                        "go on kill.json",
                        "go on join.json",
                        "start kill.json at 1.1",
                        "copy kill.json");
    }

    @Test
    void cardSaysTheProgressAlsoToAScreenReader() {
        onPage(page -> {
            assertThat(((Label) node(page, "#course-progress")).getText()).isEqualTo("1 of 3 done");
            assertThat(texts(page, "#lesson-first"))
                    .contains("done")
                    .noneMatch(text -> text.contains("right"));
            assertThat(((LessonCard) node(page, "#lesson-first").getParent()).details())
                    .contains("1 of 2 right at the first try");
            assertThat(texts(page, "#lesson-kill")).contains("chapter 2 of 3");
            assertThat(texts(page, "#lesson-join")).contains("4 minutes");
            assertThat(node(page, "#lesson-first").getAccessibleText())
                    .isEqualTo("The first record, Basics, done");
            assertThat(node(page, "#lesson-kill").getAccessibleText()).endsWith("chapter 2 of 3");
            assertThat(node(page, "#lesson-join").getAccessibleText()).endsWith("not started");
        });
    }

    @Test
    void longTitleTakesMoreLinesRatherThanAnEllipsis() {
        String title = "What the high watermark waits for, and what the consumers see meanwhile";
        all.set(of(List.of(entry("long", title, Progress.NONE))));

        onPage(page -> assertThat(texts(page, "#lesson-long")).contains(title));
    }

    @Test
    void lessonWithoutAPictureShowsItsSummary() {
        onPage(page -> {
            assertThat(texts(page, "#lesson-join")).contains("What happens in it.");
            assertThat(page.lookup("#picture-join")).isNull();
            assertThat(page.lookup("#picture-kill")).isNotNull();
        });
    }

    @Test
    void pictureIsReadOnceWhenItsCardComesIntoView() {
        all.set(
                of(
                        IntStream.range(0, 40)
                                .mapToObj(i -> entry("n" + i, "A", Progress.NONE))
                                .toList()));

        onPage(page -> {
            assertThat(read).contains("n0", "n7").doesNotContain("n16", "n39");
            press(page, KeyCode.END);
            assertThat(read).contains("n39").doesNotContain("n20");
            press(page, KeyCode.HOME);
            assertThat(read).doesNotHaveDuplicates();
        });
    }

    @Test
    void focusBeginsAtTheNextLessonAndArrowKeysMoveIt() {
        onPage(page -> {
            assertThat(page.getScene().getFocusOwner().getId()).isEqualTo("course-go-on");
            assertThat(press(page, KeyCode.DOWN)).isEqualTo("lesson-first");
            assertThat(press(page, KeyCode.RIGHT)).isEqualTo("lesson-kill");
            assertThat(((Label) node(page, "#course-details")).getText())
                    .isEqualTo("Basics · 4 minutes · acks");
            assertThat(press(page, KeyCode.DOWN)).isEqualTo("lesson-join");
            assertThat(press(page, KeyCode.UP)).isEqualTo("lesson-first");
            assertThat(press(page, KeyCode.LEFT)).isEqualTo("lesson-first");
            assertThat(press(page, KeyCode.UP)).isEqualTo("course-go-on");
        });
    }

    @Test
    void fileThatTheUserOpensGetsTheFocusAlsoDuringASearch() {
        onPage(page -> {
            ((TextField) node(page, "#lesson-search")).setText("kill");
            chosen.set(Path.of("mine.json"));
            all.set(of(List.of(entry("a", "A", Progress.NONE), entry("mine", "B", Progress.NONE))));

            assertThat(page.getScene().getFocusOwner().getId()).isEqualTo("lesson-mine");
        });
    }

    @Test
    void searchForATermOffersItsEntryInTheGlossary() {
        model.glossaryProperty()
                .set(new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH).glossary());

        onPage(page -> {
            ((TextField) node(page, "#lesson-search")).setText("lag");
            Hyperlink link = (Hyperlink) node(page, "#look-up-LAG");
            assertThat(link.getText()).isEqualTo("What is “lag”?");
            link.fire();
            assertThat(node(page, "#entry").lookup("#word-LAG")).isNotNull();
        });
    }

    private void offerQuestions() {
        model.glossaryProperty()
                .set(new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH).glossary());
        all.set(
                new Catalogue(
                        "",
                        catalogue().parts(),
                        List.of(
                                new CourseQuestion(
                                        "What if a broker dies?", "kill", 2, 3, "leader"),
                                new CourseQuestion(
                                        "What is the controller's protocol?", "", 1, 1, "KRaft")),
                        List.of()));
    }

    @Test
    void questionsAreBehindOneLinkAndLeadToTheirStepOrEntry() {
        offerQuestions();
        onPage(page -> {
            assertThat(page.lookup("#question-1")).isNull();
            ((Hyperlink) node(page, "#all-questions")).fire();
            ((Hyperlink) node(page, "#question-1")).fire();
            ((Hyperlink) node(page, "#entry-of-1")).fire();
            assertThat(node(page, "#entry").lookup("#word-LEADER")).isNotNull();

            ((Hyperlink) node(page, "#question-2")).fire();
            assertThat(((Label) node(page, "#meaning")).getText()).startsWith("KRaft is");
            assertThat(node(page, "#entry").lookup("#picture")).isNull();
            assertThat(node(page, "#entry").lookupAll(".label"))
                    .map(each -> ((Label) each).getText())
                    .anyMatch(text -> text.contains("process.roles"));

            ((Hyperlink) node(page, "#all-questions")).fire();
            assertThat(page.lookup("#question-1")).isNull();
        });
        assertThat(asked).containsExactly("start kill.json at 2.3");
    }

    @Test
    void searchShowsOnlyTheQuestionsThatFitAndFindsATermByAnotherName() {
        offerQuestions();
        onPage(page -> {
            TextField search = (TextField) node(page, "#lesson-search");
            search.setText("kraft");
            assertThat(node(page, "#questions").lookupAll(".hyperlink"))
                    .extracting(Node::getId)
                    .containsExactlyInAnyOrder("question-2", "entry-of-2");

            search.setText("message");
            ((Hyperlink) node(page, "#look-up-RECORD")).fire();
            assertThat(((Label) node(page, "#other-names")).getText()).contains("message", "event");
        });
    }

    @Test
    void titlesAndTagsAreSearched() {
        onPage(page -> {
            TextField search = (TextField) node(page, "#lesson-search");
            search.setText("ACK");
            assertThat(cards(page)).containsExactly("lesson-kill");
            search.setText("the rec");
            assertThat(cards(page)).containsExactly("lesson-first");
            search.setText("nothing of that");
            assertThat(cards(page)).isEmpty();
            assertThat(texts(page, ".v-part-about"))
                    .contains("No lesson is about this. Try another word.");
        });
    }

    @Test
    void lineAtTheBottomDescribesOnlyALessonThatTheSearchFinds() {
        onPage(page -> {
            TextField search = (TextField) node(page, "#lesson-search");
            Label details = (Label) node(page, "#course-details");
            String before = details.getText();
            search.setText("nothing of that");
            assertThat(details.getText()).isEmpty();
            search.setText("the rec");
            LessonCard found = (LessonCard) node(page, "#lesson-first").getParent();
            assertThat(details.getText()).isEqualTo(found.details()).isNotEqualTo(before);
            search.clear();
            assertThat(details.getText()).isEqualTo(before);
        });
    }

    @Test
    void errorInAFileIsShownWithItsLine() {
        String error = "mine.json:4:7: there is no field \"stepps\"";
        Entry broken =
                new Entry(
                        Path.of("mine.json"),
                        "mine.json",
                        "",
                        "",
                        0,
                        List.of(),
                        List.of(),
                        List.of(),
                        Progress.NONE,
                        error);
        all.set(of(List.of(broken)));

        onPage(page -> {
            assertThat(texts(page, "#lesson-trouble")).containsExactly(error);
            ((Button) node(page, "#lesson-mine")).fire();
        });

        assertThat(asked).containsExactly("go on mine.json");
        assertThat(read).isEmpty();
    }

    @Test
    void bestMatchComesFirstAndEnterGivesItTheFocusWithARing() {
        all.set(
                of(
                        List.of(
                                entry("tag", "A", Progress.NONE, "leader"),
                                entry("title", "The leader", Progress.NONE))));
        onPage(page -> {
            page.focusSearch();
            ((TextField) page.getScene().getFocusOwner()).setText("leaders");
            assertThat(cards(page)).containsExactly("lesson-title", "lesson-tag");
            assertThat(press(page, KeyCode.ENTER)).isEqualTo("lesson-title");
            assertThat(page.lookup("#course:by-keys")).isSameAs(page);
            page.focusSearch();
            assertThat(press(page, KeyCode.DOWN)).isEqualTo("lesson-title");
        });
    }

    @Test
    void arrowKeysStayAmongTheCardsAndLeadBackFromHandIn() {
        isTeachersCourse = true;
        all.set(
                of(
                        IntStream.range(0, 5)
                                .mapToObj(i -> entry("n" + i, "A", Progress.NONE))
                                .toList()));
        onPage(page -> {
            node(page, "#lesson-n3").requestFocus();
            assertThat(press(page, KeyCode.DOWN)).isEqualTo("lesson-n4");
            assertThat(press(page, KeyCode.DOWN)).isEqualTo("lesson-n4");
            node(page, "#hand-in").requestFocus();
            assertThat(press(page, KeyCode.UP)).isEqualTo("lesson-n4");
        });
    }

    @Test
    void cardSaysTheStepAtWhichTheUserHasLeft() {
        all.set(of(List.of(entry("left", "A", new Progress(1, 1, false).at(4, 7)))));
        onPage(page -> assertThat(texts(page, "#lesson-left")).contains("step 4 of 7"));
    }

    @Test
    void pageBeginsWithTheLessonToGoOnWith() {
        onPage(page -> {
            assertThat(((CardScroll) node(page, "#course .scroll-pane")).rows().getFirst().getId())
                    .isEqualTo("course-next");
            assertThat(text(page, "#course-next-title")).isEqualTo("Kill the leader");
            assertThat(text(page, "#course-go-on")).isEqualTo("Continue the lesson");
            ((Button) node(page, "#course-go-on")).fire();

            all.set(all.get().with(Path.of("kill.json"), new Progress(3, 3, true)));
            assertThat(text(page, "#course-next-title")).isEqualTo("Who reads what");
            assertThat(text(page, "#course-go-on")).isEqualTo("Start the lesson");

            all.set(all.get().with(Path.of("join.json"), new Progress(2, 2, true)));
            assertThat(text(page, "#course-progress")).isEqualTo("3 of 3 done");
            assertThat(page.lookup("#course-go-on")).isNull();
        });
        assertThat(asked).containsExactly("go on kill.json");
    }

    @Test
    void cardIsCreatedWhenItComesIntoViewOrTabCanReachIt() {
        all.set(tenParts());
        onPage(page -> {
            assertThat(cards(page)).contains("lesson-p0n0").hasSizeLessThanOrEqualTo(12);
            assertThat(press(page, KeyCode.END)).isEqualTo("lesson-p9n7");
            assertThat(cards(page)).contains("lesson-p9n0").doesNotContain("lesson-p5n0");
            CourseCards.scrollTo(page.getScene(), "#lesson-p5n0");
            node(page, "#lesson-p5n0").requestFocus();
            assertThat(cards(page)).contains("lesson-p4n7", "lesson-p5n3");
        });
    }

    @Test
    void nextVisitBeginsAtTheTopAndKeepsTheCardsThatHaveNotChanged() {
        all.set(tenParts());
        onPage(page -> {
            Node changed = node(page, "#lesson-p0n0");
            Node same = node(page, "#lesson-p0n3");
            press(page, KeyCode.END);
            visitAgain(
                    page,
                    () -> all.set(all.get().with(Path.of("p0n0.json"), new Progress(1, 1, true))));

            assertThat(node(page, "#lesson-p0n3")).isSameAs(same);
            assertThat(node(page, "#lesson-p0n0")).isNotSameAs(changed);
            assertThat(cards(page)).doesNotContain("lesson-p9n7");
        });
    }

    @Test
    void indexScrollsToAPartAndFollowsTheScrolling() {
        all.set(tenParts().with(Path.of("p0n0.json"), new Progress(1, 1, true)));
        onPage(
                1_024,
                640,
                page -> {
                    PartIndex index = (PartIndex) node(page, "#course-index");
                    assertThat(index.isVisible()).isTrue();
                    assertThat(index.lookupAll(".list-cell"))
                            .extracting(Node::getAccessibleText)
                            .contains("Next lesson", "Part 0, 1 of 8 done");

                    index.requestFocus();
                    index.getSelectionModel().select(6);
                    assertThat(cards(page)).contains("lesson-p5n0").doesNotContain("lesson-p3n0");
                    assertThat(press(page, KeyCode.ENTER)).isEqualTo("lesson-p5n0");
                    assertThat(selected(index)).isEqualTo("Part 5");

                    press(page, KeyCode.END);
                    assertThat(selected(index)).isEqualTo("Part 9");
                    ((CardScroll) node(page, "#course .scroll-pane")).setVvalue(0);
                    settle(page);
                    assertThat(selected(index)).isEqualTo("Next lesson");
                });
    }

    private static String selected(PartIndex index) {
        return index.getSelectionModel().getSelectedItem().title();
    }

    @Test
    void narrowPageHasNoIndex() {
        onPage(page -> assertThat(node(page, "#course-index").isVisible()).isFalse());
    }

    @Test
    void onlyATeachersCourseHasTheButtonToHandInButTheFormOpensForEach() {
        onPage(page -> {
            assertThat(node(page, "#hand-in").isVisible()).isFalse();
            page.showHandIn();
            settle(page);
            assertThat(texts(page, "#close-hand-in")).contains("The form");
            ((Button) node(page, "#close-hand-in")).fire();
            assertThat(page.closeHandIn()).isFalse();

            visitAgain(page, () -> isTeachersCourse = true);
            assertThat(node(page, "#hand-in").isVisible()).isTrue();
            ((Button) node(page, "#hand-in")).fire();
            assertThat(page.closeHandIn()).isTrue();
        });
    }

    @Test
    void noGermanTextIsCutInTheSmallestWindow() {
        LessonLibrary german = new LessonLibrary(Path.of("scenarios"), "de");
        try {
            Texts.use(german.phrases());
            all.set(catalogueOf(german));
            onPage(
                    1_024,
                    640,
                    page -> {
                        ((Hyperlink) node(page, "#all-questions")).fire();
                        PartIndex index = (PartIndex) node(page, "#course-index");
                        for (int i = 0; i < index.getItems().size(); i++) {
                            index.scrollTo(i);
                            index.getSelectionModel().select(i);
                            settle(page);
                            assertThat(cutTexts(page)).isEmpty();
                        }
                    });
        } finally {
            Texts.use(Language.ENGLISH);
        }
    }

    private static Catalogue catalogueOf(LessonLibrary library) {
        List<Part> parts = new ArrayList<>();
        for (Course.Section section : library.course().sections()) {
            for (Course.Part part : section.parts()) {
                List<Entry> lessons = new ArrayList<>();
                for (String id : part.lessons()) {
                    Lesson lesson = library.read(library.folder().resolve(id + ".json"));
                    lessons.add(entry(id, lesson.title(), Progress.NONE));
                }
                parts.add(new Part(part.title(), part.about(), lessons, section));
            }
        }
        return new Catalogue("", parts, library.questions(), List.of());
    }

    private static List<String> cutTexts(CoursePage page) {
        return page.getCenter().lookupAll(".text").stream()
                .filter(each ->
                        each instanceof Text drawn
                                && drawn.getText().endsWith("…")
                                && drawn.getParent() instanceof Labeled owner
                                && owner.isVisible()
                                && owner.getWidth() > 0
                                && !drawn.getText().equals(owner.getText()))
                .map(each -> ((Text) each).getText())
                .toList();
    }
}
