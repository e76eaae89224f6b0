package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.ui.theme.Styles;

import javafx.geometry.Insets;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

import java.util.List;
import java.util.stream.Collectors;

/// A sheet that lists the changes that led to the sentence on the stage, from the first cause on.
/// It covers a lesson without leaving it.
public final class WhySheet extends VBox {
    private static final double TEXT_WIDTH = 640;
    private static final double GAP = 10;

    public WhySheet(Headline headline, Snapshot snapshot, Runnable close) {
        setId("why-sheet");
        getStyleClass().addAll("v-box", "v-sheet");
        VBox lines = new VBox(GAP, PanelParts.text(say(headline.text()), Styles.STRONG));
        if (!headline.more().isEmpty()) {
            lines.getChildren().add(PanelParts.text(say(headline.more())));
        }
        List<ClusterChange> steps = headline.causes(snapshot).reversed();
        for (int i = 0; i < steps.size(); i++) {
            ClusterChange step = steps.get(i);
            lines.getChildren().add(PanelParts.text((i + 1) + ".  " + say(step.message())));
            String reason = (say(step.because()) + " " + step.setting()).strip();
            if (!reason.isEmpty()) {
                Label why = PanelParts.text(reason, PanelStyles.DETAIL_NAME);
                VBox.setMargin(why, new Insets(-GAP + 2, 0, 0, 2 * GAP));
                lines.getChildren().add(why);
            }
        }
        CopyMenu.installOnTexts(
                this,
                lines.getChildren().stream()
                        .map(line -> ((Label) line).getText())
                        .collect(Collectors.joining("\n")));
        Button done = PanelParts.button(say("Close"));
        done.setId("why-close");
        done.setOnAction(event -> close.run());
        lines.getChildren().add(done);
        lines.setPrefWidth(TEXT_WIDTH);
        ScrollPane scroll = new ScrollPane(lines);
        scroll.setFitToWidth(true);
        scroll.getStyleClass().add("v-quiet");
        getChildren().addAll(PanelParts.label(say("Why?"), "v-title"), scroll);
    }
}
