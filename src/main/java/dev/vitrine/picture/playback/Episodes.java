package dev.vitrine.picture.playback;

import dev.vitrine.model.projection.snapshot.Episode;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The episodes that a playback can show: those of its head, and the way of a followed record.
final class Episodes {
    private final Position position;
    private boolean knowsCoordinators = true;
    private @Nullable Episode followed;

    private List<Episode> source = List.of();
    private List<Episode> shown = List.of();

    Episodes(Position position) {
        this.position = position;
    }

    void setKnowsCoordinators(boolean knows) {
        if (knows != knowsCoordinators) {
            knowsCoordinators = knows;
            source = List.of();
            shown = source;
        }
    }

    void follow(Episode way) {
        followed = way;
    }

    /// The episodes of the head, as the viewer can understand them. Oldest first.
    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    List<Episode> ofHead() {
        List<Episode> all = position.head().snapshot().diagnostics().episodes();
        if (all != source) {
            source = all;
            shown =
                    knowsCoordinators
                            ? all
                            : all.stream().map(Episode::withoutCoordinators).toList();
        }
        return shown;
    }

    Optional<Cue> find(long id, int index) {
        return Stream.concat(Stream.ofNullable(followed), ofHead().reversed().stream())
                .filter(each -> each.id() == id && index < each.phases().size())
                .findFirst()
                .map(each -> new Cue(each, index));
    }
}
