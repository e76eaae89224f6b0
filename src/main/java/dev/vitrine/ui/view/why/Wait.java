package dev.vitrine.ui.view.why;

import dev.vitrine.projection.snapshot.ClusterChange;
import dev.vitrine.projection.snapshot.Subject;

import java.util.List;

/// A reason to wait, or one of its causes.
sealed interface Wait {
    /// Something that is so now.
    ///
    /// @param text translated, without a full stop
    /// @param setting the setting that decides it or ends it; empty for none
    record State(String text, String setting, Subject about, List<Wait> causes) implements Wait {
        static State of(String text, Subject about, List<Wait> causes) {
            return new State(text, "", about, causes);
        }
    }

    /// The change that brought it about. Its own causes are in the snapshot.
    record Change(ClusterChange change) implements Wait {}
}
