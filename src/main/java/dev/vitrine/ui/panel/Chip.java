package dev.vitrine.ui.panel;

import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;

/// A short text in a bar. It can be shortened; its tooltip has the full text and an explanation. An
/// empty chip is hidden.
public final class Chip extends Label {
    private final Tooltip tip = new Tooltip();

    private String text = "";
    private String inShort = "";
    private double least;
    private boolean brief;
    private boolean away;

    public Chip() {
        managedProperty().bind(visibleProperty());
        setMinWidth(Region.USE_PREF_SIZE);
        setEllipsisString("…");
        setTooltip(tip);
        write();
    }

    /// Lets the text end in an ellipsis in a narrow bar.
    ///
    /// @param least minimum width, unless the text needs less
    public void shrinksTo(double least) {
        this.least = least;
        setMinWidth(Region.USE_COMPUTED_SIZE);
        requestLayout();
    }

    @Override
    protected double computeMinWidth(double height) {
        return Math.min(least, prefWidth(height));
    }

    /// @param text the text; empty hides the chip
    /// @param inShort the short form
    /// @param meaning an explanation for the tooltip; may be empty
    public void show(String text, String inShort, String meaning) {
        this.text = text;
        this.inShort = inShort;
        tip.setText(meaning.isEmpty() ? text : text + "\n" + meaning);
        setAccessibleText(meaning.isEmpty() ? text : text + ". " + meaning);
        write();
    }

    /// Shows the short form or the full text.
    public void brief(boolean chosen) {
        brief = chosen;
        write();
    }

    /// Hides the chip, or shows it again.
    public void away(boolean chosen) {
        away = chosen;
        write();
    }

    /// The full text, also while it is hidden; may be empty.
    public String text() {
        return text;
    }

    private void write() {
        setText(brief ? inShort : text);
        setVisible(!text.isEmpty() && !away);
    }
}
