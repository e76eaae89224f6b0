package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.SignMeaning;

import org.jspecify.annotations.Nullable;

import java.util.stream.Stream;

/// Decides which subjects get extra details: those that a text refers to, that the user has
/// selected, or that are part of a trouble. A lesson chooses its signs by its references, so in a
/// lesson this class decides only about followers and wires.
public record ShownDetails(StageScene scene, ViewState.Attention attention) {
    /// A lag up to this is usual between two commits.
    private static final long USUAL_LAG_MAX = 4;

    /// Whether the user has asked for all details.
    public boolean areAll() {
        return attention.showsAll();
    }

    /// Whether the legend and other labels that are always true are shown.
    public boolean ofStage() {
        return areAll() || scene.options().isLesson();
    }

    public boolean ofNode(int node) {
        return ofStage() || isWanted(new Subject.OfNode(node));
    }

    public boolean ofClient(String name) {
        return ofStage() || isWanted(new Subject.OfClient(name));
    }

    /// Whether a group gets details. Selecting one of its consumers also counts.
    public boolean ofGroup(String name) {
        if (ofStage() || isWanted(new Subject.OfGroup(name))) {
            return true;
        }
        return owner(attention.selection()) instanceof Subject.OfClient(String client)
                && scene.groups().stream()
                        .filter(group -> group.name().equals(name))
                        .flatMap(group -> group.members().stream())
                        .anyMatch(member -> member.clientId().equals(client));
    }

    /// Whether a lag gets its number. The bar always shows it.
    public boolean ofLag(String group, long lag) {
        return lag > USUAL_LAG_MAX || ofGroup(group);
    }

    /// Whether the leader shows values and its high watermark.
    public boolean ofLeader(TopicPartition id) {
        return ofStage() || isWanted(id);
    }

    /// Whether the followers' cells show their records' texts. A lesson about brokers compares
    /// them.
    public boolean ofFollowers(TopicPartition id) {
        return areAll()
                || isWanted(id)
                || (scene.options().isLesson()
                        && (!scene.isFocused() || scene.chapterNeeds().needsBrokers()));
    }

    /// Whether the wires of a row are thick.
    public boolean ofWires(TopicPartition id) {
        return areAll() || isWanted(id);
    }

    /// Whether a node or a client has all its buttons.
    public boolean ofControls(Subject thing) {
        return areAll()
                || thing.equals(owner(attention.pointedAt()))
                || thing.equals(owner(attention.selection()));
    }

    /// Whether a sign that a layout draws itself gets an element of its own, for a text to point
    /// at.
    public boolean ofSign(SignMeaning meaning) {
        return scene.refersTo(meaning);
    }

    /// Whether a sign without room becomes a callout.
    public boolean ofCallout(Sign sign) {
        return scene.refersTo(sign);
    }

    /// Whether a client's barrier has its words even if another barrier has the same.
    public boolean ofEachBarrier(String client) {
        return scene.refersTo(new Subject.OfClient(client));
    }

    /// Whether a producer's pile must be large enough to read.
    public boolean ofPile(Subject producer) {
        return scene.refersTo(Sign.KEPT, producer);
    }

    /// Whether a chart says which member has just joined a group.
    public boolean ofNewMember(Subject group) {
        return !scene.isFocused() || scene.refersTo(Sign.NEW_MEMBER, group);
    }

    private boolean isWanted(TopicPartition id) {
        Subject partition = new Subject.OfPartition(id.topic(), id.partition());
        return isWanted(partition) || isWanted(new Subject.OfTopic(id.topic()));
    }

    private boolean isWanted(Subject thing) {
        return thing.equals(owner(attention.selection()))
                || scene.refersTo(thing)
                || scene.troubles().needsDetailsOf(thing);
    }

    /// A replica stands for its partition, and a member for its client.
    private @Nullable Subject owner(@Nullable Subject thing) {
        return switch (thing) {
            case Subject.OfReplica(String topic, int number, int _) ->
                    new Subject.OfPartition(topic, number);
            case Subject.OfMember(String group, String id) ->
                    Stream.ofNullable(scene.snapshot().group(group))
                            .flatMap(each -> each.members().stream())
                            .filter(each -> each.memberId().equals(id))
                            .<Subject>map(each -> new Subject.OfClient(each.clientId()))
                            .findFirst()
                            .orElse(thing);
            case null, default -> thing;
        };
    }

    /// Whether there is a line along which the followers of a partition copy.
    public boolean ofCopying(TopicPartition id) {
        return scene.options().isLesson()
                ? scene.refersTo(Sign.COPY_LINE)
                : ofWires(id) || scene.episode().isCopied(id);
    }

    /// Whether the leader's log has a mark at the high watermark.
    public boolean ofHighWatermark(TopicPartition id) {
        return scene.options().isLesson()
                ? scene.chapterRefersTo(Sign.HIGH_WATERMARK)
                : ofLeader(id);
    }
}
