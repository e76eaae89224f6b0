package dev.vitrine.ui.edit;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.slide.PlayedSteps;
import dev.vitrine.export.slide.StepPicture;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.edit.EditedText;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.geometry.Side;
import javafx.scene.Cursor;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import javafx.scene.transform.Scale;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The editor's preview: the picture of a step, and below it the edited text as students read it.
/// While text is selected, a click on the picture turns the selection into a reference.
@SuppressWarnings("NullAway.Init")
final class EditorStage extends BorderPane {
    /// The extra signs that are drawn while the user can create a reference. A lesson normally
    /// draws most signs only if a text refers to them.
    private static final List<Reference> OFFERED =
            Stream.of(
                            Sign.LEADER,
                            Sign.TOOK_OVER,
                            Sign.ISR,
                            Sign.NO_LEADER,
                            Sign.ACTIVE_CONTROLLER,
                            Sign.ACKS,
                            Sign.CONTINUED,
                            Sign.COMMITTED,
                            Sign.LAG,
                            Sign.LOST,
                            Sign.TRANSACTION,
                            Sign.ABORTED,
                            Sign.DELETED,
                            Sign.NOBODY_READS)
                    .map(each -> Reference.to(each, List.of(), null))
                    .toList();

    @FXML private StackPane place;
    @FXML private Label absent;
    @FXML private TextFlow sentence;
    @FXML private Label hint;
    @FXML private Button list;

    private final EditorModel model;
    private final DrawingView stage = new DrawingView(new StageLayout());
    private @Nullable StepPicture picture;
    private @Nullable Shown shown;
    private @Nullable TextRow row;

    private double resolution = 1;
    private List<Object> lastReferenceKey = List.of();

    private record Shown(PlayedSteps run, int step, boolean isResult) {}

    EditorStage(EditorModel model) {
        this.model = model;
        Fxml.load("editor-stage.fxml", this, Map.of("stage", stage));
        stage.setId("edit-stage");
        stage.setManaged(false);
        stage.resize(StepPicture.WIDTH, StepPicture.HEIGHT);
        place.layoutBoundsProperty().subscribe(_ -> fit());
        list.setOnAction(_ -> showReferenceMenu());
        stage.setTravelMs(0);
        stage.setFocusTraversable(false);
        stage.setOverlay(this::withRings);
        // The field must keep the focus, or it would lose its selection.
        stage.addEventFilter(
                MouseEvent.ANY,
                event -> {
                    event.consume();
                    Optional<String> address =
                            isLinking()
                                    ? StageAddresses.at(
                                            event.getX(),
                                            event.getY() + stage.scrollY(),
                                            stage.drawing())
                                    : Optional.empty();
                    stage.setCursor(address.isPresent() ? Cursor.HAND : Cursor.DEFAULT);
                    if (event.getEventType() == MouseEvent.MOUSE_CLICKED) {
                        address.ifPresent(this::link);
                    }
                });
    }

    private boolean isLinking() {
        return row != null && picture != null && !row.selection().isEmpty();
    }

    private void link(String address) {
        Objects.requireNonNull(row).link(address);
    }

    /// Opens a menu of the subjects and signs that the selected text can refer to.
    void showReferenceMenu() {
        if (row != null && shown != null && isLinking()) {
            Lesson lesson = model.document().lesson();
            StepPicture probe = new StepPicture(shown.run, shown.step, shown.isResult);
            FontMeasure measure = new FontMeasure();
            DrawingInput input =
                    new DrawingInput(
                            probe.state().left(),
                            0,
                            StepPicture.WIDTH,
                            StepPicture.HEIGHT,
                            0,
                            null,
                            Theme.LIGHT.palette());
            new ReferenceMenu(
                            signs -> {
                                probe.applyTexts(
                                        lesson,
                                        signs.stream()
                                                .map(each -> Reference.to(each, List.of(), null))
                                                .toList());
                                return probe.draw(input, measure).elements();
                            },
                            this::link)
                    .create(
                            shown.isResult
                                    && !lesson.allSteps().get(shown.step).expectations().isEmpty())
                    .show(list, Side.TOP, 0, 0);
        }
    }

    /// @param text the edited text; it determines whether the picture shows the state before or
    ///   after the step
    void show(int step, TextRow text) {
        row = text;
        Shown next =
                model.played(step).map(run -> new Shown(run, step, text.isResult())).orElse(null);
        if (!Objects.equals(next, shown)) {
            shown = next;
            picture = next == null ? null : new StepPicture(next.run, step, next.isResult);
            stage.setSource(picture == null ? new StageLayout() : picture);
        }
        updateReferences(step);
        stage.setVisible(picture != null);

        absent.setText(
                picture != null
                        ? ""
                        : model.check().outcome().isEmpty()
                                ? say("Playing the lesson up to this step …")
                                : say("The lesson stops before the end of this step."));
        showSentence(text);
        hint.setText(hint(text));
        list.setVisible(isLinking());
    }

    /// Passes the lesson's references to the picture. Redraws only if they have changed, which most
    /// keystrokes do not cause.
    private void updateReferences(int step) {
        Lesson lesson = model.document().lesson();
        List<Object> next =
                List.of(
                        Optional.ofNullable(shown),
                        Optional.ofNullable(row),
                        isLinking(),
                        lesson.allSteps().get(step).guidance().references().stream()
                                .map(each -> each.phrase() + each.address())
                                .toList());
        if (picture != null && !next.equals(lastReferenceKey)) {
            // A lesson without references already shows its usual signs. More signs could move the
            // picture under the mouse.
            picture.applyTexts(lesson, isLinking() && lesson.hasReferences() ? OFFERED : List.of());
            stage.redraw();
        }
        lastReferenceKey = next;
    }

    private String hint(TextRow text) {
        if (isLinking()) {
            return say(
                    "Now click the thing in the picture that these words mean, or press Enter for a"
                            + " list.");
        }
        return references()
                .filter(each ->
                        !stage.drawing().elements().isEmpty()
                                && ReferencedElements.of(each, stage.drawing().elements())
                                        .elements()
                                        .isEmpty())
                .findFirst()
                .map(each ->
                        say(
                                "The picture does not show “%s”. Click these words to remove their"
                                        + " reference.",
                                each.phrase()))
                .orElse(
                        text.canRefer()
                                ? say(
                                        "To point at the picture, select words in a field and then"
                                                + " click a thing. The picture then leaves out most"
                                                + " other signs.")
                                : "");
    }

    /// Returns the references of the text that is being edited.
    private Stream<Reference> references() {
        TextRow text = row;
        return picture == null || text == null
                ? Stream.empty()
                : picture.references().stream()
                        .filter(each ->
                                each.isResult() == text.isResult()
                                        && text.text().links().stream()
                                                .anyMatch(link ->
                                                        link.address().equals(each.address())));
    }

    private Drawing withRings(Drawing drawing) {
        DrawingBuilder lit = new DrawingBuilder(new FontMeasure());
        drawing.shapes().forEach(lit::add);
        drawing.elements().forEach(lit::add);
        references()
                .forEach(each -> ReferencedElements.of(each, drawing.elements()).drawRings(lit));
        return lit.drawing(drawing.width(), drawing.height());
    }

    private void showSentence(TextRow text) {
        EditedText edited = text.text();
        UnaryOperator<String> filled =
                part -> picture == null ? part : picture.state().filled(edited.escaped(part));
        sentence.getChildren().clear();
        int done = 0;
        for (EditedText.Link link : edited.links()) {
            Hyperlink phrase = new Hyperlink(filled.apply(edited.phrase(link)));
            phrase.setMnemonicParsing(false);
            phrase.setTooltip(new Tooltip(say("Remove the reference to %s", link.address())));
            phrase.setOnAction(_ -> text.unlink(link));
            sentence.getChildren()
                    .addAll(
                            new Text(filled.apply(edited.plain().substring(done, link.from()))),
                            phrase);
            done = link.to();
        }
        sentence.getChildren().add(new Text(filled.apply(edited.plain().substring(done))));
    }

    void applyTheme(Appearance.Style style) {
        stage.setTheme(style.theme());
        resolution = style.factor();
        fit();
    }

    /// Scales the picture as a whole, so that it keeps the layout that students see.
    private void fit() {
        double scale =
                Math.min(
                        place.getWidth() / StepPicture.WIDTH,
                        place.getHeight() / StepPicture.HEIGHT);
        stage.getTransforms().setAll(new Scale(scale, scale));
        stage.setResolution(resolution * scale);
        stage.relocate(Math.rint((place.getWidth() - scale * StepPicture.WIDTH) / 2), 0);
    }
}
