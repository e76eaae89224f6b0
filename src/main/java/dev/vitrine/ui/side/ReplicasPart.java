package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.picture.details.logs.LogExplanations;
import dev.vitrine.picture.details.logs.ReplicasPicture;
import dev.vitrine.picture.shapes.DrawingSource.Gesture;
import dev.vitrine.picture.shapes.WheelSteps;
import dev.vitrine.picture.words.Link;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.theme.LiveText;

import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

import java.time.ZoneId;
import java.util.function.Consumer;

/// The replicas of the selected partition by offset, with buttons that scroll and zoom.
final class ReplicasPart extends VBox {
    private static final double ZOOM_PIXELS = 2 * WheelSteps.NOTCH_PIXELS;

    private final Sources sources;
    private final ReplicasPicture replicas;
    private final DetailsPicture picture;
    private final SentenceBox remarks;

    ReplicasPart(Sources sources, Consumer<Link> open) {
        super(6);
        this.sources = sources;
        // Records may arrive while the picture is drawn.
        replicas =
                new ReplicasPicture(
                        sources.logs(),
                        ZoneId.systemDefault(),
                        () -> Platform.runLater(this::update));
        picture = new DetailsPicture(sources, replicas, open);
        remarks = new SentenceBox(open);
        remarks.setId("details-remarks");
        FlowPane tools =
                new FlowPane(
                        4,
                        4,
                        tool("start", english("Log start"), () -> move(Gesture.Kind.HOME, 0)),
                        tool(
                                "high-watermark",
                                english("High watermark"),
                                replicas::showHighWatermark),
                        tool("end", english("End"), () -> move(Gesture.Kind.END, 0)),
                        tool(
                                "closer",
                                english("Wider"),
                                () -> move(Gesture.Kind.ZOOM, ZOOM_PIXELS)),
                        tool(
                                "farther",
                                english("Narrower"),
                                () -> move(Gesture.Kind.ZOOM, -ZOOM_PIXELS)));
        getChildren().addAll(remarks, picture, tools);
    }

    private void move(Gesture.Kind kind, double pixels) {
        picture.move(replicas, kind, pixels);
    }

    private Button tool(String id, String english, Runnable action) {
        Button button = new Button();
        LiveText.setText(button, english);
        button.setId("replicas-" + id);
        button.getStyleClass().add(PanelStyles.SMALL);
        button.setOnAction(_ -> {
            action.run();
            update();
        });
        return button;
    }

    void update() {
        picture.update();
        remarks.show(
                replicas.remarks().stream().map(LogExplanations.Remark::text).toList(),
                replicas.remarks().stream().anyMatch(LogExplanations.Remark::bad)
                        ? DetailGrid.severityStyle(Severity.BAD)
                        : "v-cause",
                new Mentions(sources.moment()));
    }
}
