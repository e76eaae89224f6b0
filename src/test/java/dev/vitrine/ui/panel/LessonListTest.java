package dev.vitrine.ui.panel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Term;
import dev.vitrine.text.Language;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.model.Catalogue;
import dev.vitrine.ui.model.Catalogue.Entry;
import dev.vitrine.ui.model.Catalogue.Part;
import dev.vitrine.ui.model.Catalogue.Progress;
import dev.vitrine.ui.theme.Theme;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.text.Text;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The list says which lessons there are, how far one is, and which is next.
final class LessonListTest {
    private final List<String> asked = new ArrayList<>();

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

    static LessonList list(ObservableValue<@Nullable Catalogue> catalogue, List<String> asked) {
        ObjectProperty<@Nullable Path> chosen = new SimpleObjectProperty<>();
        return new LessonList(
                new SimpleObjectProperty<>(Language.ENGLISH),
                catalogue,
                chosen,
                (file, chapter) -> asked.add("start " + file + " " + chapter),
                new LessonList.Files() {
                    @Override
                    public void open() {
                        asked.add("open");
                    }

                    @Override
                    public void copy(Path lesson) {
                        asked.add("copy " + lesson);
                    }

                    @Override
                    public void create() {
                        asked.add("create");
                    }
                },
                new LessonList.Words() {
                    @Override
                    public List<Term> find(String typed) {
                        return typed.equals("lag") ? List.of(Term.LAG) : List.of();
                    }

                    @Override
                    public String name(Term term) {
                        return term.word();
                    }

                    @Override
                    public void show(Term term) {
                        asked.add("look up " + term);
                    }

                    @Override
                    public void toggle() {
                        asked.add("glossary");
                    }
                });
    }

    private LessonList list() {
        LessonList list = list(new SimpleObjectProperty<>(catalogue()), asked);
        Theme.DARK.applyTo(new Scene(list, 300, 600));
        return list;
    }

    private static Node node(LessonList list, String id) {
        list.applyCss();
        list.layout();
        return Objects.requireNonNull(list.lookup(id), id);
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
    void aLongTitleTakesTwoLinesRatherThanAnEllipsis() {
        String title = "What the high watermark waits for";
        Entry entry = entry("watermark", title, new Progress(0, 2, false));
        Catalogue one =
                new Catalogue(
                        List.of(
                                new Part(
                                        "Copies",
                                        "",
                                        List.of(
                                                catalogue().parts().getFirst().lessons().get(1),
                                                entry))));
        Fx.on(() -> {
            LessonList list = list(new SimpleObjectProperty<>(one), asked);
            Theme.DARK.applyTo(new Scene(list, 250, 600));
            assertThat(node(list, "#lesson-watermark").lookupAll(".text"))
                    .extracting(text -> ((Text) text).getText().replace("\n", ""))
                    .contains(title);
            return 0;
        });
    }

    @Test
    void theNextLessonIsOpenAndGoesOnWhereOneWas() {
        Fx.on(() -> {
            LessonList list = list();
            assertThat(list.lookup("#start-first")).isNull();
            ((Button) node(list, "#resume-kill")).fire();
            ((Button) node(list, "#start-kill")).fire();
            return 0;
        });
        assertThat(asked).containsExactly("start kill.json 2", "start kill.json 1");
    }

    @Test
    void aRowSaysItsStateInWordsAndOpensWhenItIsChosen() {
        Fx.on(() -> {
            LessonList list = list();
            assertThat(node(list, "#lesson-first").getAccessibleText()).endsWith("done");
            assertThat(node(list, "#lesson-kill").getAccessibleText()).endsWith("chapter 2 of 3");
            assertThat(node(list, "#lesson-join").getAccessibleText()).endsWith("not started");
            ((Button) node(list, "#lesson-join")).fire();
            ((Button) node(list, "#start-join")).fire();
            return 0;
        });
        assertThat(asked).containsExactly("start join.json 1");
    }

    @Test
    void searchForATermOffersItsEntryInTheGlossary() {
        Fx.on(() -> {
            LessonList list = list();
            ((TextField) node(list, "#lesson-search")).setText("lag");
            Hyperlink link = (Hyperlink) node(list, "#look-up-LAG");
            assertThat(link.getText()).isEqualTo("What is “lag”?");
            link.fire();
            assertThat(asked).containsExactly("look up LAG");
            return 0;
        });
    }

    @Test
    void titlesAndTagsAreSearched() {
        Fx.on(() -> {
            LessonList list = list();
            TextField search = (TextField) node(list, "#lesson-search");
            search.setText("ACK");
            assertThat(rows(list)).containsExactly("lesson-kill");
            search.setText("the rec");
            assertThat(rows(list)).containsExactly("lesson-first");
            search.setText("nothing of that");
            assertThat(rows(list)).isEmpty();
            assertThat(list.lookupAll(".label"))
                    .anyMatch(node ->
                            node instanceof Label label
                                    && label.getText().equals("No lesson has this title or tag."));
            return 0;
        });
    }

    private static List<String> rows(LessonList list) {
        list.applyCss();
        list.layout();
        return list.lookupAll(".v-lesson").stream().map(Node::getId).toList();
    }

    @Test
    void errorInAFileIsShownWithItsLine() {
        Catalogue broken =
                new Catalogue(
                        List.of(
                                new Part(
                                        "Your own",
                                        "",
                                        List.of(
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
                                                        "mine.json:4:7: there is no field"
                                                                + " \"stepps\"")))));
        Fx.on(() -> {
            LessonList list = list(new SimpleObjectProperty<>(broken), asked);
            Theme.DARK.applyTo(new Scene(list, 300, 600));
            ((Button) node(list, "#lesson-mine")).fire();
            assertThat(((Label) node(list, "#lesson-trouble")).getText())
                    .startsWith("mine.json:4:7");
            return 0;
        });
    }
}
