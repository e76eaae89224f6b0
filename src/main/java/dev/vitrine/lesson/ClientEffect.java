package dev.vitrine.lesson;

/// How an action changes the state of its client. Replays, kept clusters and the stage follow this,
/// so they need not know the action.
public enum ClientEffect {
    STARTS,
    /// The client closes, and a kept cluster forgets it.
    STOPS,
    /// The client ends by a fault, and a kept cluster starts it again.
    CRASHES,
    PAUSES,
    RESUMES,
    /// The client does something once, such as sending a record.
    NONE;

    public boolean endsClient() {
        return this == STOPS || this == CRASHES;
    }
}
