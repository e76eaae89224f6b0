package dev.vitrine.model.projection.outcome;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.List;

/// What an action has changed for its own subject.
///
/// @param text has the names and numbers as its values
/// @param more a second sentence; may be empty
public record Purpose(Kind kind, Message text, Message more, List<Subject> subjects)
        implements Effect {
    public enum Kind {
        CLUSTER_BACK,
        /// A broker runs again. The subjects are the others that do not.
        STILL_DOWN,
        SETTINGS,
        OFFSETS,
        REPLICAS,
        STORED
    }

    static Purpose of(Kind kind, Subject about, Message text) {
        return new Purpose(kind, text, Message.EMPTY, List.of(about));
    }

    @Override
    public long atMs() {
        return 0;
    }
}
