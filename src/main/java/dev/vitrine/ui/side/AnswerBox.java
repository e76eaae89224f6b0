package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.words.Explanation;
import dev.vitrine.picture.words.Link;
import dev.vitrine.picture.words.Link.Piece;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.ui.panel.CopyMenu;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.Styles;

import javafx.geometry.Insets;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.VBox;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The beginning of *Details*: how the subject is, and why. Further causes are folded.
final class AnswerBox extends VBox {
    private static final int LINES_SEEN = 3;
    private static final double INDENT = 10;
    private static final int DEPTH_MAX = 5;

    private final SentenceBox lines;
    private final Hyperlink more = new Hyperlink();
    private Explanation shown = new Explanation(List.of());
    private Mentions mentions = new Mentions(Snapshot.EMPTY);
    private boolean isUnfolded;

    AnswerBox(Consumer<Link> open) {
        super(3);
        setId("details-answer");
        lines = new SentenceBox(open);
        more.setId("details-more-causes");
        more.setOnAction(_ -> begin(!isUnfolded));
        getChildren().addAll(lines, more);
        setOnContextMenuRequested(
                event -> CopyMenu.show(this, event, CopyMenu.textAt(event), shown.text()));
        // It does not shrink, so that the buttons below it stay under the mouse.
        heightProperty()
                .subscribe(now -> setMinHeight(Math.max(getMinHeight(), now.doubleValue())));
    }

    /// Starts over, for another question.
    void begin(boolean unfolds) {
        isUnfolded = unfolds;
        setMinHeight(USE_PREF_SIZE);
        show(shown, mentions);
    }

    void show(Explanation next, Mentions found) {
        shown = next;
        mentions = found;
        List<Explanation.Line> all = next.lines();
        boolean folds = all.size() > LINES_SEEN + 1;
        int seen = folds && !isUnfolded ? LINES_SEEN : all.size();
        lines.resize(seen);
        for (int i = 0; i < seen; i++) {
            Explanation.Line line = all.get(i);
            String note =
                    Stream.of(line.note(), line.time())
                            .filter(each -> !each.isEmpty())
                            .collect(Collectors.joining(" · "));
            lines.line(i)
                    .setPadding(new Insets(0, 0, 0, Math.min(line.depth(), DEPTH_MAX) * INDENT));
            lines.line(i)
                    .show(
                            line.link() == null
                                    ? found.in(line.text())
                                    : List.of(new Piece(line.text(), line.link())),
                            i == 0 ? "v-answer" : line.isRoot() ? "v-first-cause" : "v-cause",
                            found.in(note),
                            Styles.MUTED);
        }
        more.setText(
                isUnfolded || !folds
                        ? say("Show less")
                        : say("Show %s more {line|lines}", all.size() - seen));
        PanelParts.show(more, folds);
    }
}
