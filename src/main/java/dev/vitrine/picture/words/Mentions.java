package dev.vitrine.picture.words;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.words.Link.Piece;
import dev.vitrine.run.RecordPlace;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the brokers, clients, groups, topics, partitions and offsets that a text names.
public record Mentions(Snapshot now) {
    /// German has the same three words as English.
    private static final Pattern WORD =
            Pattern.compile(
                    "(?<kind>(?i:broker|controller|offset))"
                            + " (?<number>\\d{1,3}(?:\u2009\\d{3}){1,5}|\\d{1,18})"
                            + "|[\\p{L}\\d_]+(?:[.-][\\p{L}\\d_]+)*");

    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");
    private static final Pattern PARTITION = Pattern.compile("(.+)-(\\d{1,9})");

    /// An offset is a link if the text names exactly one partition.
    public List<Piece> in(String text) {
        List<TopicPartition> named =
                WORD.matcher(text)
                        .results()
                        .flatMap(each -> Stream.ofNullable(partitionNamed(each.group())))
                        .distinct()
                        .toList();
        return split(
                text,
                WORD,
                word -> {
                    if (word.group("kind") == null) {
                        return named(word.group());
                    }
                    long number = Long.parseLong(word.group("number").replaceAll("\\D", ""));
                    if (!word.group("kind").equalsIgnoreCase("offset")) {
                        return node(number);
                    }
                    return named.size() == 1
                            ? new Link.ToRecord(RecordPlace.of(named.getFirst(), number))
                            : null;
                });
    }

    /// For a text in which each number is the id of a broker, such as `1, 3`.
    public List<Piece> inBrokers(String text) {
        return split(text, NUMBER, number -> node(Long.parseLong(number.group())));
    }

    private static List<Piece> split(
            String text, Pattern pattern, Function<Matcher, @Nullable Link> linkOf) {
        List<Piece> pieces = new ArrayList<>();
        int done = 0;
        for (Matcher found = pattern.matcher(text); found.find(); ) {
            Link link = linkOf.apply(found);
            if (link != null) {
                pieces.add(new Piece(text.substring(done, found.start()), null));
                pieces.add(new Piece(found.group(), link));
                done = found.end();
            }
        }
        pieces.add(new Piece(text.substring(done), null));
        pieces.removeIf(each -> each.text().isEmpty());
        return pieces;
    }

    private @Nullable Link node(long id) {
        return id <= Integer.MAX_VALUE && now.node((int) id) != null
                ? new Link.ToSubject(new Subject.OfNode((int) id))
                : null;
    }

    private @Nullable Link named(String name) {
        TopicPartition id = partitionNamed(name);
        if (id != null) {
            return new Link.ToSubject(Subject.of(id));
        } else if (now.client(name) != null) {
            return new Link.ToSubject(new Subject.OfClient(name));
        } else if (now.group(name) != null) {
            return new Link.ToSubject(new Subject.OfGroup(name));
        }
        return now.topic(name) == null ? null : new Link.ToSubject(new Subject.OfTopic(name));
    }

    /// Null if the cluster has no partition with this name.
    public @Nullable TopicPartition partitionNamed(String name) {
        Matcher parts = PARTITION.matcher(name);
        PartitionView found =
                parts.matches()
                        ? now.partition(parts.group(1), Integer.parseInt(parts.group(2)))
                        : null;
        return found == null ? null : found.id();
    }
}
