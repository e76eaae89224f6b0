package dev.vitrine.ui.common;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The user's work that Vitrine could not write to the disk. All methods are for the JavaFX thread.
public final class UnsavedWork {

    /// Work that Vitrine saves without being asked.
    public interface Source {
        /// What is not saved and why, in sentences; empty if the last try has worked.
        Optional<String> failure();

        /// Saves now what waits to be saved, and what has failed before.
        void save();

        /// The work as it is now. Only while there is a failure.
        Copy copy();
    }

    /// Any thread may write it.
    public interface Copy {
        /// @return the new files
        /// @throws dev.vitrine.support.failure.UserFacingException with the cause
        List<Path> writeTo(Path folder);
    }

    private final List<Source> sources;

    public UnsavedWork(List<Source> sources) {
        this.sources = List.copyOf(sources);
    }

    /// Empty if all is saved.
    public List<String> failures() {
        return sources.stream().flatMap(each -> each.failure().stream()).toList();
    }

    public void save() {
        sources.forEach(Source::save);
    }

    /// All that is not saved.
    public Copy copy() {
        List<Copy> copies =
                sources.stream()
                        .filter(each -> each.failure().isPresent())
                        .map(Source::copy)
                        .toList();
        return folder -> copies.stream().flatMap(each -> each.writeTo(folder).stream()).toList();
    }
}
