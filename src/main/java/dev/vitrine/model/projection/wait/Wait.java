package dev.vitrine.model.projection.wait;

import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A reason to wait, or one of its causes.
public sealed interface Wait {
    /// The root cause that this entry stands for, unless one of its causes has a deeper root. Null
    /// if the entry is only a consequence.
    @Nullable Cause root();

    /// A condition that holds now.
    ///
    /// @param text without a full stop
    /// @param setting the setting that causes or ends the condition; empty for none
    record State(
            Message text, String setting, Subject about, List<Wait> causes, @Nullable Cause root)
            implements Wait {
        public State(Message text, String setting, Subject about, List<Wait> causes) {
            this(text, setting, about, causes, null);
        }

        public static State of(Message text, Subject about, List<Wait> causes) {
            return new State(text, "", about, causes);
        }

        State rootedIn(@Nullable Cause cause) {
            return new State(text, setting, about, causes, cause);
        }
    }

    /// The cluster change that caused a condition. The change's own causes are in the snapshot.
    record Change(ClusterChange change, @Nullable Cause root) implements Wait {
        public Change(ClusterChange change) {
            this(change, null);
        }
    }
}
