package dev.vitrine.picture.frames.clients;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.BatchSettings;
import dev.vitrine.engine.config.QuotaKey;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.scene.BatchSigns;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Durations;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.RecordNoun;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.TextStyle;

import org.apache.kafka.clients.producer.ProducerConfig;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Builds the producer's parts of a card: its behaviour, and the results of its records.
///
/// @param width of the lines
record ProducerSummary(
        DrawingBuilder drawing, StageScene scene, ClientView producer, double width) {
    private static final double SPACING = 5;

    /// Roughly how long a record and its answer travel on the screen, in seconds.
    private static final double ON_THEIR_WAY_S = 2;

    /// @param showsBatch whether a note shows the records that linger
    List<CardPart> parts(ClientDetail detail, boolean showsBatch) {
        Produced results = Objects.requireNonNullElse(producer.produced(), Produced.NOTHING);
        List<CardPart> parts = new ArrayList<>();
        if (scene.has(Feature.CLIENT_NOTES)) {
            if (producer.isHere()
                    && producer.inApp()
                    && detail == ClientDetail.FULL
                    && !hasNameTag()) {
                parts.addAll(
                        comparesIdempotence()
                                ? lines(numbering(), TextStyle.STRONG, Colour.TEXT)
                                : behaviourLabel()
                                        .map(words -> lines(words, TextStyle.BODY, Colour.MUTED))
                                        .orElse(List.of()));
            }
            parts.addAll(batchSettings(detail));
            parts.addAll(detail == ClientDetail.LOW ? List.of() : resultLines(results, showsBatch));
        } else if (producer.inApp()) {
            parts.addAll(batchSettings(detail));
            parts.add(inOneLine(results));
        }

        return parts;
    }

    private List<CardPart> batchSettings(ClientDetail detail) {
        BatchSigns signs = new BatchSigns(scene);
        boolean hasRoom = detail == ClientDetail.FULL || signs.isLessonAboutBatches();
        if (!producer.inApp() || !producer.isHere() || !hasRoom || !signs.showsSettings()) {
            return List.of();
        }
        List<String> texts = new BatchSettings(producer.settings()).texts();
        if (scene.has(Feature.CLIENT_DETAILS)) {
            return texts.stream()
                    .<CardPart>map(each -> CardPart.Line.of(each, TextStyle.SMALL, Colour.MUTED))
                    .toList();
        }
        NoteOnCard note = new NoteOnCard(drawing, scene, producer, width);
        Colour colour = ClientColours.colour(StageClient.producer(producer));
        // A line breaks only between two settings.
        String all = String.join(", ", texts);
        return texts.isEmpty() ? List.of() : note.of(Sign.BATCH_SETTINGS, colour, all);
    }

    /// The records that the producer sends per second; 0 if it sends on request.
    double rate() {
        String number = rateNumber();
        return number.matches("\\d{1,9}(\\.\\d{1,20})?") ? Double.parseDouble(number) : 0;
    }

    private String rateNumber() {
        return producer.settings().getOrDefault("rate", "").split(" ", -1)[0];
    }

    /// Whether the lesson compares idempotence: all producers have `acks=all`, and only some are
    /// idempotent.
    private boolean comparesIdempotence() {
        List<ClientView> all =
                scene.snapshot().clients().stream()
                        .filter(each -> each.settings().containsKey("acks"))
                        .toList();
        return scene.has(Feature.IDEMPOTENCE_WORDS)
                && (scene.has(Feature.UNNAMED_SIGNS)
                        || scene.chapterRefersTo(SignTrait.BRINGS_IDEMPOTENCE))
                && producer.inApp()
                && all.stream().allMatch(each -> "all".equals(each.settings().get("acks")))
                && all.stream().map(ProducerSummary::isIdempotent).distinct().count() > 1;
    }

    private static boolean isIdempotent(ClientView client) {
        return !"off".equals(client.settings().get("idempotence"));
    }

    private String numbering() {
        return isIdempotent(producer)
                ? say("idempotence on: numbers its records")
                : say("idempotence off: sends no numbers");
    }

    /// Whether the card has a name tag. The tag replaces the line on acks, which are always `all`
    /// in a transaction.
    private boolean hasNameTag() {
        return producer.settings().containsKey(ProducerConfig.TRANSACTIONAL_ID_CONFIG)
                && scene.has(Feature.TRANSACTION_WORDS);
    }

    private List<CardPart> resultLines(Produced results, boolean showsBatch) {
        List<CardPart> parts = new ArrayList<>();
        if (results.sent() == 0) {
            return parts;
        }
        parts.add(new CardPart.Space(SPACING));
        long lingering = producer.delivery().batching().lingeringRecords();
        // While the batch is shown, its records must not count as sent.
        String sent = say("%s sent", grouped(results.sent() - (showsBatch ? lingering : 0)));
        // With acks=0 no broker says what it stored.
        String known =
                producer.asksForNoAnswer()
                        ? (results.failed() == 0 ? say("%s, no error", sent) : sent)
                        : sent + ", " + say("%s stored", grouped(results.acknowledged()));
        parts.addAll(lines(known, TextStyle.BODY, producer.isHere() ? Colour.TEXT : Colour.MUTED));
        // By default a record lingers for a few milliseconds, so this line would only flicker.
        boolean isOfNote =
                scene.has(Feature.BATCH_WORDS)
                        || producer.settings().containsKey(BatchSettings.LINGER);
        if (lingering > 0 && !showsBatch && isOfNote) {
            String words =
                    scene.has(Feature.BATCH_WORDS)
                            ? say("%s still in its batch", grouped(lingering))
                            : say("%s about to leave", grouped(lingering));
            parts.addAll(lines(words, TextStyle.STRONG, Colour.TEXT));
        }
        if (results.pending() <= lingering && showsBatch && rate() > 0) {
            // Reserve the line for pending records, which comes and goes with each batch.
            parts.add(new CardPart.Space(CardPart.Line.HEIGHT));
        } else if (results.pending() > lingering + usualPendingCount()) {
            String count = grouped(results.pending() - lingering);
            parts.addAll(lines(pending(count), TextStyle.STRONG, Colour.WARNING_TEXT));
        }
        if (results.failed() > 0) {
            String failed = say("%s failed", grouped(results.failed()));
            parts.addAll(lines(failed, TextStyle.STRONG, Colour.DANGER_TEXT));
        }
        return parts;
    }

    /// The number of pending records that is normal at the producer's rate. A line for these
    /// records would flicker.
    private double usualPendingCount() {
        return scene.isStill() ? 0 : Math.ceil(rate() * ON_THEIR_WAY_S);
    }

    private String pending(String count) {
        if (isRefused()) {
            return say("%s refused, trying again", count);
        }
        boolean isThrottled =
                !scene.snapshot()
                        .throttling()
                        .pauses(producer.name(), QuotaKey.PRODUCER_BYTE_RATE)
                        .isEmpty();
        return isThrottled ? say("%s still pending", count) : say("%s pending", count);
    }

    /// Whether every broker that the producer reaches has answered that too few replicas are in
    /// sync.
    private boolean isRefused() {
        List<Delivery.Attempt> attempts =
                producer.delivery().attempts().stream()
                        .filter(each -> !each.result().isBroken())
                        .toList();
        return producer.isHere()
                && !attempts.isEmpty()
                && attempts.stream().allMatch(each -> each.error().equals("NOT_ENOUGH_REPLICAS"));
    }

    /// All results in one line. At a high rate, records are pending in one frame and not in the
    /// next, and a single line keeps the card's height constant.
    private CardPart inOneLine(Produced results) {
        boolean hasFailed = results.failed() > 0;
        String done =
                say(
                        producer.asksForNoAnswer() ? "%s sent" : "%s stored",
                        grouped(results.acknowledged()));
        String rest =
                hasFailed
                        ? say("%s failed", grouped(results.failed()))
                        : say("%s pending", grouped(results.pending()));
        Colour colour = hasFailed ? Colour.DANGER_TEXT : Colour.MUTED;
        CardPart.Line both =
                new CardPart.Line(
                        List.of(
                                new CardPart.Span(done + " ·", TextStyle.SMALL, Colour.MUTED),
                                new CardPart.Span(rest, TextStyle.SMALL, colour)));
        return both.width(drawing) <= width
                ? both
                : CardPart.Line.of(
                        hasFailed || results.pending() > usualPendingCount() ? rest : done,
                        TextStyle.SMALL,
                        colour);
    }

    private List<CardPart> lines(String text, TextStyle style, Colour colour) {
        return CardPart.Line.wrapped(drawing, text, style, colour, width);
    }

    /// The line on the producer's acks, if the chapter is about acks or not all producers have
    /// `acks=all`. Otherwise the line on its rate.
    private Optional<String> behaviourLabel() {
        String acks = producer.settings().getOrDefault("acks", "");
        boolean isUsual =
                scene.left().stream().allMatch(each -> "all".equals(each.settings().get("acks")));
        if (scene.has(Feature.ACKS_SETTING)
                && !acks.isEmpty()
                && (!isUsual
                        || ((scene.has(Feature.UNNAMED_SIGNS) || scene.chapterNeeds().isAboutAcks())
                                && !new BatchSigns(scene).isLessonAboutBatches()))) {
            return Optional.of(
                    say(
                            switch (acks) {
                                case "0" -> "waits for no answer (acks=0)";
                                case "1" -> "waits for the leader only (acks=1)";
                                default ->
                                        scene.has(Feature.ISR_WORDS)
                                                ? "waits for every in-sync copy (acks=all)"
                                                : "waits for every copy (acks=all)";
                            }));
        }
        String number = rateNumber();
        if (number.isEmpty()) {
            return !scene.has(Feature.UNNAMED_SIGNS)
                    ? Optional.empty()
                    : Optional.of(say("sends %s", RecordNoun.of(producer.topic(), 2)));
        }
        if (rate() > 0 && rate() < 1) {
            return Optional.of(
                    say(
                            "one %s every %s",
                            RecordNoun.of(producer.topic(), 1),
                            Durations.of(Math.round(1_000 / rate()))));
        }
        return Optional.of(
                say(
                        "%s %s a second",
                        number, RecordNoun.of(producer.topic(), number.equals("1") ? 1 : 2)));
    }
}
