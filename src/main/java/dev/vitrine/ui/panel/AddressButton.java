package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.engine.env.SecondListener;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.ui.model.ClusterStatus;
import dev.vitrine.ui.model.CommandLines;
import dev.vitrine.ui.model.PortOffer;
import dev.vitrine.ui.theme.PanelIcon;
import dev.vitrine.ui.theme.Styles;

import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.SplitMenuButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A button that shows the brokers' addresses. A click copies them; the menu has other ports, and
/// commands for common clients.
public final class AddressButton extends SplitMenuButton {
    /// How much of the address is shown.
    public enum Size {
        /// `127.0.0.1:19092 +2`.
        ADDRESS,
        /// `:19092 +2`, without the host, which is always the local machine.
        PORT,
        /// Only the copy icon.
        SIGN
    }

    private static final double WHAT_WIDTH = 180;
    private static final double LINE_WIDTH = 560;

    private final Tooltip tip = new Tooltip();
    private ClusterStatus status = ClusterStatus.NOTHING;
    private PortOffer ports = PortOffer.NONE;
    private Consumer<Boolean> onPort = kafkaPort -> {};
    private Size size = Size.ADDRESS;
    private Consumer<String> copy = text -> {};
    private Supplier<String> topic = () -> "";

    public AddressButton() {
        getStyleClass().add("v-bootstrap");
        managedProperty().bind(visibleProperty());
        setGraphic(PanelIcon.COPY.node());
        setTooltip(tip);
        setOnAction(event -> copy.accept(status.bootstrap()));
        setOnShowing(event -> getItems().setAll(lines()));
        // JavaFX does not open a menu without items.
        getItems().setAll(new MenuItem(""));
        write();
    }

    /// @param copy puts a text on the clipboard
    /// @param topic the topic for the commands
    public void setOnCopy(Consumer<String> copy, Supplier<String> topic) {
        this.copy = copy;
        this.topic = topic;
    }

    public void show(ClusterStatus next) {
        status = next;
        write();
    }

    /// @param action receives true for `localhost:9092`, and false for Vitrine's own port
    public void setOnPort(Consumer<Boolean> action) {
        onPort = action;
    }

    public void offer(PortOffer offer) {
        ports = offer;
    }

    public void size(Size chosen) {
        size = chosen;
        write();
    }

    private void write() {
        boolean starting = status.bootstrap().isEmpty();
        setDisable(starting);
        setText(
                switch (size) {
                    case ADDRESS -> starting ? say("starting …") : status.bootstrapInShort();
                    case PORT -> starting ? say("starting …") : status.portInShort();
                    case SIGN -> "";
                });
        String does =
                say(
                        starting
                                ? "The brokers are starting"
                                : "Click to copy the addresses of all brokers. The arrow shows"
                                        + " commands for clients.");
        tip.setText(starting ? does : status.bootstrap().replace(",", "\n") + "\n" + does);
        setAccessibleText(starting ? does : status.bootstrap() + ". " + does);
    }

    /// A menu item for each other port, and for each command.
    public List<MenuItem> lines() {
        List<MenuItem> items = new ArrayList<>();
        if (ports.kafkaPort()) {
            String why = say("A new cluster, where most programs look for Kafka");
            items.add(portItem(say("Use localhost:9092"), why, true));
        }
        if (ports.defaultPort()) {
            String why = say("A new cluster, which leaves port 9092 to Kafka");
            items.add(portItem(say("Use port %s again", ClusterSetup.DEFAULT_PORT), why, false));
        }
        if (!ports.forContainers().isEmpty()) {
            items.add(
                    item(
                            new CommandLines.Line(
                                    say(
                                            ports.forContainers().startsWith(SecondListener.LOCAL)
                                                    ? "The second listener"
                                                    : "From a container"),
                                    ports.forContainers())));
        }
        if (!ports.forLogins().isEmpty()) {
            items.add(item(new CommandLines.Line(say("With a login (SASL)"), ports.forLogins())));
        }
        if (!items.isEmpty()) {
            items.add(new SeparatorMenuItem());
        }
        CommandLines.of(status.bootstrap(), topic.get(), OperatingSystem.current())
                .forEach(line -> items.add(item(line)));
        return items;
    }

    private MenuItem portItem(String what, String why, boolean kafkaPort) {
        MenuItem item =
                item(what, PanelParts.label(why, Styles.MUTED), () -> onPort.accept(kafkaPort));
        item.setId(kafkaPort ? "kafka-port" : "default-port");
        return item;
    }

    private MenuItem item(CommandLines.Line line) {
        Label text = PanelParts.label(line.text(), Styles.MONO, Styles.MUTED);
        return item(line.description(), text, () -> copy.accept(line.text()));
    }

    private static MenuItem item(String title, Label text, Runnable action) {
        Label what = new Label(title);
        what.setMinWidth(WHAT_WIDTH);
        text.setMaxWidth(LINE_WIDTH);
        MenuItem item = new MenuItem("", new HBox(12, what, text));
        item.getStyleClass().add(PanelStyles.QUIET);
        item.setOnAction(event -> action.run());
        return item;
    }
}
