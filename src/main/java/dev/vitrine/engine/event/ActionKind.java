package dev.vitrine.engine.event;

/// What one request of a user was for. See [Event.ActionEnded].
public enum ActionKind {
    /// Of a node or a client, like the next four.
    KILL,
    STOP,
    START,
    PAUSE,
    RESUME,
    /// A client starts again, perhaps with other settings.
    RESTART,
    /// Of a link, a disk or a clock, like the next one.
    FAULT,
    REPAIR,
    SEND,
    /// A group gets other offsets.
    RESET,
    /// Replicas get other brokers.
    MOVE,
    CONFIGURE,
    /// Brokers restart for a setting.
    CONFIGURE_AT_START,
    /// A kept or saved cluster goes on.
    CONTINUE,
    OTHER
}
