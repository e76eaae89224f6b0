package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.presenter.BuildInfo;
import dev.vitrine.support.text.Message;
import dev.vitrine.ui.model.Limits;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.Styles;

import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/// The about page: versions, and the limits of what the window stores.
@SuppressWarnings("NullAway.Init")
public final class AboutSheet extends VBox {
    @FXML private VBox page;
    @FXML private Label versions;
    @FXML private GridPane table;

    public AboutSheet() {
        Fxml.load("about-sheet.fxml", this);
        BuildInfo build = BuildInfo.current();
        versions.setText(
                say(
                        "Vitrine %s · Kafka protocol %s · Java %s · JavaFX %s",
                        build.text(),
                        Limits.KAFKA_VERSION,
                        System.getProperty("java.version"),
                        System.getProperty("javafx.version")));
        for (Limits.Limit limit : Limits.all()) {
            Label amount = PanelParts.label(NumberFormats.grouped(limit.most()), Styles.MONO);
            Label of =
                    new Label(say(Message.of(limit.of())) + "; " + say(Message.of(limit.beyond())));
            of.setWrapText(true);
            table.addRow(table.getRowCount(), amount, of);
        }
    }

    /// Adds the height of wrapped lines. The scroll pane asks for the page's height without a
    /// width, which counts only one line for each text.
    @Override
    protected double computePrefHeight(double width) {
        double wrapped = page.prefHeight(page.getPrefWidth()) - page.prefHeight(-1);
        return super.computePrefHeight(width) + wrapped;
    }
}
