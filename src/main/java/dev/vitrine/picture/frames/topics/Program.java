package dev.vitrine.picture.frames.topics;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.TopicUse;

import java.util.List;
import java.util.stream.Stream;

/// Clients that belong to one application, and share one card.
///
/// @param id unique, and the same in every frame
/// @param group empty for none
/// @param clients empty for a group whose members left long ago
/// @param writes only topics that exist
/// @param reads only topics that exist
record Program(
        String id,
        String title,
        Kind kind,
        String group,
        List<TopicUse> clients,
        List<String> writes,
        List<String> reads,
        boolean isHere) {
    enum Kind {
        PLAIN,
        /// An application of Kafka Streams.
        STREAMS,
        /// The student's program in an exercise.
        OWN
    }

    boolean isStreams() {
        return kind == Kind.STREAMS;
    }

    /// The subject that a click on the program's card selects.
    Subject subject() {
        if (!group.isEmpty() && (clients.size() != 1 || !isHere)) {
            return new Subject.OfGroup(group);
        }
        return clients.stream()
                .filter(use -> !use.isForgotten())
                .<Subject>map(use -> new Subject.OfClient(use.client()))
                .findFirst()
                .orElse(new Subject.OfCluster());
    }

    /// The program's group and clients, as subjects.
    List<Subject> about() {
        return Stream.<Subject>concat(
                        Stream.of(group).filter(name -> !name.isEmpty()).map(Subject.OfGroup::new),
                        (clients.isEmpty() ? Stream.of(id) : clients.stream().map(TopicUse::client))
                                .map(Subject.OfClient::new))
                .toList();
    }

    /// Whether the subject is the program's group, a member of that group, or one of its clients.
    boolean has(Subject subject) {
        return switch (subject) {
            case Subject.OfGroup(String name) -> name.equals(group);
            case Subject.OfMember(String name, String _) -> name.equals(group);
            case Subject.OfClient(String name) ->
                    clients.stream().anyMatch(use -> use.id().equals(name));
            default -> false;
        };
    }
}
