package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.AclRule;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.fold.ClientsFold.Wire;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Denial;
import dev.vitrine.model.projection.snapshot.Rights;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Computes the [Rights]: the ACLs, the user of each client, and each client's failed login or
/// denied request.
public final class RightsFold implements Copyable {
    private final ActivityLog activity;
    private final ClientNames names;
    private final ClientsFold clients;
    private final Set<AclRule> acls = new LinkedHashSet<>();
    private final Map<String, String> users = new TreeMap<>();
    private final Map<String, Denial> denials = new TreeMap<>();

    /// The user of each open, authenticated connection. The connection's client may not be known
    /// yet.
    private final Map<Wire, String> logins = new HashMap<>();

    /// By client, the connection on which it is retrying a denied request.
    private final Map<String, Wire> retries = new HashMap<>();

    /// By node, the ACL change whose offset the next `MetadataApplied` event will give.
    private final Map<Integer, Event.AclChanged> changes = new HashMap<>();

    /// The metadata offset of the newest ACL change. It filters out repeats: each node reports each
    /// change, and reports all changes again after a restart.
    private long metadataOffset = -1;

    private @Nullable AclRule justRemoved;
    private @Nullable Rights view = Rights.NONE;

    public RightsFold(ActivityLog activity, ClientNames names, ClientsFold clients) {
        this.activity = activity;
        this.names = names;
        this.clients = clients;
    }

    /// @param event an event whose client ids are already replaced by unique names
    public void apply(Event event) {
        switch (event) {
            case Event.RequestReceived e -> requested(e);
            case Event.ResponseSent e -> {
                if (!retries.isEmpty()
                        && retries.remove(e.clientId(), new Wire(e.node(), e.connection()))
                        && !e.hasError()) {
                    denials.remove(e.clientId());
                    view = null;
                }
            }
            case Event.AclChanged e -> changes.put(e.node(), e);
            case Event.MetadataApplied e -> applied(e);
            case Event.ClientLoggedIn e -> {
                if (logins.size() < SnapshotLimits.CONNECTIONS_MAX) {
                    logins.put(new Wire(e.node(), e.connection()), AclRule.userOf(e.principal()));
                }
            }
            case Event.LoginFailed e ->
                    deny(
                            nameOf(e.node(), e.connection(), e.clientId()),
                            new Denial.OfLogin(e.node(), e.user(), e.why()));
            case Event.AccessDenied e -> denied(e);
            case Event.ClientStarted e -> forget(e.client()::equals);
            case Event.ClientDisconnected e -> logins.remove(new Wire(e.node(), e.connection()));
            case Event.NodeEnded e -> logins.keySet().removeIf(wire -> wire.node() == e.node());
            default -> {}
        }
    }

    /// Forgets the clients that `ClientsFold` has dropped, before a new client reuses their name.
    public void beforeConnection() {
        forget(client -> !clients.has(client));
    }

    private void forget(Predicate<String> client) {
        int before = users.size() + denials.size();
        users.keySet().removeIf(client);
        denials.keySet().removeIf(client);
        retries.keySet().removeIf(client);
        if (users.size() + denials.size() < before) {
            view = null;
        }
    }

    /// The name of the connection's client, or else the client id. The fallback covers forwarded
    /// requests, which arrive on a broker's connection.
    private String nameOf(int node, long connection, String clientId) {
        String name = names.nameOf(node, connection);
        return name.isEmpty() ? clientId : name;
    }

    private void requested(Event.RequestReceived request) {
        if (logins.isEmpty() && denials.isEmpty()) {
            return;
        }
        String client = request.clientId();
        Wire wire = new Wire(request.node(), request.connection());
        String user = logins.get(wire);
        if (user != null
                && clients.has(client)
                && !names.isUndecided(wire.node(), wire.connection())
                && !user.equals(users.put(client, user))) {
            denials.remove(client);
            view = null;
        }
        if (denials.get(client) instanceof Denial.OfRight denial && repeats(request, denial)) {
            retries.put(client, wire);
        }
    }

    private static boolean repeats(Event.RequestReceived request, Denial.OfRight denial) {
        String name = denial.resourceName();
        return request.api().equals(denial.api())
                && switch (denial.resourceType()) {
                    case AclRule.TOPIC ->
                            request.partitions().containsKey(name)
                                    || request.topics().contains(name);
                    case AclRule.GROUP -> request.group().equals(name);
                    default -> true;
                };
    }

    private void denied(Event.AccessDenied event) {
        String client = nameOf(event.node(), event.connection(), event.clientId());
        retries.remove(client);
        // A client that may not read or write asks for metadata next. Keep the first denial, which
        // is more informative.
        if (!(event.operation().equals("DESCRIBE")
                && denials.get(client) instanceof Denial.OfRight first
                && first.resourceType().equals(event.resourceType())
                && first.resourceName().equals(event.resourceName()))) {
            deny(
                    client,
                    new Denial.OfRight(
                            event.node(),
                            AclRule.userOf(event.principal()),
                            event.api(),
                            event.operation(),
                            event.resourceType(),
                            event.resourceName()));
        }
    }

    private void deny(String client, Denial denial) {
        if (clients.has(client) && !denial.equals(denials.put(client, denial))) {
            if (denial instanceof Denial.OfLogin) {
                users.remove(client);
            }
            view = null;
        }
    }

    private void applied(Event.MetadataApplied record) {
        Event.AclChanged change = changes.remove(record.node());
        if (change == null || record.offset() <= metadataOffset) {
            return;
        }
        metadataOffset = record.offset();
        AclRule acl = AclRule.of(change);
        justRemoved = change.added() ? null : acl;
        if (!change.added()) {
            acls.remove(acl);
        } else if (acls.size() < Rights.ACLS_MAX) {
            acls.add(acl);
        }
        denials.values().removeIf(each -> each instanceof Denial.OfRight right && isAllowed(right));
        view = null;
        activity.emit(
                change.atMs(),
                Snapshot.Severity.PLAIN,
                new Subject.OfCluster(),
                Message.of(change.added() ? "new ACL: %s" : "ACL removed: %s", acl.message()));
    }

    /// Whether the ACLs now allow a denied operation from any host. With an ACL for a single host,
    /// only the client's next request shows the result.
    private boolean isAllowed(Denial.OfRight right) {
        List<AclRule> deciding = acls.stream().filter(right::isDecidedBy).toList();
        return deciding.stream().allMatch(AclRule::allows)
                && deciding.stream().anyMatch(acl -> acl.host().equals(AclRule.ANY));
    }

    public Rights view() {
        if (view == null) {
            view =
                    new Rights(
                            List.copyOf(acls),
                            Collections.unmodifiableMap(new TreeMap<>(users)),
                            Collections.unmodifiableMap(new TreeMap<>(denials)),
                            justRemoved);
        }
        return view;
    }
}
