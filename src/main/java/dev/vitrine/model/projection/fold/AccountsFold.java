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
import java.util.TreeMap;
import java.util.function.Consumer;

/// Computes the [Accounts]. It gets the events with the client ids that the requests had, and
/// before the fold of groups.
public final class AccountsFold implements Copyable {
    private final GroupsFold groups;
    private final AbortedRecordsFold aborted;

    /// At most [SnapshotLimits#CLIENTS_MAX]. A new one replaces the oldest without a connection.
    private final Map<String, AccountFold> accounts = new LinkedHashMap<>();

    private final Map<Wire, AccountFold> connections = new HashMap<>();
    private final Map<Wire, List<String>> subscribedOn = new HashMap<>();

    /// By member id, like the next one.
    private final LinkedHashMap<String, List<String>> subscriptions = new LinkedHashMap<>();

    private final LinkedHashMap<String, String> clientIds = new LinkedHashMap<>();
    private final LinkedHashMap<Accounts.Commit, Long> aheadSinceMs = new LinkedHashMap<>();

    /// The client id that has last asked for each transactional id.
    private final LinkedHashMap<String, String> owners = new LinkedHashMap<>();

    /// The client id of each open transaction, by transactional id.
    private final LinkedHashMap<String, String> transactions = new LinkedHashMap<>();

    public AccountsFold(GroupsFold groups, AbortedRecordsFold aborted) {
        this.groups = groups;
        this.aborted = aborted;
    }

    public void apply(Event event) {
        switch (event) {
            case Event.RequestReceived e when e.fromNode() == Event.OUTSIDE ->
                    with(e.clientId(), account -> requested(account, e));
            case Event.ResponseSent e when e.toNode() == Event.OUTSIDE ->
                    with(e.clientId(), account -> answered(account, e));
            case Event.ClientConnected e
                    when e.fromNode() == Event.OUTSIDE && !ClientsFold.isHidden(e.clientId()) ->
                    connected(e);
            case Event.ClientDisconnected e -> closed(new Wire(e.node(), e.connection()));
            case Event.NodeEnded e ->
                    connections.keySet().stream()
                            .filter(wire -> wire.node() == e.node())
                            .toList()
                            .forEach(this::closed);
            case Event.ClientDeclared e -> declared(e);
            case Event.GroupMemberJoined e -> keep(clientIds, e.memberId(), e.clientId());
            case Event.GroupMemberLeft e -> {
                subscriptions.remove(e.memberId());
                with(clientIds.remove(e.memberId()), account -> account.departed(e.why()));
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

    private void with(@Nullable String clientId, Consumer<AccountFold> change) {
        AccountFold account = accounts.get(clientId);
        if (account != null) {
            change.accept(account);
        }
    }

    private static <K, V> void keep(SequencedMap<K, V> all, K key, V value) {
        all.put(key, value);
        if (all.size() > SnapshotLimits.CONNECTIONS_MAX) {
            all.pollFirstEntry();
        }
    }

    private void connected(Event.ClientConnected e) {
        Wire wire = new Wire(e.node(), e.connection());
        closed(wire);
        if (!accounts.containsKey(e.clientId()) && accounts.size() == SnapshotLimits.CLIENTS_MAX) {
            accounts.values().stream()
                    .filter(each -> !each.isConnected())
                    .findFirst()
                    .ifPresent(accounts.values()::remove);
        }
        if (accounts.size() < SnapshotLimits.CLIENTS_MAX) {
            accounts.computeIfAbsent(e.clientId(), id -> new AccountFold(id, e.atMs()));
        }
        if (connections.size() < SnapshotLimits.CONNECTIONS_MAX) {
            with(
                    e.clientId(),
                    account -> {
                        connections.put(wire, account);
                        account.connected(e);
                    });
        }
    }

    private void closed(Wire wire) {
        subscribedOn.remove(wire);
        AccountFold account = connections.remove(wire);
        if (account != null) {
            account.add(Count.OPEN_CONNECTIONS, -1);
        }
    }

    private void declared(Event.ClientDeclared e) {
        Wire wire = new Wire(e.node(), e.connection());
        with(e.clientId(), account -> account.declared(e));
        if (connections.containsKey(wire) && e.settings().containsKey("group.id")) {
            subscribedOn.put(wire, e.subscription());
        }
    }

    /// A member may join without its id. Its next request on that connection has it.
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
                            .ifPresent(topics -> keep(subscriptions, sender.memberId(), topics));
            default -> {}
        }
    }

    private void answered(AccountFold account, Event.ResponseSent e) {
        account.answered(e, aborted);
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
            keep(clientIds, member.memberId(), member.clientId());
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
                                    account.assigned(e.group(), its.stream().sorted().toList())));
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
        accounts.forEach((id, account) -> all.put(id, account.view()));
        return new Accounts(
                all, new LinkedHashMap<>(subscriptions), new LinkedHashMap<>(aheadSinceMs));
    }
}
