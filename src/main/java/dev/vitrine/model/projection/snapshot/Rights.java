package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.AclRule;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/// The state of authentication and authorization: the ACLs, the logged-in users and the denied
/// clients.
///
/// @param acls oldest first, at most [#ACLS_MAX]
/// @param users the user of each client that has logged in
/// @param denials each client's last denial, as long as the reason lasts
/// @param justRemoved the ACL that the newest change removed; otherwise null
public record Rights(
        List<AclRule> acls,
        Map<String, String> users,
        Map<String, Denial> denials,
        @Nullable AclRule justRemoved) {
    public static final int ACLS_MAX = 1_000;
    public static final Rights NONE = new Rights(List.of(), Map.of(), Map.of(), null);

    /// The ACLs of one resource.
    public List<AclRule> on(String type, String name) {
        return acls.stream().filter(acl -> acl.covers(type, name)).toList();
    }
}
