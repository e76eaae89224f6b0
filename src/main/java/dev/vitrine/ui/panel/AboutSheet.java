package dev.vitrine.ui.panel;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.text.Message;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.model.BuildInfo;
import dev.vitrine.ui.model.Limits;
import dev.vitrine.ui.theme.Styles;

import javafx.geometry.HPos;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.List;

/// The about page: versions, and the limits of what the window stores.
public final class AboutSheet extends Sheet {
    private static final double WIDTH = 620;
    private static final double LIMIT_WIDTH = 80;

    public AboutSheet() {
        super("about-sheet", say("About Vitrine"), content());
    }

    private static VBox content() {
        Label what =
                new Label(
                        say(
                                "Vitrine shows what happens inside a Kafka cluster. Any Kafka"
                                        + " client on this computer can connect to it."));
        Label whose =
                new Label(
                        say(
                                "The brokers are Vitrine's own. They speak Kafka's protocol, and"
                                    + " tests compare them with Apache Kafka 4.4. The project is"
                                    + " not affiliated with the Apache Software Foundation."));
        BuildInfo build = BuildInfo.current();
        Label versions =
                PanelParts.live(
                        new Label(),
                        () ->
                                say(
                                        "Vitrine %s · Kafka protocol %s · Java %s · JavaFX %s",
                                        build.text(),
                                        Limits.KAFKA_VERSION,
                                        System.getProperty("java.version"),
                                        System.getProperty("javafx.version")));
        versions.getStyleClass().add(Styles.MUTED);
        for (Label text : List.of(what, whose, versions)) {
            text.setWrapText(true);
            text.setMinHeight(Region.USE_PREF_SIZE);
        }
        ToggleButton limits = new ToggleButton(say("Limits"));
        limits.setId("about-limits");
        GridPane table = table();
        table.visibleProperty().bind(limits.selectedProperty());
        table.managedProperty().bind(limits.selectedProperty());
        VBox content =
                new VBox(12, what, whose, versions, limits, table) {
                    // A scroll pane asks without a width, and would get one line for each text.
                    @Override
                    protected double computePrefHeight(double width) {
                        return super.computePrefHeight(width < 0 ? WIDTH : width);
                    }
                };
        content.setPrefWidth(WIDTH);
        return content;
    }

    private static GridPane table() {
        GridPane grid = new GridPane();
        grid.setHgap(14);
        grid.setVgap(6);
        ColumnConstraints amounts = new ColumnConstraints(LIMIT_WIDTH);
        amounts.setHalignment(HPos.RIGHT);
        grid.getColumnConstraints().setAll(amounts, new ColumnConstraints());
        int row = 0;
        for (Limits.Limit limit : Limits.all()) {
            Label amount = new Label(NumberFormats.grouped(limit.most()));
            amount.getStyleClass().add(Styles.MONO);
            Label of =
                    PanelParts.live(
                            new Label(),
                            () ->
                                    say(Message.of(limit.of()))
                                            + "; "
                                            + say(Message.of(limit.beyond())));
            of.setWrapText(true);
            grid.addRow(row++, amount, of);
        }
        return grid;
    }
}
