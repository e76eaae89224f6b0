package dev.vitrine.picture.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/// The fields and bytes of stored frames.
final class FrameFieldsTest {
    private static final Path FRAMES =
            Path.of("src/test/resources/dev/vitrine/picture/gallery/frames.txt");

    private static byte[] frame(String name) throws IOException {
        return Files.readAllLines(FRAMES).stream()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> HexFormat.of().parseHex(line.substring(name.length() + 1)))
                .findFirst()
                .orElseThrow();
    }

    private static RequestResponse exchange(String request, String answer) throws IOException {
        return new RequestResponse(
                frame(request), frame(request).length, frame(answer), frame(answer).length);
    }

    @Test
    void anAnswerHasItsOffsetOrItsError() throws IOException {
        assertThat(
                        DecidingFields.of(
                                exchange("produce", "produced").decodedResponse(),
                                true,
                                List.of(),
                                Snapshot.EMPTY))
                .extracting(DecidingFields.Field::name, DecidingFields.Field::value)
                .containsExactly(tuple("baseOffset", "1041"));
        assertThat(
                        DecidingFields.of(
                                exchange("produce-again", "refused").decodedResponse(),
                                true,
                                List.of(),
                                Snapshot.EMPTY))
                .first()
                .returns("errorCode", DecidingFields.Field::name)
                .returns("NOT_LEADER_OR_FOLLOWER", DecidingFields.Field::meaning);
    }

    @Test
    void aDifferenceHasTheOldAndTheNewValue() throws IOException {
        assertThat(
                        FrameDifference.between(
                                exchange("produce", "produced").decodedRequest(),
                                exchange("produce-again", "refused").decodedRequest()))
                .contains(new FrameDifference.Difference("header.correlationId", "41", "42"));
    }

    @Test
    void aLastLineOfBytesKeepsItsColumns() {
        HexRows rows = new HexRows(new byte[] {0, 'A', (byte) 0xff, ' ', 'z'}, 4);

        assertThat(IntStream.range(0, rows.count()).mapToObj(rows::text))
                .containsExactly("0000  00 41 ff 20  ·A· ", "0004  7a           z");
    }
}
