package dev.vitrine.ui.command;

/// One of the items that a command offers in its menu, such as a speed or a recent file.
public record Choice(String id, String text, Kind kind, Runnable effect) {
    public enum Kind {
        ACTION,
        /// A value of a setting that is not the present one.
        VALUE,
        /// The present value of a setting.
        TICKED,
        /// A grey line of text.
        NOTE
    }

    public static Choice of(String id, String text, Runnable effect) {
        return new Choice(id, text, Kind.ACTION, effect);
    }

    public static Choice value(String id, String text, boolean isPresent, Runnable effect) {
        return new Choice(id, text, isPresent ? Kind.TICKED : Kind.VALUE, effect);
    }

    public static Choice note(String id, String text) {
        return new Choice(id, text, Kind.NOTE, () -> {});
    }
}
