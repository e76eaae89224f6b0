package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.model.projection.fold.ClientsFold.Wire;
import dev.vitrine.model.projection.snapshot.Accounts;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.ClientAccount.Count;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.GroupStep;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// Computes the [Accounts]. [ClientNames] decides which client owns each connection. This fold gets
/// the events with the clients' names filled in, and before the fold of groups.
public final class AccountsFold implements Copyable {
    private final TopicsFold topics;
    private final GroupsFold groups;
    private final AppendTimesFold appends = new AppendTimesFold();
    private final AbortedRecordsFold aborted;
    private final WritesFold writes;

    /// The write of the present event; null unless that event appends a client's batch.
    private WritesFold.@Nullable Write write;

    /// The accounts by client name, at most [SnapshotLimits#CLIENTS_MAX]. A new account replaces
    /// the oldest one without a connection.
    private final Map<String, AccountFold> accounts = new LinkedHashMap<>();

    private final Map<Wire, AccountConnectionFold> connections = new LinkedHashMap<>();
    private final Map<Wire, List<String>> subscribedOn = new HashMap<>();

    /// The subscribed topics by member id. The next map has the client of each member id.
    private final LinkedHashMap<String, List<String>> subscriptions = new LinkedHashMap<>();

    private final LinkedHashMap<String, String> members = new LinkedHashMap<>();
    private final LinkedHashMap<Accounts.Commit, Long> aheadSinceMs = new LinkedHashMap<>();

    /// The client that has last asked for each transactional id.
    private final LinkedHashMap<String, String> owners = new LinkedHashMap<>();

    /// The client of each open transaction, by transactional id.
    private final LinkedHashMap<String, String> transactions = new LinkedHashMap<>();

    public AccountsFold(TopicsFold topics, GroupsFold groups, AbortedRecordsFold aborted) {
        this.topics = topics;
        this.groups = groups;
        this.aborted = aborted;
        writes = new WritesFold(topics);
    }

    public void apply(Event event) {
        write = null;
        new ClusterChangesByClient(connections.values(), topics, groups, aborted).apply(event);
        switch (event) {
            case Event.RequestReceived e when e.fromNode() == Event.OUTSIDE -> {
                writes.requested(e);
                on(e.node(), e.connection(), connection -> connection.requested(e));
                with(e.clientId(), account -> requested(account, e));
            }
            case Event.ResponseSent e when e.toNode() == Event.OUTSIDE -> {
                on(e.node(), e.connection(), connection -> connection.answered(e));
                Set<TopicPartition> counted = writes.answered(e);
                with(e.clientId(), account -> answered(account, e, counted));
            }
            case Event.RecordsAppended e -> appended(e);
            case Event.DuplicateBatchReceived e -> writes.suppressed(e);
            case Event.TopicDeleted e -> writes.topicDeleted(e.topic());
            // A broker notices the end of a connection only after it has answered its request.
            case Event.ClientHungUp e -> closed(new Wire(e.node(), e.connection()), e, false);
            case Event.ClientDisconnected e -> closed(new Wire(e.node(), e.connection()), e, false);
            case Event.NodeEnded e ->
                    connections.keySet().stream()
                            .filter(wire -> wire.node() == e.node())
                            .toList()
                            .forEach(wire -> closed(wire, e, true));
            case Event.ClientDeclared e -> declared(e);
            case Event.GroupMemberJoined e -> keep(members, e.memberId(), e.clientId());
            case Event.GroupMemberLeft e -> {
                subscriptions.remove(e.memberId());
                with(members.remove(e.memberId()), account -> account.departed(e));
            }
            case Event.GroupChanged e -> changed(e);
            case Event.OffsetCommitted e -> {
                TopicPartition id = new TopicPartition(e.topic(), e.partition());
                if (e.offset() != groups.committed(e.group(), id)) {
                    keep(aheadSinceMs, new Accounts.Commit(e.group(), id), e.atMs());
                }
            }
            case Event.LogTransactionChanged _ ->
                    aborted.newest()
                            .forEach(records ->
                                    accounts.values().forEach(each -> each.aborted(records)));
            case Event.TransactionChanged e -> changed(e);
            default -> {}
        }
    }

    private void appended(Event.RecordsAppended e) {
        if (topics.leader(e.topic(), e.partition()) == e.node()) {
            appends.appended(e);
        }
        WritesFold.Write its = writes.appended(e);
        if (its != null) {
            with(its.client(), account -> account.stored(its.id(), its.records(), its.isAgain()));
        }
        write = its;
    }

    /// Null unless the present event appends the batch of a client.
    WritesFold.@Nullable Write write() {
        return write;
    }

    /// See [WritesFold#keepCauses].
    void keepCausesOfRetries(HarmCauses causes) {
        writes.keepCauses(causes);
    }

    /// The client of [#write]; empty for none.
    public String writer() {
        return write == null ? "" : write.client();
    }

    /// Updates the committed offsets in the accounts. Call after the fold of groups has applied the
    /// event.
    public void updateCommits(Event event) {
        switch (event) {
            case Event.OffsetCommitted e ->
                    updateCommits(
                            e.group(), _ -> List.of(new TopicPartition(e.topic(), e.partition())));
            case Event.OffsetsForgotten e -> updateCommits(e.group(), AccountFold::partitions);
            case Event.GroupDeleted e -> updateCommits(e.group(), AccountFold::partitions);
            default -> {}
        }
    }

    private void updateCommits(
            String group, Function<AccountFold, List<TopicPartition>> partitions) {
        for (AccountFold each : accounts.values()) {
            if (each.values("group.id").contains(group)) {
                each.updateCommits(partitions.apply(each), groups);
            }
        }
    }

    /// 0 for a client without an account.
    long count(String client, Count count) {
        AccountFold account = accounts.get(client);
        return account == null ? 0 : account.count(count);
    }

    /// Whether the client has subscribed to the topic, and later only to others.
    boolean hasUnsubscribed(String client, String topic) {
        AccountFold account = accounts.get(client);
        return account != null && account.hasUnsubscribed(topic);
    }

    private void with(@Nullable String name, Consumer<AccountFold> change) {
        AccountFold account = accounts.get(name);
        if (account != null) {
            change.accept(account);
        }
    }

    private void on(int node, long id, Consumer<AccountConnectionFold> change) {
        AccountConnectionFold connection = connections.get(new Wire(node, id));
        if (connection != null) {
            change.accept(connection);
        }
    }

    private static <K, V> void keep(SequencedMap<K, V> all, K key, V value) {
        all.put(key, value);
        if (all.size() > SnapshotLimits.CONNECTIONS_MAX) {
            all.pollFirstEntry();
        }
    }

    /// Call it before [ClientNames] gets the event.
    public void connected(Event.ClientConnected e) {
        Wire wire = new Wire(e.node(), e.connection());
        closed(wire, e, false);
        if (e.fromNode() == Event.OUTSIDE
                && !ClientsFold.isHidden(e.clientId())
                && connections.size() < SnapshotLimits.CONNECTIONS_MAX) {
            connections.put(wire, new AccountConnectionFold(e));
        }
    }

    /// Assigns a connection to the named client, and creates its account if needed.
    public void attach(int node, long id, String name) {
        on(
                node,
                id,
                connection -> {
                    if (connection.account != null) {
                        connection.account.detach(connection);
                    }
                    connection.account = accountOf(name, connection.opened.atMs());
                    with(name, account -> account.attach(connection));
                });
    }

    /// Finds or creates an account.
    ///
    /// @return null if the limit is reached and all accounts have a connection
    private @Nullable AccountFold accountOf(String name, long atMs) {
        if (!accounts.containsKey(name) && accounts.size() == SnapshotLimits.CLIENTS_MAX) {
            accounts.values().stream()
                    .filter(each -> !each.isConnected())
                    .findFirst()
                    .ifPresent(accounts.values()::remove);
        }
        return accounts.size() < SnapshotLimits.CLIENTS_MAX
                ? accounts.computeIfAbsent(name, _ -> new AccountFold(name, atMs))
                : accounts.get(name);
    }

    /// Adds to the named account a connection that closed before its client was identified.
    void countFor(Wire wire, String name) {
        on(wire.node(), wire.connection(), its -> with(name, account -> account.count(its)));
    }

    /// Removes the account, so that another client can get the name.
    void forget(String name) {
        accounts.remove(name);
    }

    /// Moves the fetches of the account `name` to the account `into`, and removes the first. Call
    /// when both have turned out to be the same consumer.
    void merge(String name, String into) {
        with(name, gone -> with(into, account -> account.addFetchesOf(gone)));
        forget(name);
    }

    private void closed(Wire wire, Event by, boolean hasBrokerEnded) {
        subscribedOn.remove(wire);
        if (!(by instanceof Event.ClientHungUp)) {
            writes.closed(wire);
        }
        AccountConnectionFold connection = connections.remove(wire);
        if (connection != null && connection.account != null) {
            connection.account.closed(connection, by.atMs(), hasBrokerEnded);
        }
    }

    private void declared(Event.ClientDeclared e) {
        Wire wire = new Wire(e.node(), e.connection());
        AccountConnectionFold connection = connections.get(wire);
        if (connection == null) {
            return;
        }
        connection.declared = e;
        if (connection.account != null) {
            connection.account.declared(e);
        }
        if (e.settings().containsKey("group.id")) {
            subscribedOn.put(wire, e.subscription());
        }
    }

    /// Counts a request, and records the owner of a transactional id or the subscription of a
    /// member. A member may join without its id; its next request on that connection has it.
    private void requested(AccountFold account, Event.RequestReceived e) {
        account.requested(e);
        Event.Sender sender = e.sender();
        if (sender == null) {
            return;
        }
        switch (RequestApi.of(e.api())) {
            case INIT_PRODUCER_ID -> keep(owners, sender.transactionalId(), e.clientId());
            case SYNC_GROUP, CONSUMER_GROUP_HEARTBEAT ->
                    Optional.ofNullable(subscribedOn.get(new Wire(e.node(), e.connection())))
                            .ifPresent(its -> keep(subscriptions, sender.memberId(), its));
            default -> {}
        }
    }

    private void answered(AccountFold account, Event.ResponseSent e, Set<TopicPartition> counted) {
        account.answered(e, counted, aborted, appends);
        if (RequestApi.of(e.api()).fetches()) {
            account.updateCommits(
                    e.offsets().stream()
                            .map(use -> new TopicPartition(use.topic(), use.partition()))
                            .toList(),
                    groups);
        }
        for (String group : account.values("group.id")) {
            for (OffsetUse use : e.offsets()) {
                TopicPartition id = new TopicPartition(use.topic(), use.partition());
                if (use.records() > 0 && use.from() <= groups.committed(group, id)) {
                    keep(aheadSinceMs, new Accounts.Commit(group, id), e.atMs());
                }
            }
        }
    }

    private void changed(Event.GroupChanged e) {
        Map<String, List<TopicPartition>> byClient = new TreeMap<>();
        for (Event.GroupMember member : e.members()) {
            keep(members, member.memberId(), member.clientId());
            List<TopicPartition> its =
                    byClient.computeIfAbsent(member.clientId(), _ -> new ArrayList<>());
            member.assignment()
                    .forEach((topic, numbers) ->
                            numbers.forEach(number -> its.add(new TopicPartition(topic, number))));
        }
        if (GroupStep.of(e).state() == GroupState.STABLE) {
            byClient.forEach((client, its) ->
                    with(
                            client,
                            account ->
                                    account.assigned(
                                            e.group(), its.stream().sorted().toList(), e.atMs())));
        }
    }

    private void changed(Event.TransactionChanged e) {
        String id = e.transactionalId();
        String owner = owners.get(id);
        if (e.state() != TransactionState.ONGOING) {
            boolean commits =
                    e.state() == TransactionState.PREPARE_COMMIT
                            || e.state() == TransactionState.COMPLETE_COMMIT;
            with(
                    transactions.remove(id),
                    account ->
                            account.add(
                                    commits
                                            ? Count.COMMITTED_TRANSACTIONS
                                            : Count.ABORTED_TRANSACTIONS,
                                    1));
        } else if (owner != null && !transactions.containsKey(id)) {
            keep(transactions, id, owner);
            with(owner, account -> account.add(Count.TRANSACTIONS, 1));
        }
    }

    Accounts view() {
        Map<String, ClientAccount> all = new LinkedHashMap<>();
        accounts.forEach((name, account) -> all.put(name, account.view()));
        return new Accounts(
                all,
                new LinkedHashMap<>(subscriptions),
                new LinkedHashMap<>(aheadSinceMs),
                new LinkedHashMap<>(owners));
    }
}
