package dev.vitrine.picture.signs.marks;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.AclRule;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Rights;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.MarkRoom;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Draws the ACLs of a topic or a group as pills.
public record AclMarks(DrawingBuilder drawing, StageScene scene) {
    private static final double GAP = 6;
    private static final int IN_ROW_MAX = 8;

    /// Lists the ACLs of a topic below its first partition, and counts the ACLs that do not fit. A
    /// lesson also shows the ACL that was just removed.
    void ofTopic(LinesAroundLog lines, Box line) {
        TopicPartition id = lines.log().row().log().id();
        if (id.partition() != 0 || !MarkRoom.hasAclLine(scene) || !scene.shows(Sign.ACL)) {
            return;
        }
        Rights rights = scene.snapshot().rights();
        List<AclRule> acls = rights.on(AclRule.TOPIC, id.topic());
        List<Words> all = new ArrayList<>(acls.isEmpty() ? counted(acls) : named(acls));
        if (!lines.take(line)) {
            lines.addIfReferenced(
                    scene.note(
                            lines.log().row().id("acl"),
                            Note.Look.PILL,
                            SignMeaning.of(Sign.ACL, all.getFirst().colour(), lines.replica()),
                            all.stream()
                                    .limit(IN_ROW_MAX)
                                    .map(Words::text)
                                    .collect(Collectors.joining(", ")),
                            counted(acls).getFirst().text()));
            return;
        }
        double y = line.centreY();
        double x =
                drawing.label(
                                lines.track().box().x(),
                                y,
                                say("ACLs"),
                                TextStyle.STRONG,
                                Colour.TEXT,
                                lines.track().on())
                        + GAP;
        double room = line.right() - x + GAP;
        for (int shown = Math.min(all.size() - 1, IN_ROW_MAX);
                shown >= 0 && width(all) > room;
                shown--) {
            all.subList(shown, all.size()).clear();
            all.add(new Words("+" + (acls.size() - shown), Colour.MUTED));
        }
        AclRule removed = rights.justRemoved();
        if (removed != null
                && removed.covers(AclRule.TOPIC, id.topic())
                && scene.has(Feature.REASONS_FOR_DELETION)) {
            all.add(new Words(say("removed: %s", label(removed)), Colour.WARNING_TEXT));
        }
        for (int i = 0; i < all.size() && width(all.subList(0, i + 1)) <= room; i++) {
            Words each = all.get(i);
            Box box =
                    drawing.pill(
                            x + drawing.pillWidth(each.text()) / 2,
                            y,
                            each.text(),
                            each.colour(),
                            false);
            drawing.sign(
                    lines.log().row().id("acl") + "-" + i,
                    each.text(),
                    box,
                    SignMeaning.of(Sign.ACL, each.colour(), lines.replica()));
            x = box.right() + GAP;
        }
    }

    public record Words(String text, Colour colour) {}

    private double width(List<Words> all) {
        return all.stream().mapToDouble(each -> drawing.pillWidth(each.text()) + GAP).sum();
    }

    public static List<Words> counted(List<AclRule> acls) {
        return List.of(
                acls.isEmpty()
                        ? new Words(say("no ACL"), Colour.WARNING_TEXT)
                        : new Words(say("%s {ACL|ACLs}", acls.size()), Colour.MUTED));
    }

    public static List<Words> named(List<AclRule> acls) {
        return acls.stream()
                .map(acl ->
                        new Words(label(acl), acl.allows() ? Colour.GOOD_TEXT : Colour.DANGER_TEXT))
                .toList();
    }

    private static String label(AclRule acl) {
        return say(
                acl.allows() ? "%s may %s" : "%s may not %s",
                acl.user(),
                AclRule.wordOf(acl.operation()));
    }
}
