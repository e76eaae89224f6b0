package dev.vitrine.lesson.file;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A lesson cannot have a fault that can do nothing.
final class IdleFaultsTest {
    private static void read(String fault) {
        String text =
                """
                {
                  "title": "T", "summary": "S", "watchFor": "W",
                  "topology": {
                    "brokers": 3,
                    "topics": [{ "name": "orders" }],
                    "producers": [{ "name": "shop", "topic": "orders" }]
                  },
                  "chapters": [{ "title": "C", "steps": [{ "act": [{ "fault": "%s" }] }] }]
                }
                """;
        var _ = LessonReader.read("faults.json", text.formatted(fault));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    hold PRODUCE 2->1                  | only clients send PRODUCE; write clients->any as the link
                    hold PRODUCE 1->any                | only clients send PRODUCE; write clients->any as the link
                    drop JOIN_GROUP leader(orders-0)->2 | only clients send JOIN_GROUP
                    swallow PRODUCE 2->1               | only clients send PRODUCE
                    hold BROKER_HEARTBEAT 2->1         | BROKER_HEARTBEAT goes only to controllers; write controller after the link
                    delay VOTE any->any 200            | VOTE goes only to controllers
                    hold VOTE shop->1 controller       | only nodes send VOTE; write any->any controller as the link
                    fail VOTE shop->1 INVALID_REQUEST  | only nodes send VOTE
                    hold PRODUCE shop->1 controller    | PRODUCE goes only to brokers; leave out the word controller
                    hold LEADER_AND_ISR any->any       | nobody sends LEADER_AND_ISR in Vitrine; choose another API
                    hold FETCH 2->1 bills-0            | there is no partition bills-0
                    drop FETCH 2->1 orders-0           | only hold and release take a partition
                    hold FETCH shop->1 orders-0        | a partition needs FETCH between two brokers
                    """)
    void isRefusedWithWhatToWrite(String fault, String why) {
        assertThatThrownBy(() -> read(fault)).hasMessageContaining(why);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hold PRODUCE 1->shop",
                "hold PRODUCE any->clients",
                "drop PRODUCE 1->any",
                "hold BROKER_HEARTBEAT 2->1 controller",
                "hold WRITE_TXN_MARKERS any->any",
                "hold CREATE_TOPICS 1->2 controller",
                "hold FETCH followers(orders-0)->leader(orders-0) orders-0",
                "release PRODUCE 2->1",
                "delay PRODUCE 2->1 0"
            })
    void faultThatCanActAndEachRepairIsAccepted(String fault) {
        assertThatCode(() -> read(fault)).doesNotThrowAnyException();
    }
}
