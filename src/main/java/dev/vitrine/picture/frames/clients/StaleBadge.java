package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.ClientMetadata;
import dev.vitrine.model.projection.snapshot.ClientMetadata.About;
import dev.vitrine.model.projection.snapshot.ClientMetadata.Stale;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardBadge;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/// A badge on a client's card that says that its metadata is outdated. The badge stays for a while
/// after the update, so that even a short stale period is visible.
public record StaleBadge(String client, boolean over, String text, String tip) {
    /// How long the card shows that a client had a wrong leader.
    static final long OVER_SHOWN_MS = 3_000;

    private static final int LINES_MAX = 5;

    /// The badge on the stage. A client reports its metadata a moment after it has used it, so a
    /// client that has turned to the new leader is not called outdated.
    public static @Nullable StaleBadge of(StageScene scene, String client) {
        Snapshot now = scene.snapshot();
        ClientMetadata metadata = now.metadataOf(client);
        if (metadata == null || scene.episode().isFollowing(client)) {
            return null;
        }
        OptionalLong notToldSinceMs =
                metadata.stale().stream()
                        .filter(each -> each.about() == About.LEADER)
                        .mapToLong(Stale::sinceMs)
                        .max();
        boolean isLearning =
                notToldSinceMs.isEmpty()
                        ? scene.episode().isRebalance()
                        : scene.episode().hasFollowed(client, notToldSinceMs.getAsLong());
        return isLearning ? null : of(now, client, scene.nowMs());
    }

    public static @Nullable StaleBadge of(Snapshot snapshot, String client, long nowMs) {
        ClientMetadata metadata = snapshot.metadataOf(client);
        if (metadata == null) {
            return null;
        }
        if (metadata.isStale()) {
            boolean leader = metadata.stale().getFirst().about() == About.LEADER;
            String text = say(leader ? "not told yet" : "outdated");
            return new StaleBadge(client, false, text, tip(metadata.stale(), nowMs));
        }
        List<Stale> lately =
                metadata.healed().stream()
                        .filter(each -> each.about() == About.LEADER)
                        .filter(each -> nowMs - each.untilMs() < OVER_SHOWN_MS)
                        .toList();
        return lately.isEmpty()
                ? null
                : new StaleBadge(client, true, say("updated"), tip(lately, nowMs));
    }

    private static String tip(List<Stale> stale, long nowMs) {
        String lines =
                stale.stream()
                        .limit(LINES_MAX)
                        .map(each -> text(each, nowMs))
                        .collect(Collectors.joining("\n"));
        int more = stale.size() - LINES_MAX;
        return more <= 0 ? lines : say("%s\nand %s more", lines, more);
    }

    /// `thinks the leader of orders-0 is 1, but it is 2 (for 1.2 s)`
    static String text(Stale stale, long nowMs) {
        boolean over = stale.isOver();
        String lasts = NumberFormats.duration(stale.forMs(nowMs));
        return stale.about() == About.LEADER
                ? say(
                        over
                                ? "thought the leader of %s was %s, but it was %s (for %s)"
                                : "thinks the leader of %s is %s, but it is %s (for %s)",
                        stale.id(),
                        stale.believed(),
                        stale.truth(),
                        lasts)
                : say(
                        over
                                ? "thought it owned %s, but it owned %s (for %s)"
                                : "thinks it owns %s, but it owns %s (for %s)",
                        stale.believed(),
                        stale.truth(),
                        lasts);
    }

    CardBadge badge() {
        return new CardBadge(
                text,
                over ? TextStyle.SMALL : TextStyle.SMALL_STRONG,
                over ? Colour.MUTED : Colour.WARNING_TEXT,
                Paint.of(over ? Colour.CARD_BORDER : Colour.WARNING),
                over ? Shape.Dash.DASHED : Shape.Dash.SOLID,
                CardBadge.Form.BADGE,
                this::element);
    }

    private DrawnElement element(Box box) {
        return new DrawnElement(
                "stale-" + client,
                DrawnElement.Role.BADGE,
                text,
                over ? "WAS_STALE" : "STALE",
                tip,
                box,
                new Subject.OfClient(client));
    }
}
