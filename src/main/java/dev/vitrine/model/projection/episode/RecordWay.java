package dev.vitrine.model.projection.episode;

import static java.util.Objects.requireNonNull;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.ShareChange;
import dev.vitrine.model.projection.episode.EpisodeDraft.PhaseDraft;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.PhaseDetail.OfRecord;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;

/// Computes the way of one record as an episode, from the events around and after its append. It
/// uses only what brokers saw, so it also works for a record of an outside program.
public final class RecordWay {
    /// No episode of a snapshot has this id.
    public static final long ID = Long.MAX_VALUE;

    private final EpisodeLog log = new EpisodeLog();
    private final Exchanges exchanges = new Exchanges();
    private final EpisodeDraft episode;
    private final Subject partition;
    private final int leaderEpoch;
    private final LongFunction<Snapshot> past;
    private OfRecord record;

    /// The nodes whose logs have the record now.
    private final Set<Integer> holders = new TreeSet<>();

    /// The followers that have the record, and have not told the leader yet.
    private final Set<Integer> unconfirmed = new TreeSet<>();

    /// The groups, and the consumers without one, that have got the record.
    private final Set<Subject> readers = new HashSet<>();

    /// The clients that have fetched the record. A reader is the group of such a client, if it has
    /// one.
    private final Set<Subject> fetchers = new HashSet<>();

    private final Set<String> committed = new TreeSet<>();

    /// Before the append: for each client, its last write to the partition, if that was refused.
    private final Map<String, Exchange> refused = new TreeMap<>();

    /// The newest write of the record, until it is answered.
    private @Nullable Exchange write;

    private Event.@Nullable RecordsAppended append;
    private long producerId = Event.Sender.NO_PRODUCER_ID;

    /// The node that has appended the record, or a later leader.
    private int leader;

    /// The newest leader that any replica has reported. It may have replaced the node that appends.
    private Event.@Nullable ReplicaRoleTaken elected;

    private boolean isAborted;

    /// @param record without its `acks`
    /// @param past the state after a number of events
    public RecordWay(OfRecord record, int leaderEpoch, LongFunction<Snapshot> past) {
        this.record = record;
        this.leaderEpoch = leaderEpoch;
        this.past = past;
        partition = Subject.of(record.id());
        episode = new EpisodeDraft(log, ID, Episode.Kind.RECORD, partition);
    }

    /// Empty if no event has the record's append.
    public Optional<Episode> episode() {
        return episode.episode();
    }

    /// @param events the number of events up to this one
    public void apply(Event event, long events) {
        log.moveTo(events, Math.max(log.nowMs(), event.atMs()));
        Exchange exchange = exchanges.apply(event, log.now());
        switch (event) {
            case Event.RecordsAppended e when isOwn(e.topic(), e.partition()) -> appended(e);
            case Event.ReplicaRoleTaken e
                    when isOwn(e.topic(), e.partition())
                            && e.leader() >= 0
                            && e.leaderEpoch()
                                    > (elected == null ? leaderEpoch : elected.leaderEpoch()) -> {
                elected = e;
                leader = e.leader();
            }
            case Event.ResponseSent e when exchange != null && exchange.isOfClient() ->
                    answered(exchange, e);
            default -> {
                if (append != null) {
                    afterAppend(event);
                }
            }
        }
    }

    private void afterAppend(Event event) {
        switch (event) {
            case Event.FollowerAdvanced e when isOwn(e.topic(), e.partition()) -> advanced(e);

            case Event.DuplicateBatchReceived e
                    when covers(e.topic(), e.partition(), e.baseOffset(), e.lastOffset())
                            && holders.contains(e.node()) ->
                    sentAgain(Step.RECORD_IS_SENT_AGAIN, e.node());
            case Event.LogTransactionChanged e when isOwn(e.topic(), e.partition()) ->
                    transactionChanged(e);
            case Event.ShareRecordsChanged e when isOwn(e.topic(), e.partition()) ->
                    shareChanged(e);
            case Event.OffsetCommitted e when isOwn(e.topic(), e.partition()) -> committed(e);
            case Event.LogTruncated e
                    when isOwn(e.topic(), e.partition())
                            && e.toOffset() <= record.offset()
                            && holders.remove(e.node()) ->
                    enter(Step.RECORD_IS_TRUNCATED).by(new Subject.OfNode(e.node()));
            case Event.RecordsLost e
                    when covers(e.topic(), e.partition(), e.baseOffset(), e.lastOffset())
                            && elected != null
                            && !holders.contains(elected.leader())
                            && !episode.has(Step.RECORD_IS_LOST) ->
                    enter(Step.RECORD_IS_LOST);
            case Event.ReplicaDeleted e when isOwn(e.topic(), e.partition()) ->
                    holders.remove(e.node());
            default -> {}
        }
    }

    private boolean isOwn(String topic, int number) {
        return number == record.id().partition() && topic.equals(record.id().topic());
    }

    private boolean covers(String topic, int number, long first, long last) {
        return isOwn(topic, number) && first <= record.offset() && record.offset() <= last;
    }

    private PhaseDraft enter(Step step) {
        return enter(step, leader);
    }

    private PhaseDraft enter(Step step, int broker) {
        PhaseDraft phase = episode.enter(step, broker).with(record);
        phase.move(record.id(), null, null);
        return phase;
    }

    private Arrow.Content content(long number) {
        return new Arrow.Content(List.of(partition), number, record.key());
    }

    private void appended(Event.RecordsAppended event) {
        boolean isIt =
                event.leaderEpoch() == leaderEpoch
                        && covers(
                                event.topic(),
                                event.partition(),
                                event.baseOffset(),
                                event.lastOffset());
        if (append == null) {
            if (isIt) {
                stored(event);
            }
        } else if (event.checksum() > 0 && event.checksum() == append.checksum()) {
            sentAgain(Step.RECORD_IS_STORED_AGAIN, event.node());
        } else if (event.checksum() == 0
                && holders.contains(leader)
                && covers(event.topic(), event.partition(), event.baseOffset(), event.lastOffset())
                && holders.add(event.node())) {
            enter(Step.RECORD_IS_COPIED).by(new Subject.OfNode(event.node()));
            unconfirmed.add(event.node());
            exchanges
                    .newest(each -> each.isFetchOfFollower(event.node(), leader))
                    .ifPresent(
                            it -> it.addTo(episode, Arrow.Kind.RECORD, content(record.offset())));
        }
    }

    private void stored(Event.RecordsAppended event) {
        append = event;
        leader = event.node();
        holders.add(leader);
        write = openWrite(leader);
        Exchange request = write;
        if (request != null) {
            Event.Sender sender = request.request.sender();
            if (sender != null) {
                producerId = sender.producerId();
                record =
                        new OfRecord(
                                record.id(),
                                record.offset(),
                                record.key(),
                                record.keyFit(),
                                record.partitions(),
                                sender.acks());
            }
            addBeginning(request);
        }
        PhaseDraft phase = enter(Step.RECORD_IS_APPENDED);
        if (request != null) {
            addOfClient(phase, request, Arrow.Kind.STORE_RECORD, content(Arrow.Content.NO_NUMBER));
        }
    }

    /// Adds the choice of the partition, and the producer's try before, if that was refused.
    private void addBeginning(Exchange request) {
        Exchange before = refused.get(request.request.clientId());
        boolean isRetry =
                before != null
                        && before.request.bytes() == request.request.bytes()
                        && isOlderThan(request, before.askedAt);
        Exchange first = isRetry ? requireNonNull(before) : request;
        episode.add(
                        Step.RECORD_GETS_PARTITION,
                        new Episode.Mark(first.askedAt.events() - 1, first.askedAt.atMs()),
                        leader)
                .with(record)
                .by(named(first).asker())
                .move(record.id(), null, null);
        if (isRetry) {
            PhaseDraft phase =
                    episode.add(Step.RECORD_IS_REFUSED, first.askedAt, first.request.node())
                            .with(record);
            addOfClient(phase, first, Arrow.Kind.STORE_RECORD, content(Arrow.Content.NO_NUMBER));
            addOfClient(phase, first, Arrow.Kind.REFUSAL, refusal(requireNonNull(first.answer())));
        }
    }

    /// Whether the records of a write existed at an earlier time.
    private static boolean isOlderThan(Exchange write, Episode.Mark earlier) {
        Event.Sender sender = write.request.sender();
        Long ageMs = sender == null ? null : sender.ageMs();
        return ageMs != null && write.askedAt.atMs() - ageMs <= earlier.atMs();
    }

    private Arrow.Content refusal(Event.ResponseSent answer) {
        return new Arrow.Content(List.of(partition), Arrow.Content.NO_NUMBER, answer.error());
    }

    private @Nullable Exchange openWrite(int node) {
        return exchanges
                .newest(each ->
                        each.api == RequestApi.PRODUCE
                                && each.request.node() == node
                                && each.answer() == null
                                && each.names(record.id()))
                .orElse(null);
    }

    private void sentAgain(Step step, int node) {
        leader = node;
        write = openWrite(node);
        PhaseDraft phase = enter(step);
        if (write != null) {
            addOfClient(phase, write, Arrow.Kind.STORE_RECORD, content(Arrow.Content.NO_NUMBER));
        }
    }

    private void advanced(Event.FollowerAdvanced event) {
        if (event.logEndOffset() > record.offset()
                && unconfirmed.remove(event.follower())
                && episode.isAt(Step.RECORD_IS_COPIED)) {
            enter(Step.RECORD_IS_COPIED);
            exchanges
                    .newest(each -> each.isFetchOfFollower(event.follower(), event.node()))
                    .ifPresent(it ->
                            it.addTo(episode, Arrow.Kind.HAS_RECORD, content(record.offset())));
        }
    }

    private void answered(Exchange exchange, Event.ResponseSent answer) {
        if (append == null) {
            if (exchange.api == RequestApi.PRODUCE && exchange.names(record.id())) {
                refused.compute(answer.clientId(), (_, _) -> answer.hasError() ? exchange : null);
            }
        } else if (exchange.equals(write)) {
            write = null;
            OffsetUse stored =
                    answer.offsets().stream()
                            .filter(each -> isOwn(each.topic(), each.partition()))
                            .findFirst()
                            .orElse(null);
            if (stored == null && answer.hasError()) {
                addOfClient(
                        enter(Step.RECORD_IS_REFUSED, answer.node()),
                        exchange,
                        Arrow.Kind.REFUSAL,
                        refusal(answer));
            } else {
                long offset =
                        stored == null
                                ? record.offset()
                                : stored.from() + record.offset() - append.baseOffset();
                addOfClient(
                        enter(Step.RECORD_IS_ACKNOWLEDGED, answer.node()),
                        exchange,
                        Arrow.Kind.STORED,
                        content(offset));
            }
        } else if (holders.contains(answer.node())
                && answer.offsets().stream().anyMatch(this::delivers)) {
            Exchange fetch = named(exchange);
            ClientView client = past.apply(log.now().events()).client(fetch.request.clientId());
            fetched(
                    fetch,
                    client == null || client.group().isEmpty()
                            ? fetch.asker()
                            : new Subject.OfGroup(client.group()));
        }
    }

    private boolean delivers(OffsetUse use) {
        return covers(use.topic(), use.partition(), use.from(), use.to() - 1)
                && (use.kind() == OffsetUse.Kind.FETCHED
                        || (use.kind() == OffsetUse.Kind.FETCHED_COMMITTED && !isAborted));
    }

    private void fetched(Exchange fetch, Subject reader) {
        fetchers.add(named(fetch).asker());
        addOfClient(
                enter(readers.add(reader) ? Step.RECORD_IS_FETCHED : Step.RECORD_IS_FETCHED_AGAIN),
                fetch,
                Arrow.Kind.RECORD,
                content(record.offset()));
    }

    private void shareChanged(Event.ShareRecordsChanged event) {
        if (event.change() == ShareChange.ACQUIRED
                && holders.contains(event.node())
                && event.ranges().stream()
                        .anyMatch(each ->
                                covers(
                                        event.topic(),
                                        event.partition(),
                                        each.firstOffset(),
                                        each.lastOffset()))) {
            exchanges
                    .newest(each ->
                            each.api == RequestApi.SHARE_FETCH
                                    && each.request.node() == event.node()
                                    && each.request.sender() != null
                                    && each.request.sender().memberId().equals(event.memberId()))
                    .ifPresent(it -> fetched(it, new Subject.OfGroup(event.group())));
        }
    }

    private void transactionChanged(Event.LogTransactionChanged event) {
        Event.LogTransaction transaction = event.transaction();
        if (event.node() == leader
                && holders.contains(leader)
                && transaction.producerId() == producerId
                && !transaction.isOpen()
                && transaction.contains(record.offset())) {
            isAborted = transaction.isAborted();
            enter(isAborted ? Step.TRANSACTION_ABORTS : Step.TRANSACTION_COMMITS);
        }
    }

    private void committed(Event.OffsetCommitted event) {
        Subject group = new Subject.OfGroup(event.group());
        if (event.found()
                || event.offset() <= record.offset()
                || !readers.contains(group)
                || !committed.add(event.group())) {
            return;
        }
        PhaseDraft phase = enter(Step.RECORD_IS_COMMITTED).by(group);
        // Several members can commit at one time, and the event does not name the member.
        exchanges
                .newest(each ->
                        each.api == RequestApi.OFFSET_COMMIT
                                && each.answer() == null
                                && each.request.group().equals(event.group())
                                && fetchers.contains(named(each).asker()))
                .ifPresent(it ->
                        addOfClient(
                                phase,
                                it,
                                Arrow.Kind.COMMIT,
                                Arrow.Content.of(group, event.offset())));
    }

    private void addOfClient(
            PhaseDraft phase, Exchange exchange, Arrow.Kind kind, Arrow.Content content) {
        Exchange named = named(exchange);
        phase.by(named.asker());
        named.addTo(episode, kind, content);
    }

    /// The exchange with the name that the stage has for its client. Several clients can have one
    /// client id, and the stage then numbers them.
    private Exchange named(Exchange exchange) {
        Event.RequestReceived request = exchange.request;
        return past.apply(exchange.askedAt.events()).messages().reversed().stream()
                .filter(each ->
                        each.to() == request.node()
                                && each.connection() == request.connection()
                                && !each.from().equals(request.clientId()))
                .findFirst()
                .map(each -> exchange.named(each.from()))
                .orElse(exchange);
    }
}
