package dev.vitrine.model.projection.news;

import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.List;

/// Says each kind of message in plain words. The stage and the exports use these.
public final class ArrowText {
    private ArrowText() {}

    /// What the sender says.
    public static Message of(Arrow arrow) {
        Message words = of(arrow.kind(), arrow.content());
        return arrow.count() == 1 ? words : Message.of("%s, %s times", words, arrow.count());
    }

    /// One label for arrows of one kind.
    public static Message of(List<Arrow> arrows) {
        return of(
                arrows.getFirst().kind(),
                arrows.stream().map(Arrow::content).reduce(Arrow.Content::and).orElseThrow());
    }

    public static Message of(Arrow.Kind kind, Arrow.Content content) {
        List<Subject> ids =
                content.about().stream().filter(Subject.OfPartition.class::isInstance).toList();
        boolean isOne = ids.size() == 1 && content.number() != Arrow.Content.SEVERAL;
        Message about = PhaseWords.names(ids.isEmpty() ? content.about() : ids);
        Message few = ids.size() > 2 ? Message.of("partitions") : about;
        long number = content.number();
        return switch (kind) {
            case FAILED_WRITE -> Message.of("a write fails");
            case FAILED_FETCH -> Message.of("a fetch fails");
            case FAILED_METADATA_FETCH -> Message.of("no news from the controller");
            case WANTS_TO_STOP -> Message.of("I want to stop");
            case ASKS_FOR_VOTE -> Message.of("vote for me");
            case VOTE -> Message.of("you have my vote");
            case HEARTBEAT -> Message.of("I am alive");
            case DECISION -> decision(ids, about, content);
            case NOT_LEADER -> Message.of("I am not the leader");
            case WHO_LEADS -> isOne ? Message.of("who leads %s?", about) : Message.of("who leads?");
            case LEADER ->
                    isOne
                            ? Message.of("broker %s leads %s", number, about)
                            : Message.of("the new leaders");
            case WRITE -> Message.of("store these records");
            case FETCH ->
                    isOne
                            ? Message.of("send me records of %s", about)
                            : Message.of("send me records");
            case WHO_COORDINATES -> Message.of("who coordinates %s?", about);
            case COORDINATOR ->
                    number < 0
                            ? Message.of("the new coordinators")
                            : Message.of("broker %s coordinates %s", number, about);
            case STILL_MEMBER -> Message.of("I am a member of %s", about);
            case REGISTRATION -> Message.of("I am back");
            case FETCH_FROM ->
                    isOne
                            ? Message.of("send me records from offset %s", number)
                            : Message.of("send me records");
            case CUT_AT ->
                    isOne
                            ? Message.of("our logs part at offset %s", number)
                            : Message.of("where our logs part");
            case COPIES -> isOne ? Message.of("records of %s", about) : Message.of("records");
            case IN_SYNC -> Message.of("count broker %s as in sync", about);
            case JOIN -> Message.of("I want to join");
            case LEAVE -> Message.of("I leave");
            case PARTITION_COUNT -> Message.of("%s has %s {2$partition|partitions}", about, number);
            case JOIN_AGAIN -> Message.of("join again");
            case YOU_ASSIGN -> Message.of("you compute the assignment");
            case WHOLE_ASSIGNMENT -> Message.of("the assignment for all");
            case OWN_PARTITIONS ->
                    isOne ? Message.of("you have %s", about) : Message.of("your partitions");
            case GIVE_UP -> Message.of("give up %s", few);
            case GIVEN_UP -> Message.of("I have given up %s", few);
            case WHICH_OFFSETS -> Message.of("where do I go on?");
            case OFFSETS -> Message.of("the committed offsets");
            case STORE_RECORD ->
                    content.text().isEmpty()
                            ? Message.of("store this record")
                            : Message.of("store “%s”", content.text());
            case REFUSAL -> Message.of("refused: %s", content.text());
            case RECORD ->
                    content.text().isEmpty()
                            ? Message.of("the record at offset %s", number)
                            : Message.of("“%s”, offset %s", content.text(), number);
            case HAS_RECORD -> Message.of("I have offset %s", number);
            case STORED -> Message.of("stored at offset %s", number);
            case COMMIT ->
                    number < 0
                            ? Message.of("the next offset")
                            : Message.of("%s goes on at offset %s", about, number);
        };
    }

    private static Message decision(List<Subject> ids, Message about, Arrow.Content content) {
        if (ids.isEmpty()) {
            return content.about().isEmpty()
                    ? Message.of("the decision")
                    : Message.of("broker %s is out", about);
        } else if (content.number() == Arrow.Content.NOBODY) {
            return Message.of("no new leader");
        }
        return ids.size() == 1 && content.number() >= 0
                ? Message.of("broker %s leads %s", content.number(), about)
                : Message.of("the new leaders");
    }
}
