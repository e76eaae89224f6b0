package dev.vitrine.picture.words;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.OutsideClient;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.TransactionView;

import java.util.ArrayList;
import java.util.List;

/// Texts for the card, tooltip and inspector of an external client, based on the requests that the
/// brokers have seen.
public record OutsideClientText(ClientView client, OutsideClient seen) {
    /// Alternative texts for the client's library and version, the longest first; empty if the
    /// client has not reported them. The short text uses the name of the package that a student
    /// installs.
    public List<String> library() {
        if (client.software().isEmpty()) {
            return List.of();
        }
        String own = client.software().replaceFirst("-rdkafka-.*", "");
        return List.of(
                own,
                own.replace("apache-kafka-java", "kafka-clients")
                        .replaceAll("^confluent-kafka-\\S+", "confluent-kafka"));
    }

    /// Recordings up to version 8 have neither acks nor the number of written records.
    public boolean hasWritten() {
        return !seen.acks().isEmpty();
    }

    public boolean hasRead() {
        return !seen.reads().isEmpty();
    }

    /// The count of written records. With acks=0 the text says "sent", because no broker confirms
    /// them.
    public String written() {
        return say(seen.acks().equals("0") ? "sent %s" : "wrote %s", grouped(seen.written()));
    }

    public String read() {
        return say("has fetched %s", grouped(seen.read()));
    }

    /// The state of the client's newest transaction.
    public String transaction(Snapshot snapshot) {
        if (seen.transactionalId().isEmpty()) {
            return say("no transaction");
        }
        return snapshot.transactions().stream()
                .filter(each -> each.transactionalId().equals(seen.transactionalId()))
                .findFirst()
                .map(OutsideClientText::state)
                .orElse(say("no transaction yet"));
    }

    private static String state(TransactionView transaction) {
        return switch (transaction.state()) {
            case EMPTY -> say("no transaction yet");
            case ONGOING -> say("transaction open");
            case PREPARE_COMMIT, COMPLETE_COMMIT -> say("transaction succeeded");
            case PREPARE_ABORT, COMPLETE_ABORT -> say("transaction aborted");
        };
    }

    /// All known details of the client, unabbreviated.
    public List<Detail> details() {
        List<Detail> details = new ArrayList<>();
        if (!seen.clientId().equals(client.name())) {
            details.add(Detail.of("client.id", seen.clientId()));
        }
        if (!seen.writes().isEmpty()) {
            details.add(Detail.of(say("Writes to"), String.join(", ", seen.writes())));
        }
        if (hasWritten()) {
            String label = say(seen.acks().equals("0") ? "Unconfirmed" : "Stored");
            details.add(Detail.of(label, grouped(seen.written())));
            details.add(Detail.of("acks", seen.acks()));
            details.add(Detail.of("idempotence", seen.isIdempotent() ? "on" : "off"));
        }
        if (!seen.transactionalId().isEmpty()) {
            details.add(Detail.of("transactional.id", seen.transactionalId()));
        }
        if (hasRead()) {
            details.add(Detail.of(say("Reads from"), String.join(", ", seen.reads())));
            details.add(Detail.of(say("Fetched"), grouped(seen.read())));
        }
        return details;
    }
}
