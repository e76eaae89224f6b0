package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.Administrator.Setting;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.model.NumberInput;
import dev.vitrine.ui.model.SettingRows;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.PanelIcon;
import dev.vitrine.ui.theme.Styles;

import javafx.fxml.FXML;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The settings of the selected item, to read and to change. Enter changes a value. If the cluster
/// rejects it, the error is shown and the old value returns.
@SuppressWarnings("NullAway.Init")
public final class SettingsPart extends VBox {
    private static final double VALUE_WIDTH = 96;

    /// Reads and changes settings. Results complete on the JavaFX thread; the message of a failure
    /// is a sentence.
    public interface Actions {
        CompletableFuture<List<Setting>> settings(Owner owner);

        /// @param value null for the default
        CompletableFuture<?> set(Owner owner, Setting setting, @Nullable String value);
    }

    @FXML private TextField filter;
    @FXML private VBox rows;
    @FXML private Label rejection;
    @FXML private Label more;
    private final Actions actions;
    private @Nullable Owner owner;
    private List<Setting> settings = List.of();

    /// The fields of the rows.
    private List<Entry> entries = List.of();

    /// Number of requested changes so far.
    private int changes;

    /// A field for one value.
    private static final class Entry {
        final Setting setting;
        final TextField field;

        /// The text when Enter was pressed last; null before.
        @Nullable String given;

        Entry(Setting setting, TextField field) {
            this.setting = setting;
            this.field = field;
        }

        /// Whether the user is typing and has not pressed Enter since.
        boolean isOpen() {
            return field.getScene() != null
                    && field.equals(field.getScene().getFocusOwner())
                    && !field.getText().equals(given);
        }

        /// Takes over the typed text and the focus from the field that it replaces.
        void takeOver(Entry before) {
            if (!before.field.getText().equals(before.setting.value())) {
                field.setText(before.field.getText());
            }
            field.requestFocus();
            field.selectRange(before.field.getAnchor(), before.field.getCaretPosition());
        }
    }

    public SettingsPart(Actions actions) {
        this.actions = actions;
        Fxml.load("settings.fxml", this);
        filter.textProperty().subscribe(this::fill);
        rejection.managedProperty().bind(rejection.textProperty().isNotEmpty());
        more.managedProperty().bind(more.textProperty().isNotEmpty());
    }

    /// The owner of a subject's settings; null for none.
    public static @Nullable Owner ownerOf(@Nullable Subject subject) {
        return switch (subject) {
            case Subject.OfNode(int node) -> new Owner.Broker(node);
            case Subject.OfTopic(String topic) -> new Owner.Topic(topic);
            case Subject.OfPartition(String topic, int _) -> new Owner.Topic(topic);
            case Subject.OfReplica(String topic, int _, int _) -> new Owner.Topic(topic);
            case Subject.OfGroup(String group) -> new Owner.Group(group);
            case Subject.OfMember(String group, String _) -> new Owner.Group(group);
            case null -> null;
            case Subject.OfClient _, Subject.OfMessage _, Subject.OfFrame _, Subject.OfCluster _ ->
                    null;
        };
    }

    /// Shows an owner's settings, and reads them when the owner changes.
    public void show(@Nullable Owner next) {
        if (!Objects.equals(next, owner)) {
            owner = next;
            settings = List.of();
            rejection.setText("");
            filter.clear();
            fill();
            read();
        }
    }

    private void read() {
        Owner of = owner;
        if (of == null) {
            return;
        }
        Futures.whenDone(
                actions.settings(of),
                (found, failure) -> {
                    if (of.equals(owner)) {
                        settings = found == null ? List.of() : found;
                        if (failure != null) {
                            rejection.setText(failure.getMessage());
                        }
                        fill();
                    }
                });
    }

    private void fill() {
        Owner of = owner;
        if (of == null) {
            return;
        }
        SettingRows shown = SettingRows.of(of, settings, filter.getText());
        Optional<Entry> typed = entries.stream().filter(Entry::isOpen).findFirst();
        entries = shown.shown().stream().map(this::entry).toList();
        rows.getChildren().setAll(entries.stream().map(this::row).toList());
        typed.ifPresent(before ->
                entries.stream()
                        .filter(each -> each.setting.name().equals(before.setting.name()))
                        .findFirst()
                        .ifPresent(each -> each.takeOver(before)));
        more.setText(shown.more() == 0 ? "" : say("and %s more", shown.more()));
    }

    private Entry entry(Setting setting) {
        TextField value = new TextField(setting.value());
        value.setId("setting-" + setting.name().replace('.', '-'));
        value.setAccessibleText(setting.name() + ". " + setting.documentation());
        value.setPrefWidth(VALUE_WIDTH);
        value.setMinWidth(VALUE_WIDTH);
        Entry entry = new Entry(setting, value);
        value.setOnAction(event -> {
            entry.given = value.getText();
            change(setting, NumberInput.ofSetting(setting.name(), value.getText()));
        });
        value.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                value.setText(setting.value());
            }
        });
        return entry;
    }

    private VBox row(Entry entry) {
        Setting setting = entry.setting;
        Label name = PanelParts.label(setting.name(), Styles.MONO);
        name.setTooltip(new Tooltip(setting.documentation() + "\n" + source(setting)));
        name.setMinWidth(0);
        HBox line = new HBox(8, name, PanelParts.gap(), entry.field);
        HBox.setHgrow(name, Priority.SOMETIMES);
        line.setAlignment(Pos.CENTER_LEFT);
        if (setting.isOwn()) {
            Button back =
                    PanelParts.iconButton(
                            PanelIcon.REFRESH,
                            english("Reset to the default"),
                            () -> change(setting, null));
            back.setId("reset-" + setting.name().replace('.', '-'));
            back.getStyleClass().add(PanelStyles.QUIET);
            line.getChildren().add(back);
        }
        return new VBox(line);
    }

    private static String source(Setting setting) {
        String where =
                switch (setting.source()) {
                    case "DYNAMIC_TOPIC_CONFIG" -> say("set for this topic");
                    case "DYNAMIC_BROKER_CONFIG" -> say("set for this broker");
                    case "DYNAMIC_DEFAULT_BROKER_CONFIG" -> say("set for all brokers");
                    case "DYNAMIC_GROUP_CONFIG" -> say("set for this group");
                    case "STATIC_BROKER_CONFIG" -> say("set when the broker was started");
                    default -> say("Kafka's default");
                };
        return say(setting.readOnly() ? "%s; the broker restarts when you change it" : "%s", where);
    }

    private void change(Setting setting, @Nullable String value) {
        Owner of = owner;
        if (of == null || Objects.equals(value, setting.value())) {
            return;
        }
        int mine = ++changes;
        Futures.whenDone(
                actions.set(of, setting, value),
                (done, failure) -> {
                    if (of.equals(owner)) {
                        if (failure == null) {
                            if (mine == changes) {
                                rejection.setText("");
                            }
                            read();
                        } else {
                            rejection.setText(failure.getMessage());
                            fill();
                        }
                    }
                });
    }
}
