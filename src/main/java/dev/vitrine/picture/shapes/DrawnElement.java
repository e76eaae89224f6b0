package dev.vitrine.picture.shapes;

import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

/// Describes an area of a drawing for the mouse, tooltips, screen readers and tests.
///
/// The id, text, state and tip are only shown or compared as a whole. Code identifies an element by
/// its subject, action and value.
///
/// @param id unique in the drawing and the same in every frame: `broker-2`, `replica-orders-1@3`,
///   `kill-2`
/// @param text the element's visible text, and the meaning of its signs
/// @param state the element's state in one word
/// @param tip the full description
/// @param subject the subject that a click selects; null for a button
/// @param action the action that a click runs; only for a button
/// @param value data for the source that drew the element; null if the source needs none
public record DrawnElement(
        String id,
        Role role,
        String text,
        String state,
        String tip,
        Box bounds,
        @Nullable Subject subject,
        @Nullable DrawingAction action,
        @Nullable Value value) {
    /// The data that an element represents, such as an offset or a range of bytes. A source defines
    /// the types that it needs. Values are immutable, and equal if they mean the same.
    public interface Value {}

    public enum Role {
        BROKER,
        REPLICA,
        CLIENT,
        GROUP,
        MEMBER,
        PARTITION,
        BUTTON,
        BADGE,
        MESSAGE,
        /// A cell. There are hundreds, so the keyboard skips them; a table lists them.
        RECORD,
        /// A value in a chart. The keyboard skips it.
        READING,
        /// A part of the drawing that texts can refer to. The mouse and the keyboard skip it.
        SIGN,
        NOTE
    }

    /// An element without a value.
    public DrawnElement(
            String id,
            Role role,
            String text,
            String state,
            String tip,
            Box bounds,
            @Nullable Subject subject,
            @Nullable DrawingAction action) {
        this(id, role, text, state, tip, bounds, subject, action, null);
    }

    /// An element without an action.
    public DrawnElement(
            String id,
            Role role,
            String text,
            String state,
            String tip,
            Box bounds,
            @Nullable Subject subject) {
        this(id, role, text, state, tip, bounds, subject, null);
    }

    /// An element without a subject and an action. Its own source may handle clicks.
    public DrawnElement(String id, Role role, String text, String state, String tip, Box bounds) {
        this(id, role, text, state, tip, bounds, null, null);
    }

    /// A copy with other bounds.
    public DrawnElement at(Box box) {
        return new DrawnElement(id, role, text, state, tip, box, subject, action, value);
    }

    /// A copy with another value.
    public DrawnElement with(@Nullable Value other) {
        return new DrawnElement(id, role, text, state, tip, bounds, subject, action, other);
    }

    /// A copy with other bounds, and with a prefix before its id.
    public DrawnElement copy(String prefix, Box place) {
        return new DrawnElement(prefix + id, role, text, state, tip, place, subject, action, value);
    }
}
