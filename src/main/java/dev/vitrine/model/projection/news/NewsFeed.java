package dev.vitrine.model.projection.news;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Turns the changes of a snapshot into news. Equal changes of an episode share one sentence, and
/// so do other changes of one moment with the same cause. The result is cached until the list of
/// changes is replaced.
public final class NewsFeed {
    static final long MOMENT_MS = 300;

    /// Clients retry, so equal refusals within this time of each other count as one refusal.
    private static final long SAME_REFUSAL_MS = 15_000;

    private record Story(Draft draft, List<ClusterChange> changes, OptionalLong episode) {
        boolean takes(ClusterChange change) {
            long gapMs = change.atMs() - changes.getLast().atMs();
            return episode.isPresent()
                    || gapMs <= (draft.kind() == News.Kind.REFUSAL ? SAME_REFUSAL_MS : MOMENT_MS);
        }

        News news() {
            return new News(
                    draft.kind(),
                    Message.of("%s.", draft.sentence().apply(changes)),
                    List.copyOf(changes),
                    episode);
        }
    }

    private List<ClusterChange> seen = List.of();
    private List<News> found = List.of();

    /// All news whose changes the snapshot still has, oldest first.
    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    public List<News> of(Snapshot snapshot) {
        List<ClusterChange> changes = snapshot.diagnostics().changes();
        if (changes != seen) {
            seen = changes;
            found = find(changes, snapshot);
        }
        return found;
    }

    private static List<News> find(List<ClusterChange> changes, Snapshot snapshot) {
        List<Story> stories = new ArrayList<>();
        Map<Object, Story> newest = new HashMap<>();
        Map<Long, Long> episodes = new HashMap<>();
        snapshot.diagnostics()
                .episodes()
                .forEach(episode ->
                        episode.changes().forEach(seq -> episodes.put(seq, episode.id())));
        for (ClusterChange change : changes) {
            Draft draft = draft(changes, change);
            if (draft == null || isOfWorkers(change, snapshot)) {
                continue;
            }
            OptionalLong episode =
                    Stream.ofNullable(episodes.get(change.seq()))
                            .mapToLong(Long::longValue)
                            .findFirst();
            // A cooperative rebalance assigns twice. The first assignment has the cause.
            Object key =
                    List.of(
                            draft.kind(),
                            episode,
                            episode.isPresent()
                                            && change.effect() instanceof ChangeEffect.GroupAssigned
                                    ? change.about()
                                    : draft.key());
            Story story = newest.get(key);
            if (story == null || !story.takes(change)) {
                story = new Story(draft, new ArrayList<>(), episode);
                newest.put(key, story);
                stories.add(story);
            }
            story.changes.add(change);
        }
        return stories.stream()
                .map(Story::news)
                .sorted(Comparator.comparingLong(News::seq))
                .toList();
    }

    /// Whether the change is about a group of non-consumers, such as Kafka Connect workers. Such a
    /// group gets no news, because the sentences on groups mention partitions.
    private static boolean isOfWorkers(ClusterChange change, Snapshot snapshot) {
        Snapshot.GroupView group =
                change.about() instanceof Subject.OfGroup(String name)
                        ? snapshot.group(name)
                        : null;
        return group != null && !group.hasConsumers();
    }

    private static @Nullable Draft draft(List<ClusterChange> changes, ClusterChange change) {
        if (change.effect() instanceof ChangeEffect.Observed(String key)) {
            return new Draft(
                    change.kind() == ClusterChange.Kind.LEADER
                            ? News.Kind.SEEN_LEADER
                            : News.Kind.SEEN,
                    key,
                    all ->
                            all.size() == 1 || PartitionNews.partitionOf(change) == null
                                    ? change.message()
                                    : Message.of(
                                            "%s, and the same for %s more {partition|partitions}",
                                            change.message(), all.size() - 1));
        }
        TopicPartition id = PartitionNews.partitionOf(change);
        if (id != null) {
            return TopicsFold.isInternal(id.topic())
                    ? null
                    : new PartitionNews(changes, change, id).draft();
        }
        if (change.about() instanceof Subject.OfGroup(String group)) {
            return new GroupNews(changes, change, group).draft();
        }
        return change.effect() instanceof ChangeEffect.ErrorAnswered error
                ? RefusalNews.draft(error)
                : null;
    }
}
