package dev.vitrine.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.engine.frame.DecodedField;
import dev.vitrine.engine.frame.DecodedFrame;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The bytes of real clients and of the nodes among each other, kept and taken apart.
class KeptFramesTest {
    @Test
    void everyRequestAndAnswerOfARunningClusterIsReadToItsLastByte() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3)) {
            kafka.cluster.keepFrames(true);
            kafka.createTopic("orders", 3, 3);
            try (KafkaProducer<String, String> producer =
                            kafka.producer("client.id", "checkout", "compression.type", "gzip");
                    KafkaConsumer<String, String> consumer =
                            kafka.consumer("billing", "client.id", "billing-1")) {
                for (int i = 0; i < 20; i++) {
                    producer.send(new ProducerRecord<>("orders", "cust-" + i, "total " + i)).get();
                }
                consumer.subscribe(List.of("orders"));
                LiveCluster.read(consumer, 20);
                consumer.commitSync();
            }
            Snapshot now =
                    kafka.until(
                            "the commit was answered",
                            snapshot -> answered(snapshot, "OffsetCommit").isPresent());
            List<Message> all = new ArrayList<>(now.messages());
            all.addAll(now.nodeMessages());
            Set<String> clients = new TreeSet<>();
            int read = 0;
            for (Message message : all) {
                RequestResponse kept =
                        kafka.cluster.frames(
                                message.to(), message.connection(), message.correlationId());
                DecodedFrame request = kept.decodedRequest();
                DecodedFrame answer = kept.decodedResponse();
                if (request == null) {
                    continue;
                }
                assertThat(request.api()).isEqualTo(message.api());
                assertThat(request.version()).isEqualTo(message.version());
                assertThat(kept.requestBytes()).isEqualTo(message.requestBytes());
                assertRead(request);
                if (message.outcome() == RequestOutcome.ANSWERED) {
                    assertThat(kept.responseBytes()).isEqualTo(message.responseBytes());
                    assertRead(Objects.requireNonNull(answer));
                }
                clients.add(message.from());
                read++;
            }
            assertThat(read).isGreaterThan(40);
            assertThat(clients).contains("checkout", "billing-1", "broker 1", "broker 2");

            Message produce = answered(now, "Produce").orElseThrow();
            DecodedFrame asked =
                    Objects.requireNonNull(
                            kafka.cluster
                                    .frames(
                                            produce.to(),
                                            produce.connection(),
                                            produce.correlationId())
                                    .decodedRequest());
            List<String> values = new ArrayList<>();
            asked.parts().forEach(field -> values(field, values));
            assertThat(values).anyMatch(value -> value.startsWith("cust-"));
        }
    }

    private static void assertRead(DecodedFrame frame) {
        assertThat(frame.problem()).as("%s v%s", frame.api(), frame.version()).isEmpty();
    }

    private static Optional<Message> answered(Snapshot snapshot, String api) {
        return snapshot.messages().stream()
                .filter(each -> each.api().equals(api) && each.outcome() == RequestOutcome.ANSWERED)
                .findFirst();
    }

    private static void values(DecodedField field, List<String> values) {
        values.add(field.value());
        field.parts().forEach(each -> values(each, values));
    }
}
