package dev.vitrine.picture.signs.rules;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.AclRule;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.scene.ReaderRoom;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.projection.snapshot.Denial;
import dev.vitrine.projection.snapshot.Rights;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Subject;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Who may use a topic, and as whom a consumer has logged in. The cards have lines of their own for
/// that, so this is for the grid.
public final class RightsRule implements SignRule {
    /// More ACLs are only counted.
    private static final int LISTED_MAX = 4;

    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        StageContent content = notes.content();
        if (!isWanted(content) || replica.id().partition() != 0 || !replica.standsForPartition()) {
            return;
        }
        Rights rights = content.snapshot().rights();
        List<AclRule> acls = rights.on(AclRule.TOPIC, replica.id().topic());
        notes.add(
                replica.note(
                        Sign.ACL, ink(acls), Look.PILL, forms(acls, say("ACLs of the topic"))));
        AclRule removed = rights.justRemoved();
        if (removed != null && removed.covers(AclRule.TOPIC, replica.id().topic())) {
            notes.addIfRoom(
                    replica.note(
                            "acl-removed",
                            SignMeaning.of(Sign.NOTE, Ink.WARNING_TEXT, replica.subject()),
                            Look.PILL,
                            say("removed: %s", words(removed))));
        }
    }

    @Override
    public void ofClient(ClientView client, Notes notes) {
        if (!notes.content().isGrid() || !client.consumes() || client.produces()) {
            return;
        }
        Rights rights = notes.content().snapshot().rights();
        String user = rights.users().get(client.name());
        Subject subject = new Subject.OfClient(client.name());
        if (rights.denials().get(client.name()) instanceof Denial.OfLogin failed
                && !failed.user().isEmpty()) {
            notes.addIfNamed(
                    Note.of(
                            "user-" + client.name(),
                            Look.STRONG,
                            SignMeaning.of(Sign.USER, Ink.DANGER_TEXT, subject),
                            say("claims to be %s", failed.user()),
                            failed.user()));
        } else if (user != null && notes.content().options().isLesson()) {
            notes.add(
                    Note.of(
                            "user-" + client.name(),
                            Look.STRONG,
                            SignMeaning.of(Sign.USER, Ink.ACCENT, subject),
                            say("logged in as %s", user),
                            say("user %s", user),
                            user));
        }
    }

    /// For the heading of a group.
    public static Optional<Note> ofGroup(StageContent content, String group) {
        List<AclRule> acls = content.snapshot().rights().on(AclRule.GROUP, group);
        SignMeaning meaning = SignMeaning.of(Sign.ACL, ink(acls), new Subject.OfGroup(group));
        return isWanted(content)
                ? Optional.of(
                        content.note(
                                "acl-group-" + group,
                                Look.STRONG,
                                meaning,
                                forms(acls, say("ACLs"))))
                : Optional.empty();
    }

    private static boolean isWanted(StageContent content) {
        return content.isGrid()
                && content.options().isLesson()
                && ReaderRoom.hasAclLine(content)
                && content.options().explains(Term.ACL);
    }

    private static Ink ink(List<AclRule> acls) {
        return acls.isEmpty()
                ? Ink.WARNING_TEXT
                : acls.stream().allMatch(AclRule::allows) ? Ink.GOOD_TEXT : Ink.TEXT;
    }

    private static String[] forms(List<AclRule> acls, String title) {
        String count = acls.isEmpty() ? say("no ACL") : say("%s {ACL|ACLs}", acls.size());
        if (acls.isEmpty() || acls.size() > LISTED_MAX) {
            return new String[] {count};
        }
        String all = acls.stream().map(RightsRule::words).collect(Collectors.joining(", "));
        return new String[] {title + ": " + all, all, count};
    }

    public static String words(AclRule acl) {
        return say(
                acl.allows() ? "%s may %s" : "%s may not %s",
                acl.user(),
                AclRule.wordOf(acl.operation()));
    }
}
