package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.picture.messages.Sequence;

import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A person finds the request of an outside program, opens it down to its record, and saves the
/// diagram.
@Tag("slow")
final class MessagesJourneyTest {
    private static List<Sequence.Sent> sent(SideOfWindow side) {
        return side.messages().stream()
                .filter(Sequence.Sent.class::isInstance)
                .map(Sequence.Sent.class::cast)
                .toList();
    }

    @Test
    void aRequestIsFoundOpenedAndSaved(@TempDir Path files) throws IOException {
        try (OpenWindow open = OpenWindow.withOrders();
                KafkaProducer<String, String> program =
                        new KafkaProducer<>(
                                Map.of(
                                        "bootstrap.servers",
                                        open.session().cluster().bootstrap(),
                                        "client.id",
                                        "my-app"),
                                new StringSerializer(),
                                new StringSerializer())) {
            SideOfWindow side = open.side();
            for (String value : List.of("soup", "rice")) {
                program.send(new ProducerRecord<>("orders", "Ann", value));
                program.flush();
            }
            Await.until("its card", () -> open.hasElement("client-my-app"));
            open.click(() -> open.cornerOf("client-my-app"));
            open.click("#side-messages");
            side.awaitText("#messages-title", "Messages of my-app");
            open.click("#messages-filter").write("produce orders-0");
            Await.until("two requests with answers", () -> sent(side).size() == 4);
            assertThat(Fx.on(() -> sent(side)))
                    .extracting(Sequence.Sent::term)
                    .containsOnly("Produce");
            open.click("#messages-errors");
            Await.until("none has failed", () -> sent(side).isEmpty());
            open.click("#messages-errors");
            Await.until("all again", () -> sent(side).size() == 4);

            save(open, files);

            side.clickMessage(row -> row.form() == Arrow.Form.REQUEST);
            open.robot.type(KeyCode.DOWN);
            Await.until(
                    "the answer's offset",
                    () ->
                            side.rows("Fields that decide").stream()
                                    .anyMatch(row ->
                                            row.subList(0, 2).equals(List.of("baseOffset", "1"))));
            open.click("#message-all");
            open.click("#wire-request");
            Await.until(
                    "the record",
                    () -> side.fields().containsAll(List.of("requestApiKey 0", "value rice")));
            open.click("#wire-difference");
            Await.until(
                    "what has changed",
                    () ->
                            side.rows("Difference").stream()
                                    .anyMatch(row ->
                                            row.subList(1, 3)
                                                    .equals(List.of("\"soup\"", "\"rice\""))));
        }
    }

    private static void save(OpenWindow open, Path files) throws IOException {
        Fx.on(() -> {
            open.window().files().answer((_, name) -> files.resolve(name));
            return true;
        });
        open.click("#messages-export");
        open.click("#messages-save-svg");
        Await.until("a picture", () -> Files.exists(files.resolve("messages.svg")));
        assertThat(Files.readString(files.resolve("messages.svg")))
                .startsWith("<svg")
                .contains("my-app");

        open.click("#messages-export");
        open.click("#messages-copy-mermaid");
        Await.until(
                "a diagram",
                () ->
                        String.valueOf(Clipboard.getSystemClipboard().getString())
                                .startsWith("sequenceDiagram"));
        assertThat(Fx.on(() -> Clipboard.getSystemClipboard().getString()).lines())
                .filteredOn(line -> line.contains("Produce"))
                .hasSize(4);
    }
}
