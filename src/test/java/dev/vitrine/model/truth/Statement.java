package dev.vitrine.model.truth;

import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/// Something that the window says, in English.
///
/// @param kind such as `finding NO_LEADER`, `sentence`, `cause` or `sign LAG`
/// @param about the things at which it stands
/// @param atMs when the change happened that it reports; otherwise 0
/// @param offsets of the records at which it stands
record Statement(String kind, String text, List<Subject> about, long atMs, List<Long> offsets) {
    /// A second program with one client id has a number, which the witness does not need.
    Statement {
        text = text.replaceAll(" #\\d+", "");
    }

    Statement(String kind, Object text, List<Subject> about) {
        this(kind, text.toString(), about, 0, List.of());
    }

    /// The same while only its numbers change. The number of a partition is part of its name.
    String key() {
        return kind + text.replaceAll("(?<!-)\\b\\d+", "") + about;
    }

    private <T> T first(Function<Subject, @Nullable T> part) {
        return about.stream().map(part).filter(Objects::nonNull).findFirst().orElseThrow();
    }

    String partition() {
        return first(each ->
                each instanceof Subject.OfPartition it
                        ? it.topic() + "-" + it.partition()
                        : each instanceof Subject.OfReplica it
                                ? it.topic() + "-" + it.partition()
                                : null);
    }

    List<String> partitions() {
        return about.stream()
                .flatMap(each ->
                        each instanceof Subject.OfPartition it
                                ? Stream.of(it.topic() + "-" + it.partition())
                                : Stream.empty())
                .toList();
    }

    int node() {
        return first(each ->
                each instanceof Subject.OfNode it
                        ? Integer.valueOf(it.node())
                        : each instanceof Subject.OfReplica it ? Integer.valueOf(it.node()) : null);
    }

    String client() {
        return first(each ->
                each instanceof Subject.OfClient it ? it.client().replaceAll(" #\\d+", "") : null);
    }

    String group() {
        return first(each ->
                each instanceof Subject.OfGroup it
                        ? it.group()
                        : each instanceof Subject.OfMember it ? it.group() : null);
    }

    String topic() {
        return first(each -> each instanceof Subject.OfTopic it ? it.topic() : null);
    }

    String member() {
        return first(each -> each instanceof Subject.OfMember it ? it.memberId() : null);
    }

    List<String> clients() {
        return about.stream()
                .filter(Subject.OfClient.class::isInstance)
                .map(each -> new Statement(kind, text, List.of(each)).client())
                .distinct()
                .toList();
    }
}
