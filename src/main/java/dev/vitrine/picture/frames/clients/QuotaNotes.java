package dev.vitrine.picture.frames.clients;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.config.QuotaKey;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.QuotaEntity;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Throttling;
import dev.vitrine.picture.frames.parts.CardBadge;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Says on a client's card which quota it has, and whether brokers throttle it.
public record QuotaNotes(NoteOnCard note, StageClient client) {
    /// The pill beside the name of a client that has to pause now.
    public static Optional<CardBadge> badge(Snapshot snapshot, StageClient client) {
        if (!client.isHere()
                || snapshot.throttling().pauses(client.name(), keyOf(client)).isEmpty()) {
            return Optional.empty();
        }
        SignMeaning meaning =
                SignMeaning.of(
                        Sign.THROTTLED, Colour.WARNING_TEXT, new Subject.OfClient(client.name()));
        return Optional.of(
                CardBadge.pill("pausing-" + client.name(), say("throttled"), true, meaning));
    }

    private static QuotaKey keyOf(StageClient client) {
        return client.kind() == StageClient.Kind.PRODUCER
                ? QuotaKey.PRODUCER_BYTE_RATE
                : QuotaKey.CONSUMER_BYTE_RATE;
    }

    List<CardPart> parts(ClientDetail detail) {
        Throttling all = note.scene().snapshot().throttling();
        List<CardPart> parts = new ArrayList<>();
        boolean hasRoom =
                detail == ClientDetail.FULL
                        && client.isHere()
                        && client.kind() != StageClient.Kind.OTHER;
        if (note.isReferenced(Sign.QUOTA) || (hasRoom && !all.quotas().isEmpty())) {
            parts.addAll(quota(all));
        }
        if (note.isReferenced(Sign.THROTTLED)) {
            parts.addAll(pauses(all));
        }
        return parts;
    }

    private List<CardPart> quota(Throttling all) {
        Colour colour = ClientColours.colour(client);
        Event.QuotaChanged quota = all.quotaOf(note.client(), keyOf(client)).orElse(null);
        if (quota == null) {
            return note.isReferenced(Sign.QUOTA) && !all.dependsOnUser(keyOf(client))
                    ? note.of(
                            Sign.QUOTA,
                            colour,
                            say(note.scene().has(Feature.QUOTA_WORDS) ? "no quota" : "no limit"))
                    : List.of();
        }
        List<CardPart> lines =
                new ArrayList<>(
                        note.wrappedLines(
                                quotaOwnerLabel(quota.entity()), TextStyle.BODY, Colour.TEXT));
        lines.addAll(
                note.wrappedLines(
                        say("%s bytes a second", String.valueOf(quota.value())),
                        TextStyle.STRONG,
                        colour));
        return note.of(Sign.QUOTA, colour, lines);
    }

    private static String quotaOwnerLabel(QuotaEntity entity) {
        if (entity.parts().containsValue(QuotaEntity.DEFAULT)) {
            return say("default quota");
        }
        return say(entity.clientId() == null ? "quota of its user" : "its own quota");
    }

    /// A note that counts how often the client was throttled. It stays after the throttling has
    /// ended.
    private List<CardPart> pauses(Throttling all) {
        long times =
                all.of(client.name())
                        .filter(each -> each.isOf(keyOf(client)))
                        .mapToLong(Throttling.Client::times)
                        .sum();
        if (times == 0) {
            return List.of();
        }
        String text =
                client.kind() == StageClient.Kind.PRODUCER
                        ? say("%s {pause|pauses} so far", grouped(times))
                        : say("got %s empty {answer|answers}, and had to wait", grouped(times));
        return note.of(Sign.THROTTLED, Colour.WARNING_TEXT, text);
    }
}
