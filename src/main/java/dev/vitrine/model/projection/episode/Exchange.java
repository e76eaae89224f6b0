package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/// A recorded request, and its answer once that is sent.
final class Exchange implements Copyable {
    /// The maximum number of episodes that wait for one answer.
    private static final int AWAITED_MAX = 8;

    final Event.RequestReceived request;
    final RequestApi api;
    final Episode.Mark askedAt;

    private Event.@Nullable ResponseSent answer;
    private Episode.@Nullable Mark answeredAt;

    /// The arrows that wait for the answer's event. A node reports an answer after it has sent it,
    /// so the receiver may report the answer's effect first.
    private List<Awaited> awaited = List.of();

    private record Awaited(EpisodeDraft episode, Arrow.Kind kind, Arrow.Content content)
            implements Copyable {}

    Exchange(Event.RequestReceived request, Episode.Mark askedAt) {
        this.request = request;
        this.api = RequestApi.of(request.api());
        this.askedAt = askedAt;
    }

    Subject asker() {
        return isOfClient()
                ? new Subject.OfClient(request.clientId())
                : new Subject.OfNode(request.fromNode());
    }

    boolean isOfClient() {
        return request.fromNode() == Event.OUTSIDE;
    }

    boolean isOfClient(String name) {
        return isOfClient() && request.clientId().equals(name);
    }

    /// Whether a node fetches the metadata log. Such a request names no partition of a topic.
    boolean isMetadataFetch() {
        return api == RequestApi.FETCH && !isOfClient() && request.partitions().isEmpty();
    }

    boolean isFetchOfFollower(int follower, int leader) {
        return api == RequestApi.FETCH
                && request.fromNode() == follower
                && request.node() == leader
                && !isMetadataFetch();
    }

    boolean names(TopicPartition id) {
        return request.partitions().getOrDefault(id.topic(), List.of()).contains(id.partition());
    }

    Event.@Nullable ResponseSent answer() {
        return answer;
    }

    /// A copy whose client has another name.
    Exchange named(String client) {
        Exchange copy = new Exchange(request.from(client), askedAt);
        copy.answer = answer;
        copy.answeredAt = answeredAt;
        return copy;
    }

    void setAnswer(Event.ResponseSent event, Episode.Mark at) {
        answer = event;
        answeredAt = at;
        awaited.forEach(each -> addTo(each.episode, each.kind, each.content));
        awaited = List.of();
    }

    /// Adds the request or the answer to the newest phase of an episode, as the kind says. A
    /// message of a node to itself is no arrow.
    void addTo(EpisodeDraft episode, Arrow.Kind kind, Arrow.Content content) {
        Subject asked = new Subject.OfNode(request.node());
        if (asked.equals(asker())) {
            return;
        }
        if (kind.form() != Arrow.Form.ANSWER) {
            episode.addArrow(new Arrow(kind, request.api(), asker(), asked, askedAt, 1, content));
        } else if (answeredAt != null) {
            episode.addArrow(
                    new Arrow(kind, request.api(), asked, asker(), answeredAt, 1, content));
        } else if (awaited.size() < AWAITED_MAX) {
            awaited =
                    Stream.concat(awaited.stream(), Stream.of(new Awaited(episode, kind, content)))
                            .toList();
        }
    }
}
