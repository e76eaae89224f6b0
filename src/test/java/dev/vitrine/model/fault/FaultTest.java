package dev.vitrine.model.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;

class FaultTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "kill 2",
                "power-loss 2",
                "stop 2",
                "restart 2",
                "wipe 2",
                "pause 1",
                "resume 1",
                "skew 2 5000",
                "skew 2 -5000",
                "slow-disk 2 50",
                "full-disk 2",
                "mend-disk 2",
                "corrupt 2 orders-0",
                "corrupt 2 my-orders-12",
                "cut 1 3",
                "cut-one-way 1 3",
                "cut clients 2",
                "cut 2 any",
                "cut checkout 2",
                "cut-one-way 2 checkout",
                "cut billing-1 any",
                "heal",
                "heal 1 3",
                "heal clients 2",
                "heal checkout any",
                "delay 1->3 200",
                "delay FETCH 2->1 50..300",
                "delay any->any 5",
                "delay checkout->any 200",
                "drop clients->2",
                "drop PRODUCE clients->any",
                "drop FETCH billing-1->any",
                "hold 2->1",
                "hold any->any",
                "hold FETCH 2->1",
                "hold FETCH 3->1 controller",
                "hold FETCH 3->1 my-orders-12",
                "release FETCH 3->any orders-0",
                "hold PRODUCE clients->any",
                "hold PRODUCE checkout->2",
                "hold 3rd.party_app->2 controller",
                "release",
                "release FETCH 2->1",
                "release PRODUCE checkout->2",
                "deliver",
                "deliver FETCH 2->1 controller",
                "deliver PRODUCE checkout->2",
                "deliver #17",
                "swallow",
                "swallow checkout->any",
                "swallow clients->any",
                "swallow #17",
                "delay #17 500"
            })
    void wordsAndFaultsAreTheSame(String words) {
        assertThat(Fault.parse(words).text()).isEqualTo(words);
    }

    @ParameterizedTest
    @EnumSource(FaultVerb.class)
    void exampleOfEachVerbIsAFault(FaultVerb verb) {
        assertThat(Fault.parse(verb.example()).text()).isEqualTo(verb.example());
    }

    @Test
    void anApiIsFoundHoweverItIsWritten() {
        Fault expected =
                new Fault.Hold(new Route("LIST_OFFSETS", LinkEnd.of(2), LinkEnd.of(1), false));
        assertThat(Fault.parse("hold ListOffsets 2 -> 1")).isEqualTo(expected);
        assertThat(Fault.parse("  hold list-offsets   2 1 ")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    explode 2         | "explode" is not a fault; the faults are kill, power-loss
                    ''                | "" is not a fault
                    kill              | kill takes one node number: kill 2
                    kill 1 2          | kill takes one node number: kill 2
                    kill two          | kill takes a node number, 1 to 99, not "two"
                    kill 0            | kill takes a node number, 1 to 99, not "0"
                    kill 99999999999  | kill takes a node number, 1 to 99
                    cut 1             | cut takes the two ends of a link: cut 1 3
                    cut 1 1           | cut takes two different ends
                    hold              | hold takes a link, with or without an API: hold FETCH 2->1
                    hold controller   | hold takes a link, with or without an API: hold FETCH 2->1
                    hold FETCH 2      | hold takes a link, with or without an API: hold FETCH 2->1
                    hold ->           | hold takes a link, with or without an API: hold FETCH 2->1
                    hold 2->2         | hold takes two different ends
                    hold app->app     | hold takes two different ends
                    cut app clients   | cut needs a node at one end: clients have no link
                    cut app 100       | "100" cannot be an end of a link
                    cut app/1 2       | "app/1" cannot be an end of a link; use any, clients, a node
                    cut fetch 2       | "fetch" cannot be an end of a link
                    hold controller->2 | "controller" cannot be an end of a link
                    hold GET 2->1     | Kafka has no API "GET"; an example is FETCH
                    heal 1            | heal takes nothing, or the two ends of a link
                    skew 2            | skew takes a node number and milliseconds
                    skew 2 fast       | skew takes a number, -86400000 to 86400000, not "fast"
                    slow-disk 2 -1    | slow-disk takes a number, 0 to 60000, not "-1"
                    corrupt 2         | corrupt takes a node number and a partition
                    corrupt 2 orders  | corrupt takes a partition such as orders-0, not "orders"
                    corrupt 2 ../a-0  | corrupt takes a partition such as orders-0, not "../a-0"
                    corrupt 2 a-b     | corrupt takes a number, 0 to 2147483647, not "b"
                    delay 200         | delay takes a link and milliseconds
                    delay 2->1        | delay takes a link and milliseconds
                    delay 2->1 70000  | delay takes a number, 0 to 60000, not "70000"
                    delay 2->1 9..5   | delay takes the shorter time first
                    drop              | drop takes a link, with or without an API
                    deliver #0        | deliver takes a number, 1 to
                    deliver #1 2      | deliver takes one frame number: deliver #17
                    deliver 2         | deliver takes a link, with or without an API
                    """)
    void otherWordsAreRejectedWithASentence(String words, String sentence) {
        assertThatThrownBy(() -> Fault.parse(words))
                .isInstanceOf(FaultSyntaxException.class)
                .hasMessageContaining(sentence);
    }

    @Test
    void whatIsOfAllClientsIsOfEachAndNotTheOtherWayRound() {
        Links all = Links.CLEAR.with(new Fault.Cut(LinkEnd.CLIENTS, LinkEnd.of(2), false));
        Links one =
                Links.CLEAR.with(new Fault.Cut(LinkEnd.ofClient("checkout"), LinkEnd.of(2), false));

        assertThat(all.isCut(LinkEnd.ofClient("checkout"), LinkEnd.of(2))).isTrue();
        assertThat(one.isCut(LinkEnd.ofClient("checkout"), LinkEnd.of(2))).isTrue();
        assertThat(one.isCut(LinkEnd.ofClient("billing"), LinkEnd.of(2))).isFalse();
        assertThat(one.isCut(LinkEnd.CLIENTS, LinkEnd.of(2))).isFalse();
        assertThat(one.with(new Fault.Heal(LinkEnd.CLIENTS, LinkEnd.of(2)))).isEqualTo(Links.CLEAR);
        Fault.Heal part = new Fault.Heal(LinkEnd.ofClient("checkout"), LinkEnd.of(2));
        assertThat(all.with(part)).isEqualTo(all);
        assertThat(all.outlasting(part)).contains(Fault.parse("cut clients 2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "my app", "a->b", "17", "any", "clients", "controller", "Fetch"})
    void aClientWhoseIdIsNoWordIsOneOfAll(String id) {
        assertThat(LinkEnd.ofClient(id)).isEqualTo(LinkEnd.CLIENTS);
    }

    @Test
    void requestsHaveKafkasNamesAndNumbers() {
        assertThat(RequestNames.NAMES)
                .isEqualTo(Arrays.stream(ApiKeys.values()).map(Enum::name).toList());
        Route fetches = new Route("FETCH", LinkEnd.of(2), LinkEnd.of(1), false);
        assertThat(fetches.covers(ApiKeys.FETCH.id, LinkEnd.of(2), LinkEnd.of(1), false)).isTrue();
        assertThat(fetches.covers(ApiKeys.PRODUCE.id, LinkEnd.of(2), LinkEnd.of(1), false))
                .isFalse();
    }
}
