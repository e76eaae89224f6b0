package dev.vitrine.picture.playback;

import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;

import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides which episodes are worth their time on the screen.
///
/// @param isViewersOwn whether the viewer has just acted, or has chosen the time
/// @param isClip whether a clip is played, which leaves out only the rebalances of the start
record PlayedEpisodes(Direction direction, Position position, boolean isViewersOwn, boolean isClip)
        implements Predicate<Episode> {
    /// The consumers of a new cluster join their group within this time after their start.
    private static final long FIRST_JOINS_MS = 2_000;

    @Override
    public boolean test(Episode episode) {
        if (!direction.playsEpisodes() || isOfStart(episode)) {
            return false;
        }
        return switch (episode.kind()) {
            case FAILOVER, RETURN, MOVE -> direction.knows(Term.LEADER);
            case RECORD -> true;
            // An election without moves changes only Kafka's own topics.
            case ELECTION ->
                    direction.knows(Term.LEADER) && !episode.phases().getFirst().moves().isEmpty();
            case REBALANCE -> direction.knows(Term.CONSUMER_GROUP) && isOfConsumers(episode);
        };
    }

    private boolean isOfStart(Episode episode) {
        Direction.Start start = direction.start();
        return start != null
                && (isClip ? episode.kind() == Episode.Kind.REBALANCE : !isViewersOwn)
                && episode.beganAtMs() - FIRST_JOINS_MS < start.filledAtMs();
    }

    /// A single consumer shares no partitions, so a lesson does not show its rebalances.
    private boolean isOfConsumers(Episode episode) {
        GroupView later = position.head().snapshot().group(episode.group());
        GroupView before = position.shown().snapshot().group(episode.group());
        return (later == null || later.hasConsumers())
                && (!direction.isOfLesson()
                        || Stream.of(later, before)
                                .anyMatch(each -> each != null && each.members().size() > 1));
    }
}
