package dev.vitrine.picture.scene;

import static dev.vitrine.picture.scene.StageContent.explained;
import static dev.vitrine.picture.scene.StageContent.named;
import static dev.vitrine.picture.scene.StageContent.namedInChapter;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.lesson.Term;

import java.util.function.Predicate;

/// The optional parts of the picture, each with the scenes that get it. A layout asks
/// [StageScene#has], and never asks who is watching.
@SuppressWarnings("ImmutableEnumChecker") // The conditions have no state.
public enum Feature {
    // ---- the whole stage ------------------------------------------------------------------------

    /// Buttons that change the cluster or the view.
    CONTROLS(StageScene::isExplored),

    /// Names, records and wires that a click selects.
    LINKS(StageScene::isExplored),

    /// A frame around the selected thing.
    SELECTION(StageContent::isFreePlay),

    /// What the step does not point at is pale.
    DIMMING(StageContent::isLesson),

    /// The line below the brokers has the buttons of the student's turn, and no legend.
    TURN_BUTTONS(StageContent::isLesson),

    /// A note on the requests that wait.
    TRAFFIC_NOTE(StageContent::isFreePlay),

    /// Room for what may come later in the chapter, so that nothing moves.
    STEADY_ROOM(StageContent::isLesson),

    /// Signs that no text refers to.
    UNNAMED_SIGNS(scene -> !scene.isFocused()),

    /// A log has the name of its partition, and not only that of its topic.
    PARTITION_NAMES(explained(Term.PARTITION)),

    /// States and counts in a beginner's words, without ages and Kafka's messages.
    PLAIN_WORDS(StageContent::isLesson),

    /// The chart of groups side by side replaces the brokers.
    GROUPS_CHART(StageContent::asksForGroupsChart),

    // ---- cards or grid --------------------------------------------------------------------------

    /// The grid, unless there is only one partition.
    GRID_FIRST(StageContent::isFreePlay),

    /// Named cells matter more than seeing all rows at once.
    CELLS_BEFORE_ROWS(StageContent::isLesson),

    /// The cells of cards get larger where there is room.
    GROWING_CELLS(StageContent::isLesson),

    /// Small cells have names and signs where there is room.
    NAMED_SMALL_CELLS(StageScene::isExplored),

    /// Cells that a text can point at.
    NAMED_RECORDS(scene -> scene.references().anyMatch(ReferencedRows::needsCells)),

    // ---- brokers --------------------------------------------------------------------------------

    /// A wide card has a larger name and a larger button.
    LARGE_HEADINGS(StageContent::isLesson),

    /// More buttons than the one that kills or restarts.
    ALL_BROKER_BUTTONS(StageContent::isFreePlay),

    /// A card counts its partitions.
    BROKER_SUMMARIES(StageContent::isFreePlay),

    /// A card has its rack as a sign.
    RACK_PILLS(StageContent::isLesson),

    /// A broker says that one of its replicas is out of sync.
    LAGGING_BADGES(explained(Term.ISR).and(StageContent::isFreePlay)),

    /// A broker says that the controller has fenced it.
    CONTROLLER_WORDS(explained(Term.CONTROLLER)),

    // ---- rows of the grid -----------------------------------------------------------------------

    /// The texts choose the large rows, and not the selection.
    NAMED_ROWS(StageContent::isLesson),

    /// A narrow stage keeps the clients beside the rows, if it is wide enough.
    WHOLE_ROWS(StageContent::isFreePlay),

    /// A topic has its name above its rows, even if they are large.
    TOPIC_HEADINGS(StageScene::isExplored),

    /// The brokers' network, below their columns.
    NETWORK(StageContent::isFreePlay),

    /// The names of the rows are wide enough to say how many replicas a write needs.
    ROOM_FOR_ISR_MINIMUM(scene ->
            scene.chapterRefersTo(Sign.ISR) && scene.willExplain(Term.MIN_INSYNC_REPLICAS)),

    /// A row lists its replicas.
    REPLICA_LISTS(named(Sign.REPLICA_LIST)),

    /// The cards leave room at their right for such lists.
    ROOM_FOR_REPLICA_LISTS(namedInChapter(Sign.REPLICA_LIST)),

    /// A partition that is being moved has such a list.
    LISTS_OF_MOVES(explained(Term.REASSIGNMENT).and(StageContent::isLesson)),

    /// A row has its pile even while an episode is about other rows.
    ALL_PILES(named(Sign.KEPT)),

    // ---- logs -----------------------------------------------------------------------------------

    /// Records above the high watermark have a look of their own.
    UNCOPIED_RECORDS(explained(Term.REPLICA)),

    /// Dotted cells for records to come. In free play, the legend gives them another meaning.
    EMPTY_PLACES(StageContent::isLesson),

    /// Cells keep their width while records come.
    STEADY_CELLS(StageContent::isLesson),

    /// Logs with small cells have notes and signs, too.
    NOTES_AT_SMALL_CELLS(StageContent::isLesson),

    /// A log has the marks of the selected group only.
    MARKS_OF_ONE_GROUP(StageContent::isFreePlay),

    /// A group without marks has its named notes in its column.
    NOTES_OF_OTHER_GROUPS(scene -> !scene.stepReferences().isEmpty()),

    /// Several logs have the words for the high watermark and for positions.
    SIGNS_AT_EACH_LOG(StageContent::isLesson),

    /// A log has the words for the barrier on its copy wire.
    BARRIER_WORDS(StageContent::isLesson),

    /// A short log without a line for offsets has its last offset.
    FIRST_OFFSETS(named(Sign.OFFSETS)),

    /// A wide cell may have its offset at its left.
    OFFSETS_IN_CELLS(scene ->
            !scene.chapterRefersTo(SignTrait.BRINGS_DELETED_RECORDS)
                    && !scene.chapterRefersTo(Sign.OUT_OF_DATE)),

    /// A row of the grid has the colours of its leader epochs.
    EPOCH_COLOURS(namedInChapter(Sign.EPOCH_RECORDS)),

    /// The leader's segments have boxes.
    SEGMENT_BOXES(scene -> scene.chapterRefersTo(SignTrait.BRINGS_SEGMENTS)),

    /// Deleted records keep their cells.
    DELETED_CELLS(scene -> scene.chapterRefersTo(SignTrait.BRINGS_DELETED_RECORDS)),

    /// A log says why its records or an ACL are gone.
    REASONS_FOR_DELETION(StageContent::isLesson),

    /// That reason may be retention.
    RETENTION_WORDS(explained(Term.RETENTION)),

    /// That reason may be compaction.
    COMPACTION_WORDS(explained(Term.COMPACTION)),

    /// Labels may speak of segments.
    SEGMENT_WORDS(explained(Term.SEGMENT)),

    // ---- wires ----------------------------------------------------------------------------------

    /// A line for each connection, in place of a wire with signs.
    EACH_LINK(StageContent::hasInternals),

    /// A ring for each message that waits on a wire.
    HELD_FRAMES(scene -> scene.options().showsAll()),

    /// A broker counts the messages that wait for it.
    HELD_COUNTS(StageContent::hasInternals),

    /// Messages also wait visibly if only the time stands still.
    FRAMES_OF_PAUSES(StageContent::isFreePlay),

    /// The consumers' wires are long enough for a label.
    ROOM_FOR_BARRIERS(StageContent::namesBarrierAtConsumer),

    // ---- clients --------------------------------------------------------------------------------

    /// Every client and group is there, and an empty column says so.
    ALL_CLIENTS(StageContent::hasInternals),

    /// Outside clients that only look get the room that is left.
    VISITORS(StageScene::isExplored),

    /// Cards shrink to one line, or to a count.
    COMPACT_CLIENTS(StageContent::hasInternals),

    /// Settings, isolation level, stale metadata and long tooltips.
    CLIENT_DETAILS(StageContent::hasInternals),

    /// A card explains what its client does, and why.
    CLIENT_NOTES(StageContent::hidesInternals),

    /// A producer has its state as a pill.
    PRODUCER_STATES(StageContent::isFreePlay),

    /// The producers stand beside the first rows, even before there is one.
    PRODUCERS_AT_TOP(StageContent::isFreePlay),

    /// A consumer counts what it has read first, or what it has processed.
    COUNTS_OF_WORK(StageContent::isLesson),

    /// Labels may speak of heartbeats.
    HEARTBEAT_WORDS(explained(Term.HEARTBEAT)),

    /// Labels may speak of keys.
    KEY_WORDS(explained(Term.KEY)),

    /// Labels may speak of batches.
    BATCH_WORDS(explained(Term.BATCH)),

    /// Labels may speak of metadata.
    METADATA_WORDS(explained(Term.METADATA)),

    /// Labels may speak of transactions.
    TRANSACTION_WORDS(explained(Term.TRANSACTION)),

    /// Labels may speak of idempotence.
    IDEMPOTENCE_WORDS(explained(Term.IDEMPOTENCE)),

    /// A producer names its acks.
    ACKS_SETTING(explained(Term.ACKS)),

    /// It may explain them with the in-sync replicas.
    ISR_WORDS(explained(Term.ISR)),

    /// A list of replicas marks the preferred leader.
    PREFERRED_LEADERS(explained(Term.PREFERRED_LEADER)),

    /// Labels may speak of quotas.
    QUOTA_WORDS(explained(Term.QUOTA)),

    /// A static member has its instance id.
    INSTANCE_IDS(explained(Term.STATIC_MEMBER)),

    /// A consumer names the setting that has reset its offset.
    RESET_SETTING(explained(Term.AUTO_OFFSET_RESET)),

    /// A producer has its epoch, and says that it is fenced.
    PRODUCER_EPOCHS(explained(Term.FENCED_PRODUCER)),

    /// A producer's card has room for its acks from the chapter's start.
    ROOM_FOR_ACKS(scene -> scene.willExplain(Term.ACKS)),

    /// A consumer's card has room for its partitions from the chapter's start.
    ROOM_FOR_PARTITIONS(scene -> scene.willExplain(Term.PARTITION)),

    // ---- groups ---------------------------------------------------------------------------------

    /// Consumers stand in the named frame of their group.
    GROUP_FRAMES(explained(Term.CONSUMER_GROUP)),

    /// That frame has its room from the chapter's start.
    ROOM_FOR_GROUP_FRAMES(scene -> scene.willExplain(Term.CONSUMER_GROUP)),

    /// A group always has its state, generation and lag.
    GROUP_DETAILS(StageContent::hasInternals),

    /// A group always names its protocol.
    PROTOCOL_AT_REST(StageScene::isExplored),

    /// A group shows that it rebalances.
    REBALANCE_STATE(explained(Term.REBALANCE)),

    /// A plan names its generation.
    GENERATION_WORDS(explained(Term.GENERATION)),

    /// A member has the partitions that the coordinator has given it, even before it knows.
    COORDINATORS_VIEW(StageContent::hasInternals),

    /// Each row of a group has a bar, with its notes.
    ALL_BARS(StageContent::isFreePlay),

    /// Each row has a bar, because the chapter is about amounts.
    BARS_FOR_AMOUNTS(scene -> scene.chapterRefersTo(SignTrait.BRINGS_LAG_BARS)),

    /// A tooltip computes a partition's lag.
    LAG_TIPS(explained(Term.LAG).and(explained(Term.HIGH_WATERMARK))),

    /// Lag counts from the commit, and is shown although no text names it.
    ALL_LAGS(StageContent::isFreePlay),

    /// A member's card names its rows.
    ROW_NAMES_ON_MEMBERS(explained(Term.PARTITION).and(StageContent::isLesson)),

    /// The card of a share group has the notes of each member.
    NOTES_OF_SHARING_MEMBERS(StageContent::isLesson),

    /// A share group and a consumer group look different.
    KINDS_OF_GROUPS(StageContent::isLesson),

    /// A program's card speaks of each of its consumers.
    SINGLE_READERS(StageContent::isLesson);

    final Predicate<StageScene> isWanted;

    Feature(Predicate<StageScene> isWanted) {
        this.isWanted = isWanted;
    }
}
