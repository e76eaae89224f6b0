package dev.vitrine.ui.theme;

import static dev.vitrine.support.text.Texts.say;

import javafx.beans.InvalidationListener;
import javafx.beans.Observable;
import javafx.beans.property.Property;
import javafx.scene.Node;
import javafx.scene.control.Control;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.Tooltip;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/// Keeps the text of a control in the language of the window, until other code sets that text.
///
/// The setters take an English text, and FXML files use them too: `LiveText.text="Pause"`.
public final class LiveText implements InvalidationListener {
    /// A weak set: only its control holds a task, so both are garbage collected together.
    private static final Set<Runnable> TASKS =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private final Property<String> property;
    private final Supplier<String> text;
    private final Runnable task = this::renew;

    private LiveText(Property<String> property, Supplier<String> text) {
        this.property = property;
        this.text = text;
    }

    /// Sets a text now, and again after each change of the language.
    public static void keep(Property<String> property, Supplier<String> text) {
        LiveText live = new LiveText(property, text);
        live.renew();
        TASKS.add(live.task);
    }

    private void renew() {
        property.removeListener(this);
        property.setValue(text.get());
        property.addListener(this);
    }

    @Override
    public void invalidated(Observable changed) {
        property.removeListener(this);
        TASKS.remove(task);
    }

    /// Runs a task after each change of the language, as long as a node exists.
    public static void onChange(Node owner, Runnable task) {
        owner.getProperties().put(task, task);
        TASKS.add(task);
    }

    /// Updates all texts after a change of the language. Call it on the JavaFX thread.
    public static void renewAll() {
        List.copyOf(TASKS).forEach(Runnable::run);
    }

    public static void setText(Labeled labeled, String english) {
        keep(labeled.textProperty(), () -> say(english));
    }

    public static void setText(MenuItem item, String english) {
        keep(item.textProperty(), () -> say(english));
    }

    public static void setPromptText(TextInputControl field, String english) {
        keep(field.promptTextProperty(), () -> say(english));
    }

    public static void setAccessibleText(Node node, String english) {
        keep(node.accessibleTextProperty(), () -> say(english));
    }

    public static void setTip(Node node, String english) {
        Tooltip tip = new Tooltip();
        keep(tip.textProperty(), () -> say(english));
        if (node instanceof Control control) {
            control.setTooltip(tip);
        } else {
            Tooltip.install(node, tip);
        }
    }

    /// Sets one text as the tooltip and as the text for screen readers.
    public static void setAccessibleTip(Node node, String english) {
        setTip(node, english);
        setAccessibleText(node, english);
    }
}
