package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.UserAction;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

/// Adds a change with a confirmation sentence for each user action that no node or client reports.
final class ActionAnswers {
    private ActionAnswers() {}

    static void add(Event.UserActed event, ChangeLog changes) {
        Message text = text(event.action(), event.name());
        changes.root(event.atMs(), ClusterChange.Kind.ACTION, about(event), text);
        changes.done(Message.of("%s.", text));
    }

    private static Message text(UserAction action, String name) {
        return switch (action) {
            case PAUSED_CLIENT -> Message.of("%s was paused", name);
            case RESUMED_CLIENT -> Message.of("%s was resumed", name);
            case SENT_RECORD -> Message.of("Your record was stored in the topic %s", name);
            case SET_OFFSETS -> Message.of("The offsets of the group %s were reset", name);
            case CHANGED_RIGHTS -> Message.of("The users or their ACLs were changed");
            case ASKED_TO_SEND -> Message.of("%s was asked to send", name);
            case ASKED_TO_ACKNOWLEDGE -> Message.of("%s was asked to acknowledge a record", name);
            case ASKED_TO_BEGIN -> Message.of("%s was asked to begin a transaction", name);
            case ASKED_TO_COMMIT -> Message.of("%s was asked to commit its transaction", name);
            case ASKED_TO_ABORT -> Message.of("%s was asked to abort its transaction", name);
            case ASKED_TO_MOVE -> Message.of("The controller was asked to move %s", name);
            case ASKED_TO_ELECT ->
                    Message.of("The controller was asked to elect a leader for %s", name);
        };
    }

    private static Subject about(Event.UserActed event) {
        return switch (event.action()) {
            case SENT_RECORD -> new Subject.OfTopic(event.name());
            case SET_OFFSETS -> new Subject.OfGroup(event.name());
            case CHANGED_RIGHTS, ASKED_TO_MOVE, ASKED_TO_ELECT -> new Subject.OfCluster();
            case PAUSED_CLIENT,
                    RESUMED_CLIENT,
                    ASKED_TO_SEND,
                    ASKED_TO_ACKNOWLEDGE,
                    ASKED_TO_BEGIN,
                    ASKED_TO_COMMIT,
                    ASKED_TO_ABORT ->
                    new Subject.OfClient(event.name());
        };
    }
}
