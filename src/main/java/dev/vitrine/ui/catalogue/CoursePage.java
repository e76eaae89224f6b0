package dev.vitrine.ui.catalogue;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.search.SearchIndex;
import dev.vitrine.paint.Theme;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.draw.Modifiers;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.LiveText;

import javafx.beans.property.ObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Shows the next lesson to do, and then all lessons as cards, grouped by the parts of the course.
/// An index stands at the left, and the footer describes the card that the user points at. Letters
/// go to the search field, which is in the window's toolbar.
///
/// The page has rows only while it is in a scene.
public final class CoursePage extends BorderPane {
    /// The smallest width of the page, without the glossary, that has room for the index.
    private static final double INDEX_FROM = 900;

    /// Set on the page from a key press until the next click. While it is set, the focus has a
    /// ring.
    private static final PseudoClass BY_KEYS = PseudoClass.getPseudoClass("by-keys");

    private final LessonModel model;
    private final ObservableValue<@Nullable Catalogue> catalogue;
    private final ObjectProperty<@Nullable Path> chosen;
    private final LessonAccess access;
    private final GlossaryPanel glossary;
    private final TextField search = new TextField();
    private final CardScroll scroll = new CardScroll();
    private final BorderPane middle = new BorderPane();
    private final LessonCards cards;
    private final NextLesson next;
    private final QuestionList questions;
    private final CardFocus focus;
    private final PartIndex index;
    private final CourseFooter footer;

    /// The course in the rows; null while it is being read, and outside a scene.
    private @Nullable Catalogue shown;

    /// Null until the texts of the lessons are read.
    private @Nullable SearchIndex<Path> searchIndex;

    /// @param catalogue null while it is being read
    /// @param chosen a lesson whose card should get the focus; the page then sets it to null
    /// @param glossary opens beside the cards
    /// @param handIn creates the form with which the student hands in the work
    /// @param covered wraps a node in a pane that shows the window's notifications
    public CoursePage(
            LessonModel model,
            ObservableValue<@Nullable Catalogue> catalogue,
            ObjectProperty<@Nullable Path> chosen,
            LessonAccess access,
            GlossaryPanel glossary,
            Supplier<Node> handIn,
            UnaryOperator<Node> covered) {
        this.model = model;
        this.catalogue = catalogue;
        this.chosen = chosen;
        this.access = access;
        this.glossary = glossary;
        cards = new LessonCards(access, this::onHover);
        next = new NextLesson(access.goOn());
        questions = new QuestionList(access.starter(), glossary::show);
        focus = new CardFocus(scroll, next, this::describeCurrent);
        index = new PartIndex(scroll::jumpTo, focus::focusFrom);
        footer = new CourseFooter(handIn, focus::restore);
        setId("course");
        getStylesheets()
                .add(
                        Objects.requireNonNull(CoursePage.class.getResource("course.css"))
                                .toExternalForm());
        // Tab follows the order of these calls.
        middle.setLeft(index);
        middle.setCenter(covered.apply(scroll));
        middle.setBottom(footer);
        middle.setMinSize(0, 0);
        setCenter(middle);
        setRight(glossary);
        setMinSize(0, 0);
        setUpSearch();
        connect();
    }

    private void setUpSearch() {
        search.setId("lesson-search");
        search.setMinWidth(90);
        search.setPrefWidth(260);
        LiveText.setPromptText(search, english("Search: lag, ISR, acks …"));
        LiveText.setAccessibleText(search, english("Search the lessons"));
        search.textProperty().subscribe((_, _) -> onSearch());
        search.setOnAction(_ -> focus.focusFirstCard());
        search.addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    pseudoClassStateChanged(BY_KEYS, true);
                    if (event.getCode() == KeyCode.DOWN) {
                        focus.focusFirstCard();
                        event.consume();
                    }
                });
    }

    private void connect() {
        catalogue.subscribe(this::fill);
        model.glossaryProperty().subscribe((_, _) -> onTerms());
        model.languageProperty()
                .subscribe((_, _) -> {
                    footer.closeForm();
                    cards.clear();
                    fill();
                });
        // JavaFX styles all nodes again when the page returns, so remove the cards before that.
        sceneProperty()
                .subscribe((_, scene) -> {
                    if (scene == null) {
                        fill();
                    }
                });
        glossary.openProperty()
                .subscribe((_, isOpen) -> {
                    if (!isOpen) {
                        focus.restore();
                    }
                });
        addEventFilter(KeyEvent.KEY_PRESSED, _ -> pseudoClassStateChanged(BY_KEYS, true));
        addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> pseudoClassStateChanged(BY_KEYS, false));
        scroll.addEventHandler(KeyEvent.KEY_TYPED, this::type);
        index.addEventHandler(KeyEvent.KEY_TYPED, this::type);
    }

    /// The controls for the window's toolbar.
    public List<Node> tools() {
        return List.of(search);
    }

    public void focusSearch() {
        search.requestFocus();
        search.selectAll();
    }

    /// Opens the form in the footer. Call it after [#enter], which closes the form.
    public void showHandIn() {
        footer.showForm();
    }

    /// @return whether the form was open
    public boolean closeHandIn() {
        return footer.closeForm();
    }

    public GlossaryPanel glossary() {
        return glossary;
    }

    /// @param factor window pixels per pixel of this page
    public void applyTheme(Theme now, double factor) {
        glossary.applyTheme(now, factor);
        cards.applyTheme(now, factor);
    }

    /// Resets the page after it was added to the scene. Each visit begins at the top, with the
    /// focus on the button of the next lesson.
    public void enter() {
        shown = null;
        footer.closeForm();
        questions.close();
        search.clear();
        focus.forget();
        scroll.setVvalue(0);
        if (scroll.getContent().getScene() == null) {
            // The rows are in the scene, and can take the focus, only when the skins exist.
            applyCss();
        }
        fill();
        if (shown == null) {
            search.requestFocus();
        }
    }

    private void fill() {
        Catalogue all = catalogue.getValue();
        if (all == null) {
            cards.clear();
        }
        if (all == null || getScene() == null) {
            shown = null;
            arrange();
            return;
        }
        boolean takesFocus =
                focus.isInRows() || (shown == null && !isSearching() && !footer.isFormOpen());
        Optional<Entry> wanted = Optional.ofNullable(chosen.get()).flatMap(all::entryOf);
        if (wanted.isPresent()) {
            chosen.set(null);
            search.clear();
        }
        shown = all;
        cards.update(all);
        next.show(all);
        footer.offerHandIn(access.isTeachersCourse().getAsBoolean());
        arrange();
        if (wanted.isPresent()) {
            focus.focus(wanted.get());
        } else if (takesFocus) {
            focus.focusCurrent();
        }
        access.index()
                .accept(read -> {
                    searchIndex = read;
                    if (isSearching()) {
                        arrangeAndKeepFocus();
                    }
                });
    }

    private boolean isSearching() {
        return !search.getText().isBlank();
    }

    private void onSearch() {
        focus.forget();
        arrange();
        scroll.setVvalue(0);
    }

    private void onTerms() {
        if (isSearching()) {
            arrangeAndKeepFocus();
        } else if (shown != null) {
            questions.show(shown, model.glossaryProperty().get(), "");
        }
    }

    private void arrangeAndKeepFocus() {
        boolean hadFocus = focus.isInRows();
        arrange();
        if (hadFocus) {
            focus.focusCurrent();
        }
    }

    /// Shows the whole course, or the terms, questions and lessons that the search finds.
    private void arrange() {
        CourseRows rows = new CourseRows(cards);
        Catalogue all = shown;
        if (all != null) {
            Glossary terms = model.glossaryProperty().get();
            String subject = terms.subjectOf(search.getText());
            questions.show(all, terms, subject);
            if (isSearching()) {
                rows.addAnswers(search.getText(), terms, glossary::show, questions);
                if (searchIndex != null) {
                    rows.addFound(
                            searchIndex.find(subject).stream()
                                    .flatMap(file -> all.entryOf(file).stream())
                                    .toList());
                }
            } else {
                rows.addCourse(all, next, questions, access::start);
            }
        }
        scroll.setRows(rows.nodes());
        index.show(rows.items());
        describeCurrent();
        requestLayout();
    }

    private void onHover(LessonCard card, boolean isOver) {
        if (isOver) {
            describe(card);
        } else if (scroll.has(card)) {
            describeCurrent();
        }
    }

    /// Describes the lesson whose card had the focus last, or else the best match of a search.
    private void describeCurrent() {
        List<Entry> lessons = scroll.lessons();
        Optional<Entry> current = focus.current();
        if (lessons.isEmpty()) {
            footer.showHint("");
        } else if (current.isPresent() || isSearching()) {
            describe(cards.of(current.orElse(lessons.getFirst())));
        } else {
            footer.showHint(say("Point at a lesson to read its summary."));
        }
    }

    private void describe(LessonCard card) {
        footer.describe(card, shown != null && shown.isFurtherReading(card.entry()));
    }

    private void type(KeyEvent event) {
        String typed = event.getCharacter();
        if (!typed.isEmpty()
                && Character.isLetterOrDigit(typed.charAt(0))
                && !Modifiers.isShortcut(event)) {
            search.requestFocus();
            search.appendText(typed);
            event.consume();
        }
    }

    /// Adds the cards in view in the same layout pass, so that no frame shows an empty row.
    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        PanelParts.show(index, middle.getWidth() >= INDEX_FROM && !index.getItems().isEmpty());
        middle.layout();
        if (scroll.update()) {
            index.follow(scroll::hasReached);
        }
    }
}
