package dev.vitrine.ui.glossary;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.file.Glossary.Mention;
import dev.vitrine.presenter.ReferenceModel;
import dev.vitrine.ui.panel.CopyMenu;
import dev.vitrine.ui.panel.PanelParts;

import javafx.geometry.Orientation;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.shape.Path;
import javafx.scene.text.Text;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A text that wraps, with a thin line under each term that the glossary explains. A click on the
/// term, or Enter or Space while it has the focus, opens its entry. A right click offers to copy
/// the text.
///
/// The links lie on top of the text, so it is laid out, drawn and read aloud as if it had none.
public final class LinkedText extends Region {
    private static final String TERM = "v-term";
    private static final String LINE = "v-term-line";
    private static final String AREA = "v-term-area";

    private final Label label;
    private final List<Link> links = new ArrayList<>();
    private final List<MarkedPhrase> phrases = new ArrayList<>();

    /// @param area the shape that receives mouse events
    private record Link(Mention mention, Path line, Path area) {}

    /// @param id of the label
    /// @param mentions the terms in the text
    /// @param open receives the term of a link that is clicked
    /// @param openByKey receives the term of a link that is pressed with the keyboard
    LinkedText(
            String text,
            String style,
            String id,
            List<Mention> mentions,
            Consumer<GlossaryTerm> open,
            Consumer<GlossaryTerm> openByKey) {
        label = PanelParts.text(text, style);
        label.setId(id);
        getChildren().add(label);
        CopyMenu.install(this, text);
        for (Mention mention : mentions) {
            Link link = new Link(mention, path(LINE), path(AREA));
            links.add(link);
            getChildren().add(node(link, open, openByKey));
        }
    }

    /// A text without links, whose phrases have the colours of a model.
    public static LinkedText marked(
            String text,
            String style,
            String id,
            List<Reference> references,
            ReferenceModel model) {
        LinkedText marked = new LinkedText(text, style, id, List.of(), _ -> {}, _ -> {});
        marked.mark(references, model);
        return marked;
    }

    /// Colours the phrases that refer to the stage. Hovering over a phrase highlights its element.
    void mark(List<Reference> references, ReferenceModel model) {
        references.forEach(each -> phrases.add(new MarkedPhrase(each, model)));
        if (phrases.isEmpty()) {
            return;
        }
        // Below the links, so that their lines stay visible.
        getChildren().addAll(1, phrases);
        addEventFilter(
                MouseEvent.MOUSE_MOVED, event -> model.litProperty().set(referenceAt(event)));
        setOnMouseExited(event -> model.litProperty().set(null));
    }

    private @Nullable Reference referenceAt(MouseEvent event) {
        return phrases.stream()
                .filter(each -> each.isAt(event.getX(), event.getY()))
                .map(MarkedPhrase::reference)
                .findFirst()
                .orElse(null);
    }

    private static Path path(String style) {
        Path path = new Path();
        path.getStyleClass().add(style);
        return path;
    }

    private Node node(Link link, Consumer<GlossaryTerm> open, Consumer<GlossaryTerm> openByKey) {
        Mention mention = link.mention();
        Group node = new Group(link.line(), link.area());
        node.setManaged(false);
        node.setId("term-" + mention.term().name());
        node.getStyleClass().add(TERM);
        node.setFocusTraversable(true);
        node.setAccessibleRole(AccessibleRole.HYPERLINK);
        node.setAccessibleText(getText().substring(mention.from(), mention.to()));
        node.setOnMouseClicked(event -> open.accept(mention.term()));
        node.addEventHandler(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.SPACE) {
                        event.consume();
                        openByKey.accept(mention.term());
                    }
                });
        return node;
    }

    public String getText() {
        return label.getText();
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefWidth(double height) {
        return label.prefWidth(height);
    }

    @Override
    protected double computePrefHeight(double width) {
        return label.prefHeight(width);
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected void layoutChildren() {
        // In any other height the label would cut or centre its lines, unlike the marks on them.
        label.resizeRelocate(0, 0, getWidth(), snapSizeY(label.prefHeight(getWidth())));
        if (links.isEmpty() && phrases.isEmpty()) {
            return;
        }
        // This node wraps like the label, and supplies the positions of the characters.
        Text text = new Text(getText());
        text.setFont(label.getFont());
        text.setLineSpacing(label.getLineSpacing());
        text.setTextOrigin(VPos.TOP);
        text.setWrappingWidth(getWidth());
        phrases.forEach(phrase -> phrase.place(text));
        for (Link link : links) {
            int from = link.mention().from();
            int to = link.mention().to();
            link.area().getElements().setAll(text.getRangeShape(from, to, false));
            link.line().getElements().setAll(text.underlineShape(from, to));
        }
    }
}
