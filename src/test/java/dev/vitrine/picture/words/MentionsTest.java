package dev.vitrine.picture.words;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.picture.words.Link.Piece;
import dev.vitrine.run.RecordPlace;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

final class MentionsTest {
    private final Mentions mentions = new Mentions(Exhibits.named("stage-healthy").snapshot());

    private static List<Link> linksOf(List<Piece> pieces) {
        return pieces.stream().flatMap(each -> Stream.ofNullable(each.link())).toList();
    }

    @Test
    void namesAndOffsetsAreLinks() {
        TopicPartition id = new TopicPartition("orders", 1);

        assertThat(
                        linksOf(
                                mentions.in(
                                        "Broker 2 has offset 1\u2009040 of orders-1 from checkout,"
                                                + " for billing.")))
                .containsExactly(
                        new Link.ToSubject(new Subject.OfNode(2)),
                        new Link.ToRecord(RecordPlace.of(id, 1_040)),
                        new Link.ToSubject(Subject.of(id)),
                        new Link.ToSubject(new Subject.OfClient("checkout")),
                        new Link.ToSubject(new Subject.OfGroup("billing")));
    }

    @Test
    void whatTheClusterLacksIsPlainText() {
        assertThat(linksOf(mentions.in("broker 7, orders-9, my-orders, offset 5"))).isEmpty();
        assertThat(linksOf(mentions.inBrokers("1, 7")))
                .containsExactly(new Link.ToSubject(new Subject.OfNode(1)));
    }

    @Test
    void thePiecesOfAnyTextAreThatText() {
        List<String> words =
                List.of(
                        "broker ",
                        "offset ",
                        "orders",
                        "-",
                        "1",
                        "99999999999",
                        "\u2009",
                        "000",
                        " ",
                        ".",
                        "billing",
                        "ä",
                        "\n");
        for (int seed = 0; seed < 2_000; seed++) {
            String text =
                    new Random(seed)
                            .ints(12, 0, words.size())
                            .mapToObj(words::get)
                            .collect(Collectors.joining());

            for (List<Piece> pieces : List.of(mentions.in(text), mentions.inBrokers(text))) {
                assertThat(pieces.stream().map(Piece::text).collect(Collectors.joining()))
                        .as("seed %d", seed)
                        .isEqualTo(text);
            }
        }
    }
}
