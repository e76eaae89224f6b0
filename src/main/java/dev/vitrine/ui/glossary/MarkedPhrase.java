package dev.vitrine.ui.glossary;

import dev.vitrine.lesson.Reference;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.presenter.ReferenceModel;

import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.css.PseudoClass;
import javafx.geometry.VPos;
import javafx.scene.Group;
import javafx.scene.paint.Color;
import javafx.scene.shape.Path;
import javafx.scene.text.Text;

/// A phrase that refers to the stage, in the colour of its element. It lies on top of the text and
/// covers the phrase there.
final class MarkedPhrase extends Group {
    private static final PseudoClass LIT = PseudoClass.getPseudoClass("lit");

    private final Reference reference;
    private final ReferenceModel model;
    private final Path ground = new Path();
    private final Path paint = new Path();
    private final Path clip = new Path();
    private final Text letters = new Text();

    /// The model lives longer than the phrase, and holds this listener weakly.
    private final InvalidationListener listener = changed -> update();

    MarkedPhrase(Reference reference, ReferenceModel model) {
        this.reference = reference;
        this.model = model;
        getChildren().addAll(ground, paint, letters);
        getStyleClass().add("v-phrase");
        ground.getStyleClass().add("v-phrase-ground");
        paint.getStyleClass().add("v-phrase-tint");
        letters.getStyleClass().add("v-phrase-letters");
        clip.setFill(Color.BLACK);
        clip.setStroke(null);
        letters.setClip(clip);
        letters.setTextOrigin(VPos.TOP);
        setManaged(false);
        setMouseTransparent(true);
        model.coloursProperty().addListener(new WeakInvalidationListener(listener));
        model.litProperty().addListener(new WeakInvalidationListener(listener));
        update();
    }

    Reference reference() {
        return reference;
    }

    private void update() {
        Colour colour = model.coloursProperty().get().getOrDefault(reference, Colour.TEXT);
        setStyle("-v-phrase: " + colour.cssName() + ";");
        pseudoClassStateChanged(LIT, reference.equals(model.litProperty().get()));
    }

    boolean isAt(double x, double y) {
        return clip.contains(x, y);
    }

    /// @param whole the text as it is laid out
    void place(Text whole) {
        int from = reference.before().length();
        int to = from + reference.phrase().length();
        letters.setText(whole.getText());
        // Bind the font, because a style sheet would override a font that is only set.
        letters.fontProperty().bind(whole.fontProperty());
        letters.setLineSpacing(whole.getLineSpacing());
        letters.setWrappingWidth(whole.getWrappingWidth());
        ground.getElements().setAll(whole.getRangeShape(from, to, false));
        paint.getElements().setAll(whole.getRangeShape(from, to, false));
        clip.getElements().setAll(whole.getRangeShape(from, to, false));
    }
}
