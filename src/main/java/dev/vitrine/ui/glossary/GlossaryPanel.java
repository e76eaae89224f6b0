package dev.vitrine.ui.glossary;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.file.Glossary.Mention;
import dev.vitrine.lesson.file.GlossaryEntry;
import dev.vitrine.paint.Theme;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.EntryText;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.Marks;
import dev.vitrine.presenter.ReferenceModel;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.fxml.FXML;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.text.Collator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// The glossary. One term is expanded: it shows its entry, the lessons with it, and a picture if
/// the stage knows the term. The terms are sorted by the alphabet of the user's language.
@SuppressWarnings("NullAway.Init")
public final class GlossaryPanel extends VBox {
    private static final double GAP = 10;

    @FXML private TextField search;
    @FXML private ScrollPane scroll;
    @FXML private VBox column;
    @FXML private Button close;
    private final LessonModel model;
    private final ObservableValue<@Nullable Catalogue> catalogue;
    private final RecordedStages stages;
    private final Consumer<Path> start;
    private final BooleanProperty open = new SimpleBooleanProperty(this, "open");

    /// The expanded term; null for the likeliest one.
    private @Nullable GlossaryTerm chosen;

    /// Whether the user has collapsed the expanded term.
    private boolean isCollapsed;

    private Theme theme = Theme.DARK;
    private double resolution = 1;

    /// @param stages reads the recorded clusters of the pictures
    /// @param start starts a lesson
    public GlossaryPanel(
            LessonModel model,
            ObservableValue<@Nullable Catalogue> catalogue,
            RecordedStages stages,
            Consumer<Path> start) {
        this.model = model;
        this.catalogue = catalogue;
        this.stages = stages;
        this.start = start;
        Fxml.load("glossary.fxml", this);
        close.setOnAction(event -> hide());
        // Scroll again when the height changes, because the picture loads later than the text.
        column.heightProperty().addListener((of, before, now) -> reveal());
        scroll.viewportBoundsProperty()
                .map(Bounds::getHeight)
                .addListener((of, before, now) -> reveal());
        visibleProperty().bind(open);
        managedProperty().bind(open);
        search.textProperty()
                .subscribe(text -> {
                    chosen = null;
                    isCollapsed = false;
                });
        for (Observable each :
                List.of(
                        open,
                        search.textProperty(),
                        catalogue,
                        model.glossaryProperty(),
                        model.termsProperty(),
                        model.languageProperty())) {
            each.addListener(changed -> fill());
        }
    }

    /// Whether the glossary is shown.
    public BooleanProperty openProperty() {
        return open;
    }

    /// Shows the glossary at a term.
    public void show(GlossaryTerm term) {
        search.clear();
        expand(term);
        open.set(true);
        reveal();
    }

    /// Scrolls to the expanded term.
    private void reveal() {
        Node entry = column.lookup("#entry");
        if (entry != null) {
            column.applyCss();
            column.layout();
            PanelParts.reveal(scroll, column, entry);
        }
    }

    /// Shows the glossary at a term and moves the focus there, so that screen readers read it.
    private void enter(GlossaryTerm term) {
        show(term);
        focus(term);
    }

    private void focus(GlossaryTerm term) {
        Node name = column.lookup("#word-" + term.name());
        if (name != null) {
            name.requestFocus();
        }
    }

    /// Shows or hides the glossary.
    public void toggle() {
        open.set(!open.get());
    }

    /// @return whether it was shown
    public boolean hide() {
        boolean wasOpen = open.get();
        open.set(false);
        return wasOpen;
    }

    /// Creates a text in which the terms are links to this glossary.
    ///
    /// @param id of the label with the text
    /// @param linked the terms that a neighbouring text already links; they stay plain here. This
    ///   method adds the terms that it links
    public LinkedText text(String words, String style, String id, Set<GlossaryTerm> linked) {
        Lesson lesson = model.lessonProperty().get();
        Marks marks =
                Marks.choose(
                        words,
                        model.references().in(words),
                        unlinked(words, linked),
                        lesson == null ? List.of() : lesson.explains());
        marks.terms().forEach(mention -> linked.add(mention.term()));
        return text(words, style, id, marks, model.references());
    }

    /// Creates a sentence of free play. Its terms are links, and its phrases take their colours
    /// from `colours`.
    public LinkedText sentence(
            String words,
            String style,
            String id,
            List<Reference> phrases,
            ReferenceModel colours) {
        return text(words, style, id, new Marks(phrases, glossary().mentions(words)), colours);
    }

    /// A list of terms, in which each is a link to this glossary.
    public LinkedText list(String words, String style, String id) {
        return text(
                words,
                style,
                id,
                new Marks(List.of(), glossary().mentions(words)),
                model.references());
    }

    private List<Mention> unlinked(String words, Set<GlossaryTerm> linked) {
        return glossary().mentions(words).stream()
                .filter(mention -> !linked.contains(mention.term()))
                .toList();
    }

    private LinkedText text(
            String words, String style, String id, Marks marks, ReferenceModel references) {
        LinkedText text = new LinkedText(words, style, id, marks.terms(), this::show, this::enter);
        text.mark(marks.references(), references);
        return text;
    }

    /// All terms that a text can link.
    public Set<GlossaryTerm> allTerms() {
        return new HashSet<>(glossary().terms());
    }

    /// @param factor window pixels per pixel of this panel
    public void applyTheme(Theme theme, double factor) {
        this.theme = theme;
        this.resolution = factor;
        fill();
    }

    private Glossary glossary() {
        return model.glossaryProperty().get();
    }

    private void expand(@Nullable GlossaryTerm term) {
        chosen = term;
        isCollapsed = term == null;
        fill();
    }

    private void fill() {
        if (!open.get()) {
            return;
        }
        List<GlossaryTerm> terms = terms();
        GlossaryTerm expanded =
                chosen != null ? chosen : terms.isEmpty() || isCollapsed ? null : likeliest(terms);
        List<Node> rows = new ArrayList<>();
        for (GlossaryTerm term : terms) {
            rows.add(term.equals(expanded) ? entry(term) : row(term, term));
        }
        if (rows.isEmpty()) {
            rows.add(PanelParts.text(say("The glossary does not have this word."), Styles.MUTED));
        }
        KeptFocus.onAny(column, rows);
    }

    /// @param next the term that is expanded when the row is pressed; null for none
    private Button row(GlossaryTerm term, @Nullable GlossaryTerm next) {
        Button row = PanelParts.button(glossary().name(term));
        row.setId("word-" + term.name());
        row.getStyleClass().add("v-word");
        row.setMaxWidth(Double.MAX_VALUE);
        row.setOnAction(event -> {
            expand(next);
            // Expanding has replaced the row, so focus the new one.
            focus(term);
        });
        return row;
    }

    private VBox entry(GlossaryTerm term) {
        String meaning = glossary().meaning(term);
        Button name = row(term, null);
        name.getStyleClass().add(Styles.STRONG);
        name.setAccessibleText(name.getText() + ": " + meaning);
        ReferenceModel references = new ReferenceModel();
        List<Reference> phrases = phrases(term, meaning);
        references.allProperty().set(phrases);
        VBox entry = new VBox(GAP, name);
        if (term instanceof Term shown) {
            entry.getChildren()
                    .add(
                            new PictureView(
                                    TermPicture.of(shown),
                                    stages,
                                    theme,
                                    resolution,
                                    colour ->
                                            phrases.forEach(each ->
                                                    references
                                                            .coloursProperty()
                                                            .set(Map.of(each, colour)))));
        }
        LinkedText text =
                text(
                        meaning,
                        Styles.MUTED,
                        "meaning",
                        new Marks(phrases, unlinked(meaning, Set.of(term))),
                        references);
        entry.getChildren().add(1, text);
        GlossaryEntry written = glossary().entry(term);
        if (!written.otherNames().isEmpty()) {
            Label names = PanelParts.text(EntryText.otherNames(written), Styles.MUTED);
            names.setId("other-names");
            entry.getChildren().add(2, names);
        }
        addDetails(entry, term);
        entry.setId("entry");
        entry.getStyleClass().add("v-entry");
        Catalogue all = catalogue.getValue();
        if (all != null) {
            lessons(entry, english("Explained in"), all.introducing(term.word()));
            List<Entry> named =
                    written.lessons().stream().flatMap(id -> all.find(id).stream()).toList();
            lessons(entry, english("See also"), named);
            lessons(
                    entry,
                    english("Used in"),
                    all.using(term.word()).stream().filter(each -> !named.contains(each)).toList());
        }
        return entry;
    }

    /// Adds the further paragraphs and the settings of a term.
    private void addDetails(VBox entry, GlossaryTerm term) {
        GlossaryEntry written = glossary().entry(term);
        Set<GlossaryTerm> linked = new HashSet<>(Set.of(term));
        glossary().mentions(written.meaning()).forEach(mention -> linked.add(mention.term()));
        for (String paragraph : written.more()) {
            List<Mention> terms = unlinked(paragraph, linked);
            terms.forEach(mention -> linked.add(mention.term()));
            entry.getChildren()
                    .add(
                            text(
                                    paragraph,
                                    Styles.MUTED,
                                    "more",
                                    new Marks(List.of(), terms),
                                    new ReferenceModel()));
        }
        EntryText.settings(written)
                .forEach((owner, settings) ->
                        entry.getChildren()
                                .add(
                                        new VBox(
                                                PanelParts.text(owner, Styles.MUTED),
                                                PanelParts.text(
                                                        String.join("\n", settings),
                                                        Styles.MONO))));
    }

    /// Returns the occurrences of the term in its own definition. They get the colour of the ring
    /// in the picture.
    private List<Reference> phrases(GlossaryTerm term, String meaning) {
        return glossary().mentions(meaning).stream()
                .filter(mention -> mention.term().equals(term))
                .map(at ->
                        new Reference(
                                meaning.substring(0, at.from()),
                                meaning.substring(at.from(), at.to()),
                                meaning.substring(at.to()),
                                true,
                                "",
                                null,
                                List.of(),
                                null))
                .toList();
    }

    private void lessons(VBox entry, String heading, List<Entry> lessons) {
        if (lessons.isEmpty()) {
            return;
        }
        VBox links = new VBox(PanelParts.text(say(heading), Styles.MUTED));
        for (Entry lesson : lessons) {
            Hyperlink link = new Hyperlink(lesson.title());
            link.setId("with-" + lesson.id());
            link.setOnAction(event -> start.accept(lesson.file()));
            links.getChildren().add(link);
        }
        entry.getChildren().add(links);
    }

    /// Returns the terms that match the search, in alphabetical order.
    private List<GlossaryTerm> terms() {
        Collator alphabet = Collator.getInstance(model.languageProperty().get().locale());
        return glossary().terms().stream()
                .filter(term -> glossary().isFound(term, search.getText()))
                .sorted(Comparator.comparing(glossary()::name, alphabet))
                .toList();
    }

    /// Returns the term that the user probably wants: the best match for the search text, or
    /// without a search the term that the lesson has explained last.
    private GlossaryTerm likeliest(List<GlossaryTerm> listed) {
        if (!search.getText().isBlank()) {
            return glossary().find(search.getText()).getFirst();
        }
        Set<Term> explained = model.termsProperty().get();
        List<GlossaryTerm> candidates =
                explained == null ? listed : List.<GlossaryTerm>copyOf(explained).reversed();
        return candidates.stream().filter(listed::contains).findFirst().orElse(listed.getFirst());
    }
}
