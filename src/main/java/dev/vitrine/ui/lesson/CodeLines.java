package dev.vitrine.ui.lesson;

import dev.vitrine.lesson.CodeExample;
import dev.vitrine.lesson.CodeExample.Line;
import dev.vitrine.lesson.Reference;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.presenter.ReferenceModel;
import dev.vitrine.ui.panel.PanelParts;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import javafx.scene.text.Text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Shows an excerpt of a program. Pointing at a line with a dot highlights the line's subject on
/// the stage.
final class CodeLines extends ScrollPane {
    private static final PseudoClass LIT = PseudoClass.getPseudoClass("lit");
    private static final double FONT_SIZE_MAX = 15;
    private static final double FONT_SIZE_MIN = 12;

    /// The width of a character and the height of a line, as multiples of the font size.
    private static final double LETTER_WIDTH = 0.6;

    private static final double LINE_HEIGHT = 4.0 / 3;
    private static final double DOT_RADIUS = 3.5;

    /// The space for the border, the padding and the dot, in pixels. The values must match
    /// `lesson.css`.
    private static final double BESIDE_LINES = 44;

    private static final double ABOVE_AND_BELOW = 14;

    private final ReferenceModel references;
    private final VBox rows = new VBox();
    private List<Line> lines = List.of();

    /// The line that the arrow keys have reached; -1 for none.
    private int reached = -1;

    CodeLines(ReferenceModel references) {
        this.references = references;
        setId("code-lines");
        getStyleClass().add(LessonStyles.CODE);
        setContent(rows);
        setFitToWidth(true);
        setFocusTraversable(false);
        setAccessibleRole(AccessibleRole.TEXT);
        rows.setMinWidth(USE_PREF_SIZE);
        setPrefWidth(BESIDE_LINES + CodeExample.LINE_CHARS_MAX * LETTER_WIDTH * FONT_SIZE_MAX);
        // Use one height for all programs, so that the stage keeps its size when the language
        // changes.
        setPrefHeight(ABOVE_AND_BELOW + CodeExample.SHOWN_LINES_MAX * LINE_HEIGHT * FONT_SIZE_MAX);
        references.litProperty().subscribe(this::mark);
        references.coloursProperty().subscribe(this::mark);
    }

    /// Chooses the largest font at which the longest allowed line fits the width.
    void fit(double width) {
        double fitting = (width - BESIDE_LINES) / (CodeExample.LINE_CHARS_MAX * LETTER_WIDTH);
        rows.setStyle(
                "-fx-font-size: "
                        + Math.clamp(Math.floor(fitting), FONT_SIZE_MIN, FONT_SIZE_MAX)
                        + "px;");
    }

    void show(CodeExample example, String brokers) {
        lines = brokers.isEmpty() ? example.shown() : example.shownAt(brokers);
        reached = -1;
        Pattern coloured =
                Pattern.compile(
                        "\"(?:[^\"\\\\]|\\\\.)*+\"|(?<!\\S)" + example.kind().comment() + ".*");
        rows.getChildren().setAll(lines.stream().map(line -> row(line, coloured)).toList());
        setAccessibleText(lines.stream().map(Line::text).collect(Collectors.joining("\n")));
        references.litProperty().set(null);
        mark();
    }

    /// Lights the next line that refers to the stage.
    ///
    /// @param step 1 for down, -1 for up
    void move(int step) {
        int at = reached < 0 && step < 0 ? 0 : reached;
        for (int left = lines.size(); left > 0; left--) {
            at = Math.floorMod(at + step, lines.size());
            Reference reference = lines.get(at).reference();
            if (reference != null && !reference.equals(references.litProperty().get())) {
                reached = at;
                references.litProperty().set(reference);
                PanelParts.reveal(this, rows, rows.getChildren().get(at));
                return;
            }
        }
    }

    private HBox row(Line line, Pattern coloured) {
        Circle dot = new Circle(DOT_RADIUS);
        dot.getStyleClass().add(LessonStyles.CODE_DOT);
        dot.setVisible(line.reference() != null);
        HBox row = new HBox(dot, text(" ", LessonStyles.CODE_PLAIN));
        row.getStyleClass().add(LessonStyles.CODE_LINE);
        row.setAlignment(Pos.CENTER_LEFT);
        int done = 0;
        for (Matcher part = coloured.matcher(line.text()); part.find(); done = part.end()) {
            String style =
                    part.group().startsWith("\"")
                            ? LessonStyles.CODE_STRING
                            : LessonStyles.CODE_COMMENT;
            row.getChildren()
                    .add(text(line.text().substring(done, part.start()), LessonStyles.CODE_PLAIN));
            row.getChildren().add(text(part.group(), style));
        }
        row.getChildren().add(text(line.text().substring(done), LessonStyles.CODE_PLAIN));
        row.setOnMouseEntered(event -> references.litProperty().set(line.reference()));
        row.setOnMouseExited(event -> references.litProperty().set(null));
        return row;
    }

    private static Text text(String letters, String style) {
        Text text = new Text(letters);
        text.getStyleClass().add(style);
        return text;
    }

    private void mark() {
        for (int i = 0; i < lines.size(); i++) {
            Reference reference = lines.get(i).reference();
            if (reference != null) {
                Colour colour =
                        references.coloursProperty().get().getOrDefault(reference, Colour.TEXT);
                rows.getChildren().get(i).setStyle("-v-phrase: " + colour.cssName() + ";");
                rows.getChildren()
                        .get(i)
                        .pseudoClassStateChanged(
                                LIT, reference.equals(references.litProperty().get()));
            }
        }
    }
}
