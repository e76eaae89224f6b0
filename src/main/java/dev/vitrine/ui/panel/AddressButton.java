package dev.vitrine.ui.panel;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.live.OperatingSystem;
import dev.vitrine.ui.model.ClusterStatus;
import dev.vitrine.ui.model.CommandLines;
import dev.vitrine.ui.theme.Styles;

import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SplitMenuButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The brokers' addresses. A click copies them; the menu has commands for common clients.
public final class AddressButton extends SplitMenuButton {
    /// How much of the address is shown.
    public enum Size {
        /// `127.0.0.1:19092 +2`.
        ADDRESS,
        /// `:19092 +2`: the host is always this one.
        PORT,
        /// Only the copy icon.
        SIGN
    }

    private static final double WHAT_WIDTH = 180;
    private static final double LINE_WIDTH = 560;

    private final Tooltip tip = new Tooltip();
    private ClusterStatus status = ClusterStatus.NOTHING;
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

    /// A menu item for each command.
    public List<MenuItem> lines() {
        return CommandLines.of(status.bootstrap(), topic.get(), OperatingSystem.current()).stream()
                .map(this::item)
                .toList();
    }

    private MenuItem item(CommandLines.Line line) {
        Label what = new Label(line.what());
        what.setMinWidth(WHAT_WIDTH);
        Label text = new Label(line.text());
        text.getStyleClass().addAll(Styles.MONO, Styles.MUTED);
        text.setMaxWidth(LINE_WIDTH);
        MenuItem item = new MenuItem("", new HBox(12, what, text));
        item.getStyleClass().add(PanelStyles.QUIET);
        item.setOnAction(event -> copy.accept(line.text()));
        return item;
    }
}
