package dev.vitrine.ui.catalogue;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.Course;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.search.SearchIndex;
import dev.vitrine.picture.CardPicture;
import dev.vitrine.ui.draw.Modifiers;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.model.Catalogue;
import dev.vitrine.ui.model.Catalogue.Entry;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;
import dev.vitrine.ui.theme.Theme;

import javafx.beans.property.ObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Shows all lessons as cards, grouped by the parts of the course. The footer describes the card
/// that the user points at. Arrow keys move between the cards, and letters go to the search field.
///
/// The page builds its cards only while it is in a scene, and reads a picture only when its card
/// comes into view.
public final class CoursePage extends BorderPane {
    /// The commands that the page can run, and the data that it queries.
    public interface Actions {
        /// Plays a lesson from its beginning.
        void start(Path lesson);

        /// Plays a lesson from a step of a chapter, both from 1.
        void startAt(Path lesson, int chapter, int step);

        /// Plays a lesson from where the user has left it.
        void goOn(Path lesson);

        /// @param then receives the index of the listed lessons, on the JavaFX thread
        void index(Consumer<SearchIndex<Path>> then);

        /// Asks for a lesson file of the user, and adds it to the course.
        void open();

        /// Lists a teacher's course that the user chooses.
        void openCourse();

        /// Lists one of the plans for teachers.
        void openPlan(LessonLibrary plan);

        boolean isOwnCourse();

        /// Lists Vitrine's course again.
        void closeCourse();

        void copy(Path lesson);

        /// Whether the file is the user's own.
        boolean canEdit(Path lesson);

        void edit(Path lesson);

        /// Creates a new lesson with sample steps.
        void create();

        /// Closes the page, and returns to the previous view.
        void close();

        /// Shows the running cluster with all panels.
        void explore();

        /// The user's first answer to each question.
        List<AnswerSheet.Entry> answers();

        /// Whether the lesson's picture is stored already. Otherwise it takes some seconds, or
        /// never arrives.
        boolean hasPicture(Path lesson);

        /// @param then receives the picture on the JavaFX thread
        void readPicture(Path lesson, BooleanSupplier isWanted, Consumer<CardPicture> then);
    }

    /// The maximum number of glossary terms in a search result.
    private static final int WORDS_MAX = 3;

    /// The space above a card that is scrolled into view, for the heading of its part.
    private static final double ABOVE_CARD = 64;

    private static final double BELOW_CARD = 16;

    /// Set on the page from a key press until the next click. While it is set, the focus has a
    /// ring.
    private static final PseudoClass BY_KEYS = PseudoClass.getPseudoClass("by-keys");

    private static final KeyCombination FIND =
            new KeyCodeCombination(KeyCode.F, KeyCombination.SHORTCUT_DOWN);

    private final LessonModel model;
    private final ObservableValue<@Nullable Catalogue> catalogue;
    private final ObjectProperty<@Nullable Path> chosen;
    private final GlossaryPanel glossary;
    private final Actions actions;
    private final CourseHeader header;
    private final QuestionList questions;
    private final VBox column = new VBox();
    private final ScrollPane scroll = new ScrollPane(column);
    private final Label about = new Label();
    private final Label details = new Label();
    private final BorderPane foot = new BorderPane(new VBox(1, about, details));
    private final ToggleButton handIn = new ToggleButton();
    private final Map<Path, LessonCard> cards = new LinkedHashMap<>();

    /// The grids of the cards that are shown, after filtering by the search.
    private final List<CardGrid> grids = new ArrayList<>();

    /// The lesson whose card had the focus last.
    private @Nullable Path current;

    /// A card to scroll to after the next layout.
    private @Nullable LessonCard toReveal;

    /// Null until the texts of the lessons are read.
    private @Nullable SearchIndex<Path> index;

    private Theme theme = Theme.DARK;
    private double resolution = 1;

    /// @param catalogue null while it is being read
    /// @param chosen a lesson whose card should get the focus; the page then sets it to null
    /// @param glossary opens beside the cards
    /// @param covered wraps a node in a pane that shows the window's notifications
    public CoursePage(
            LessonModel model,
            ObservableValue<@Nullable Catalogue> catalogue,
            ObjectProperty<@Nullable Path> chosen,
            GlossaryPanel glossary,
            Actions actions,
            UnaryOperator<Node> covered) {
        this.model = model;
        this.catalogue = catalogue;
        this.chosen = chosen;
        this.glossary = glossary;
        this.actions = actions;
        header = new CourseHeader(actions);
        questions = new QuestionList(actions, glossary::show);
        setId("course");
        getStylesheets()
                .add(
                        Objects.requireNonNull(CoursePage.class.getResource("course.css"))
                                .toExternalForm());
        column.getStyleClass().add("v-course-parts");
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.getStyleClass().add(PanelStyles.QUIET);
        about.setId("course-about");
        details.setId("course-details");
        foot.getStyleClass().add("v-course-foot");
        BorderPane middle = new BorderPane(covered.apply(scroll), null, null, foot, null);
        middle.setMinSize(0, 0);
        setTop(header);
        setCenter(middle);
        setRight(glossary);
        setMinSize(0, 0);

        header.words.selectedProperty().bindBidirectional(glossary.openProperty());
        glossary.openProperty()
                .subscribe((was, isOpen) -> {
                    if (!isOpen) {
                        focusCard();
                    }
                });
        header.search.textProperty().subscribe(this::search);
        header.search.setOnAction(event -> found().findFirst().ifPresent(LessonCard::focus));
        model.glossaryProperty().subscribe(this::arrange);
        model.languageProperty().subscribe(this::fill);
        catalogue.subscribe(this::fill);
        scroll.vvalueProperty().subscribe(this::loadPictures);
        // Use a filter, because a button would otherwise move the focus itself, to the nearest
        // control.
        column.addEventFilter(KeyEvent.KEY_PRESSED, this::move);
        addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        addEventFilter(MouseEvent.MOUSE_PRESSED, event -> pseudoClassStateChanged(BY_KEYS, false));
        column.addEventHandler(KeyEvent.KEY_TYPED, this::type);
    }

    /// Adds the button *Hand in*, which shows a form in the footer.
    ///
    /// @param form creates the form with which the student hands in the work
    public void offerHandIn(Supplier<Node> form) {
        Node lines = foot.getCenter();
        handIn.setId("hand-in");
        handIn.setMinWidth(USE_PREF_SIZE);
        LiveText.setText(handIn, english("Hand in…"));
        handIn.selectedProperty().subscribe(isOpen -> foot.setCenter(isOpen ? form.get() : lines));
        model.languageProperty().subscribe(() -> handIn.setSelected(false));
        foot.setRight(handIn);
    }

    /// The menu of the languages.
    public MenuButton language() {
        return header.language;
    }

    /// The menu for appearance and help.
    public MenuButton look() {
        return header.look;
    }

    public GlossaryPanel glossary() {
        return glossary;
    }

    /// @param factor window pixels per pixel of this page
    public void applyTheme(Theme now, double factor) {
        theme = now;
        resolution = factor;
        glossary.applyTheme(now, factor);
        cards.values().forEach(card -> card.applyTheme(now, factor));
    }

    /// Resets the page after it was added to the scene. Each visit shows all lessons, with the
    /// focus on the next lesson to do.
    public void enter() {
        current = null;
        handIn.setSelected(false);
        questions.close();
        cards.clear();
        grids.clear();
        column.getChildren().clear();
        header.search.clear();
        // The cards are in the scene only when the scroll pane has its skin.
        applyCss();
        fill();
        focusCard();
    }

    private void fill() {
        if (getScene() == null) {
            return;
        }
        header.back.setText("‹ " + say("Back"));
        Catalogue all = catalogue.getValue();
        if (all == null) {
            return;
        }
        boolean takesFocus = cards.isEmpty() || cards.values().stream().anyMatch(this::hasFocus);
        List<Entry> lessons =
                all.parts().stream().flatMap(part -> part.lessons().stream()).toList();
        long done =
                lessons.stream()
                        .filter(lesson -> !lesson.isExercise() && lesson.progress().done())
                        .count();
        header.progress.setText(say("%d of %d done", done, all.size()));
        header.offer(all.plans());
        Entry next = all.next().orElse(null);
        List<AnswerSheet.Entry> answers = actions.answers();
        cards.clear();
        for (Entry lesson : lessons) {
            cards.put(lesson.file(), card(lesson, lesson.equals(next), answers));
        }
        Path wanted = chosen.get();
        if (wanted != null && cards.containsKey(wanted)) {
            chosen.set(null);
            header.search.clear();
            current = wanted;
            takesFocus = true;
        } else if (!cards.containsKey(current)) {
            current = next == null ? null : next.file();
        }
        arrange();
        describe(currentOrFirstFound());
        if (takesFocus) {
            focusCard();
        }
        actions.index(read -> {
            index = read;
            if (isSearching()) {
                search();
            }
        });
    }

    private boolean isSearching() {
        return !header.search.getText().isBlank();
    }

    private LessonCard card(Entry lesson, boolean isNext, List<AnswerSheet.Entry> answers) {
        List<AnswerSheet.Entry> its =
                answers.stream()
                        .filter(answer -> answer.isJudged() && answer.lesson().equals(lesson.id()))
                        .toList();
        LessonCard card = new LessonCard(lesson, isNext, its, actions);
        card.applyTheme(theme, resolution);
        card.hoverProperty()
                .subscribe((was, isOver) -> describe(isOver ? card : currentOrFirstFound()));
        card.getChildren()
                .forEach(part ->
                        part.focusedProperty()
                                .subscribe((was, isFocused) -> {
                                    if (isFocused && !card.isHover()) {
                                        select(card);
                                    }
                                }));
        return card;
    }

    /// Whether the card has the scene's focus owner. Unlike [Node#isFocusWithin], this also holds
    /// while another window is active.
    private boolean hasFocus(LessonCard card) {
        return card.getChildren().contains(getScene().getFocusOwner());
    }

    private void select(LessonCard card) {
        current = card.entry().file();
        describe(card);
        toReveal = card;
        requestLayout();
    }

    /// The current card, or the first search result if the search hides it; null for none.
    private @Nullable LessonCard currentOrFirstFound() {
        LessonCard card = cards.get(current);
        return card == null || found().anyMatch(card::equals)
                ? card
                : found().findFirst().orElse(null);
    }

    private void describe(@Nullable LessonCard card) {
        about.setText(card == null ? "" : card.about());
        Catalogue all = catalogue.getValue();
        details.setText(
                card == null
                        ? ""
                        : (all != null && all.isFurtherReading(card.entry())
                                        ? say("further reading") + " · "
                                        : "")
                                + card.details());
    }

    private void focusCard() {
        LessonCard card = cards.get(current);
        if (card != null && found().anyMatch(card::equals)) {
            card.focus();
            select(card);
        } else {
            header.search.requestFocus();
        }
    }

    private void search() {
        arrange();
        describe(isSearching() ? found().findFirst().orElse(null) : currentOrFirstFound());
        scroll.setVvalue(0);
    }

    /// Shows the cards, the questions and the terms that the search finds.
    private void arrange() {
        Catalogue all = catalogue.getValue();
        if (all == null || getScene() == null) {
            return;
        }
        List<Node> rows = new ArrayList<>(termLinks());
        String subject = model.glossaryProperty().get().subjectOf(header.search.getText());
        questions.show(all, model.glossaryProperty().get(), subject);
        rows.add(questions);
        grids.clear();
        if (!isSearching()) {
            if (!all.title().isEmpty()) {
                rows.addFirst(PanelParts.text(all.title(), "v-course-title"));
            }
            if (!all.puzzles().isEmpty()) {
                rows.add(new PuzzleRow(all.puzzles(), actions::start));
            }
            Course.Section section = null;
            for (Catalogue.Part part : all.parts()) {
                if (part.section() != null
                        && !part.section().equals(section)
                        && !part.section().title().isEmpty()) {
                    Node heading = heading(part.section().title(), part.section().about());
                    heading.getStyleClass().add("v-section-heading");
                    rows.add(heading);
                }
                section = part.section();
                add(
                        rows,
                        part.title(),
                        part.about(),
                        part.lessons().stream().map(Entry::file).toList());
            }
        } else if (index != null) {
            add(rows, say("Lessons"), say("The best match comes first."), index.find(subject));
        }
        if (grids.isEmpty() && (index != null || !isSearching())) {
            String why =
                    all.parts().isEmpty()
                            ? say("There are no lessons in this installation.")
                            : say("No lesson is about this. Try another word.");
            rows.add(PanelParts.text(why, "v-part-about"));
        }
        column.getChildren().setAll(rows);
        requestLayout();
    }

    private void add(List<Node> rows, String title, String about, List<Path> lessons) {
        List<LessonCard> its = lessons.stream().map(cards::get).filter(Objects::nonNull).toList();
        if (!its.isEmpty()) {
            grids.add(new CardGrid(its));
            rows.addAll(List.of(heading(title, about), grids.getLast()));
        }
    }

    private static Node heading(String words, String about) {
        Label title = new Label(words);
        title.getStyleClass().add(Styles.TITLE);
        title.setMinWidth(USE_PREF_SIZE);
        HBox heading = new HBox(title, PanelParts.text(about, "v-part-about"));
        heading.getStyleClass().add("v-part-heading");
        return heading;
    }

    /// A row of links to the glossary terms that match the search; empty if none matches.
    private List<Node> termLinks() {
        String typed = header.search.getText();
        Glossary terms = model.glossaryProperty().get();
        FlowPane links = new FlowPane();
        links.getStyleClass().add("v-part-heading");
        for (GlossaryTerm term : typed.isBlank() ? List.<GlossaryTerm>of() : terms.find(typed)) {
            if (links.getChildren().size() < WORDS_MAX) {
                Hyperlink link = new Hyperlink(say("What is “%s”?", terms.name(term)));
                link.setId("look-up-" + term.name());
                link.setOnAction(event -> glossary.show(term));
                links.getChildren().add(link);
            }
        }
        return links.getChildren().isEmpty() ? List.of() : List.of(links);
    }

    private List<List<LessonCard>> rows() {
        return grids.stream().flatMap(grid -> grid.rows().stream()).toList();
    }

    private Stream<LessonCard> found() {
        return rows().stream().flatMap(List::stream);
    }

    /// Handles the keys that move the focus to the search, and from the search or *Hand in* to the
    /// cards.
    private void key(KeyEvent event) {
        pseudoClassStateChanged(BY_KEYS, true);
        KeyCode code = event.getCode();
        if (FIND.match(event)) {
            header.search.requestFocus();
            header.search.selectAll();
            event.consume();
        } else if (header.search.equals(event.getTarget()) && code == KeyCode.DOWN) {
            found().findFirst().ifPresent(LessonCard::focus);
            event.consume();
        } else if (handIn.equals(event.getTarget())
                && (code == KeyCode.UP || code == KeyCode.LEFT)) {
            focusCard();
            event.consume();
        }
    }

    private void move(KeyEvent event) {
        List<LessonCard> all = found().toList();
        LessonCard from = all.stream().filter(this::hasFocus).findFirst().orElse(null);
        if (from == null) {
            return;
        }
        LessonCard to =
                switch (event.getCode()) {
                    case LEFT -> nearest(all, all.indexOf(from) - 1);
                    case RIGHT -> nearest(all, all.indexOf(from) + 1);
                    case UP -> inRow(from, -1);
                    case DOWN -> inRow(from, 1);
                    case HOME -> all.getFirst();
                    case END -> all.getLast();
                    default -> null;
                };
        if (to != null) {
            to.focus();
            select(to);
            event.consume();
        }
    }

    /// The card below `from`, or with -1 above it.
    private LessonCard inRow(LessonCard from, int step) {
        List<List<LessonCard>> rows = rows();
        List<LessonCard> row =
                rows.stream().filter(each -> each.contains(from)).findFirst().orElseThrow();
        return nearest(nearest(rows, rows.indexOf(row) + step), row.indexOf(from));
    }

    private static <T> T nearest(List<T> list, int index) {
        return list.get(Math.clamp(index, 0, list.size() - 1));
    }

    private void type(KeyEvent event) {
        String typed = event.getCharacter();
        if (!typed.isEmpty()
                && Character.isLetterOrDigit(typed.charAt(0))
                && !Modifiers.isShortcut(event)) {
            header.search.requestFocus();
            header.search.appendText(typed);
            event.consume();
        }
    }

    /// Scrolls to the selected card and loads the visible pictures, as soon as the cards are laid
    /// out.
    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        if (getCenter() instanceof Parent middle) {
            middle.layout();
        }
        LessonCard card = toReveal;
        toReveal = null;
        if (card != null && found().anyMatch(card::equals)) {
            reveal(card);
        }
        loadPictures();
    }

    private void reveal(LessonCard card) {
        double room = scroll.getViewportBounds().getHeight();
        double beyond = column.getHeight() - room;
        if (beyond <= 0) {
            return;
        }
        Bounds at = inColumn(card);
        double top = scroll.getVvalue() * beyond;
        top = Math.min(Math.max(top, at.getMaxY() + BELOW_CARD - room), at.getMinY() - ABOVE_CARD);
        scroll.setVvalue(Math.clamp(top / beyond, 0, 1));
    }

    private Bounds inColumn(LessonCard card) {
        return card.getParent().localToParent(card.getBoundsInParent());
    }

    private void loadPictures() {
        double room = scroll.getViewportBounds().getHeight();
        double top = scroll.getVvalue() * Math.max(0, column.getHeight() - room);
        found().filter(card -> card.getHeight() > 0)
                .filter(card -> inColumn(card).getMaxY() > top)
                .filter(card -> inColumn(card).getMinY() < top + room)
                .forEach(LessonCard::loadPicture);
    }
}
