package dev.vitrine.ui.common;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The user's work that Vitrine could not write to the disk. All methods are for the JavaFX thread.
public final class UnsavedWork {

    /// Work that Vitrine saves without being asked.
    public interface Source {
        /// Sentences that name the unsaved work and the cause; empty if the last attempt succeeded.
        Optional<String> failure();

        /// Saves pending changes now, and retries failed writes.
        void save();

        /// A copy of the current work. Call this only while there is a failure.
        Copy copy();
    }

    /// A copy of unsaved work, which any thread may write to another folder.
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

    /// A copy of the work of all sources that have a failure.
    public Copy copy() {
        List<Copy> copies =
                sources.stream()
                        .filter(each -> each.failure().isPresent())
                        .map(Source::copy)
                        .toList();
        return folder -> copies.stream().flatMap(each -> each.writeTo(folder).stream()).toList();
    }
}
