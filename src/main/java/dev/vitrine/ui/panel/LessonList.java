package dev.vitrine.ui.panel;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Term;
import dev.vitrine.text.Language;
import dev.vitrine.ui.model.Catalogue;
import dev.vitrine.ui.model.Catalogue.Entry;
import dev.vitrine.ui.model.Catalogue.Part;
import dev.vitrine.ui.model.Catalogue.Progress;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.property.ObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The list of lessons, grouped by the parts of the course. One lesson is expanded and can be
/// started; at first that is the next one to do.
public final class LessonList extends VBox {
    private static final double ROW_GAP = 2;
    private static final List<String> LEVELS = List.of("first steps", "basics", "advanced");

    /// Actions for the user's own lesson files.
    public interface Files {
        void open();

        void copy(Path lesson);

        /// Creates a lesson that shows what a step can do.
        void create();
    }

    /// The glossary, which the search also finds.
    public interface Words {
        /// The terms that a person who types this looks for.
        List<Term> find(String typed);

        /// The term in the lessons' language.
        String name(Term term);

        /// Opens the glossary at a term.
        void show(Term term);

        /// Opens the glossary, or closes it.
        void toggle();
    }

    /// More terms are not listed.
    private static final int WORDS_MAX = 3;

    private final ObservableValue<@Nullable Catalogue> catalogue;
    private final ObjectProperty<@Nullable Path> chosen;
    private final BiConsumer<Path, Integer> start;
    private final Files files;
    private final Words words;
    private final TextField search = new TextField();
    private final VBox column = new VBox(ROW_GAP);
    private final ScrollPane scroll = new ScrollPane(column);

    /// The row of the expanded lesson.
    private @Nullable Region open;

    /// @param language in the lessons' language
    /// @param catalogue null while it is being read
    /// @param chosen the expanded lesson; null for the next one to do
    /// @param start plays a lesson from a chapter on
    public LessonList(
            ObservableValue<Language> language,
            ObservableValue<@Nullable Catalogue> catalogue,
            ObjectProperty<@Nullable Path> chosen,
            BiConsumer<Path, Integer> start,
            Files files,
            Words words) {
        this.catalogue = catalogue;
        this.chosen = chosen;
        this.start = start;
        this.files = files;
        this.words = words;
        setId("lessons");
        setSpacing(10);
        search.setId("lesson-search");
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.getStyleClass().add(PanelStyles.QUIET);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        HBox.setHgrow(search, Priority.ALWAYS);
        HBox head = new HBox(8);
        head.setAlignment(Pos.CENTER_LEFT);
        getChildren().setAll(head, scroll);
        language.subscribe(now -> {
            search.setPromptText(say("Search titles, tags"));
            search.setAccessibleText(say("Search titles, tags"));
            head.getChildren().setAll(search, more());
            fill();
        });
        search.textProperty().subscribe(text -> fill());
        catalogue.addListener((of, before, now) -> fill());
        chosen.addListener((of, before, now) -> fill());
        scroll.viewportBoundsProperty().addListener((of, before, now) -> reveal());
        column.heightProperty().addListener((of, before, now) -> reveal());
    }

    private MenuButton more() {
        MenuItem own = item("open-lesson", say("Open a lesson…"), files::open);
        MenuItem copy =
                item(
                        "copy-lesson",
                        say("Copy this lesson…"),
                        () -> {
                            Entry entry = expanded();
                            if (entry != null) {
                                files.copy(entry.file());
                            }
                        });
        MenuItem create = item("new-lesson", say("New lesson…"), files::create);
        MenuItem glossary = item("open-words", say("Words"), words::toggle);
        MenuButton more = new MenuButton(say("More"), null, glossary, own, copy, create);
        more.setId("more-lessons");
        more.setTooltip(new Tooltip(say("Your own lesson files")));
        more.setMinWidth(USE_PREF_SIZE);
        more.setOnShowing(event -> {
            Entry entry = expanded();
            copy.setDisable(entry == null || !entry.trouble().isEmpty());
        });
        return more;
    }

    private static MenuItem item(String id, String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setId(id);
        item.setOnAction(event -> action.run());
        return item;
    }

    private @Nullable Entry next() {
        Catalogue all = catalogue.getValue();
        return all == null ? null : all.next().orElse(null);
    }

    /// The expanded lesson.
    private @Nullable Entry expanded() {
        Catalogue all = catalogue.getValue();
        Path wanted = chosen.get();
        if (all == null || wanted == null) {
            return next();
        }
        return all.parts().stream()
                .flatMap(part -> part.lessons().stream())
                .filter(entry -> entry.file().equals(wanted))
                .findFirst()
                .orElseGet(this::next);
    }

    private void fill() {
        Catalogue all = catalogue.getValue();
        column.getChildren().clear();
        open = null;
        if (all == null) {
            return;
        }
        Catalogue found = all.matching(search.getText());
        Entry next = next();
        Entry expanded = expanded();
        List<Node> rows = new ArrayList<>(words());
        int number = 0;
        for (Part part : all.parts()) {
            boolean begins = true;
            for (Entry entry : part.lessons()) {
                number++;
                if (!contains(found, entry)) {
                    continue;
                }
                if (begins) {
                    rows.add(heading(part));
                    begins = false;
                }
                boolean isExpanded = expanded != null && entry.file().equals(expanded.file());
                boolean isNext = next != null && entry.file().equals(next.file());
                rows.add(row(number, entry, isNext, isExpanded));
            }
        }
        if (rows.isEmpty()) {
            rows.add(
                    PanelParts.text(
                            all.parts().isEmpty()
                                    ? say("There are no lessons in this installation.")
                                    : say("No lesson has this title or tag."),
                            Styles.MUTED));
        }
        column.getChildren().setAll(rows);
        reveal();
    }

    /// Links to the terms that the user looks for.
    private List<Node> words() {
        if (search.getText().isBlank()) {
            return List.of();
        }
        return words.find(search.getText()).stream()
                .limit(WORDS_MAX)
                .map(term -> {
                    Hyperlink link = new Hyperlink(say("What is “%s”?", words.name(term)));
                    link.setId("look-up-" + term.name());
                    link.setOnAction(event -> words.show(term));
                    return (Node) link;
                })
                .toList();
    }

    private static boolean contains(Catalogue some, Entry entry) {
        return some.parts().stream().anyMatch(part -> part.lessons().contains(entry));
    }

    private static Label heading(Part part) {
        Label heading = PanelParts.heading(part.title());
        heading.getStyleClass().add(PanelStyles.PART);
        if (!part.about().isEmpty()) {
            heading.setTooltip(new Tooltip(part.about()));
        }
        return heading;
    }

    private Region row(int number, Entry entry, boolean isNext, boolean isExpanded) {
        Progress progress = entry.progress();
        boolean isWrong = !entry.trouble().isEmpty();
        Label mark = new Label(isWrong ? "!" : Integer.toString(number));
        mark.getStyleClass().add(PanelStyles.STEP_MARK);
        Button title = PanelParts.row(mark, entry.title(), () -> chosen.set(entry.file()));
        title.setId("lesson-" + entry.id());
        title.setWrapText(true);
        HBox.setHgrow(title, Priority.ALWAYS);
        HBox line = new HBox(6, title);
        line.setAlignment(Pos.CENTER_LEFT);
        line.getStyleClass().add(PanelStyles.LESSON_LINE);
        line.setOnMouseClicked(event -> chosen.set(entry.file()));
        String state = say(isWrong ? "cannot be read" : "not started");
        if (progress.done()) {
            mark.setText("");
            mark.setGraphic(PanelIcon.TICK.node());
            line.getStyleClass().add(PanelStyles.STEP_DONE);
            state = say("done");
        } else if (progress.isUnderWay()) {
            state = say("chapter %d of %d", progress.chapter(), progress.chapters());
            line.getChildren().add(small(say("%d of %d", progress.chapter(), progress.chapters())));
        } else if (isNext) {
            line.getChildren().add(small(say("next")));
        }
        if (isNext) {
            line.getStyleClass().add(PanelStyles.STEP_NOW);
        }
        if (!entry.level().isEmpty()) {
            line.getChildren().add(level(entry));
        }
        title.setAccessibleText(entry.title() + ", " + levelOf(entry) + ", " + state);
        if (!isExpanded) {
            return line;
        }
        VBox box = new VBox(6, line, details(entry));
        box.getStyleClass().add(PanelStyles.LESSON_OPEN);
        open = box;
        return box;
    }

    private static Label small(String text) {
        Label label = new Label(text);
        label.getStyleClass().add(PanelStyles.LESSON_STATE);
        label.setMinWidth(USE_PREF_SIZE);
        return label;
    }

    /// Rising bars: one for first steps, three for advanced.
    private Node level(Entry entry) {
        HBox bars = new HBox(2);
        bars.setAlignment(Pos.BOTTOM_CENTER);
        bars.setMinWidth(USE_PREF_SIZE);
        bars.setMaxHeight(USE_PREF_SIZE);
        int reached = LEVELS.indexOf(entry.level());
        for (int i = 0; i < LEVELS.size(); i++) {
            Region bar = new Region();
            double height = 4 + 3 * i;
            bar.setMinSize(3, height);
            bar.setMaxSize(3, height);
            bar.getStyleClass()
                    .add(i <= reached ? PanelStyles.LEVEL_REACHED : PanelStyles.LEVEL_BEYOND);
            bars.getChildren().add(bar);
        }
        Tooltip.install(bars, new Tooltip(levelOf(entry)));
        return bars;
    }

    private String levelOf(Entry entry) {
        return switch (LEVELS.indexOf(entry.level())) {
            case 0 -> say("First steps");
            case 1 -> say("Basics");
            case 2 -> say("Advanced");
            default -> entry.level();
        };
    }

    private VBox details(Entry entry) {
        VBox details = new VBox(9);
        if (!entry.trouble().isEmpty()) {
            Label trouble = PanelParts.text(entry.trouble(), PanelStyles.REJECTION);
            trouble.setId("lesson-trouble");
            Button again = new Button(say("Read it again"));
            again.setId("start-" + entry.id());
            again.setOnAction(event -> start.accept(entry.file(), 1));
            details.getChildren().addAll(trouble, again);
            return details;
        }
        String level = levelOf(entry);
        String tags = String.join(", ", entry.tags());
        details.getChildren()
                .addAll(
                        PanelParts.text(entry.summary(), PanelStyles.DETAIL_NAME),
                        PanelParts.text(
                                Stream.of(level, minutes(entry), tags)
                                        .filter(each -> !each.isEmpty())
                                        .collect(Collectors.joining(" · ")),
                                Styles.MUTED));
        Button begin = new Button(say("Start the lesson"));
        begin.setId("start-" + entry.id());
        begin.setOnAction(event -> start.accept(entry.file(), 1));
        HBox buttons = new HBox(8);
        Progress progress = entry.progress();
        if (progress.isUnderWay() && progress.chapter() > 1) {
            Button resume = new Button(say("Go on"));
            resume.setTooltip(new Tooltip(say("Continue with chapter %d", progress.chapter())));
            resume.setId("resume-" + entry.id());
            resume.getStyleClass().add(Styles.PRIMARY);
            resume.setOnAction(event -> start.accept(entry.file(), progress.chapter()));
            begin.setText(say("Start again"));
            buttons.getChildren().add(resume);
        } else {
            begin.getStyleClass().add(Styles.PRIMARY);
        }
        buttons.getChildren().add(begin);
        details.getChildren().add(buttons);
        return details;
    }

    private String minutes(Entry entry) {
        return entry.minutes() == 0 ? "" : say("%d minutes", entry.minutes());
    }

    /// Scrolls to the expanded lesson.
    private void reveal() {
        Region row = open;
        if (row == null) {
            return;
        }
        column.applyCss();
        column.layout();
        PanelParts.reveal(scroll, column, row);
    }
}
