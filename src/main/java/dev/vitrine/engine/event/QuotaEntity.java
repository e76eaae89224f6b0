package dev.vitrine.engine.event;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Whom a quota is set for: a user, a client id, both, or an IP address. A part is null if the
/// entity does not have it, and [#DEFAULT] for everybody without a quota of their own.
public record QuotaEntity(@Nullable String user, @Nullable String clientId, @Nullable String ip) {
    /// Kafka allows no empty name.
    public static final String DEFAULT = "";

    /// How people write [#DEFAULT].
    public static final String DEFAULT_TEXT = "<default>";

    public static final String USER = "user";
    public static final String CLIENT_ID = "client-id";
    public static final String IP = "ip";
    public static final List<String> TYPES = List.of(USER, CLIENT_ID, IP);

    /// The entities whose quota can apply to a client. The first one that has a quota counts
    /// (KIP-55). As in Kafka, a client without an id has only the quota of its user.
    public static List<QuotaEntity> byPrecedence(String user, String clientId) {
        List<QuotaEntity> entities = new ArrayList<>();
        for (String itsUser : List.of(user, DEFAULT)) {
            entities.addAll(withClientId(itsUser, clientId));
            entities.add(new QuotaEntity(itsUser, null, null));
        }
        entities.addAll(withClientId(null, clientId));
        return entities;
    }

    private static List<QuotaEntity> withClientId(@Nullable String user, String clientId) {
        return clientId.isEmpty()
                ? List.of()
                : List.of(
                        new QuotaEntity(user, clientId, null),
                        new QuotaEntity(user, DEFAULT, null));
    }

    /// The names that it has, by Kafka's entity types.
    public Map<String, String> parts() {
        Map<String, String> parts = new LinkedHashMap<>();
        if (user != null) {
            parts.put(USER, user);
        }
        if (clientId != null) {
            parts.put(CLIENT_ID, clientId);
        }
        if (ip != null) {
            parts.put(IP, ip);
        }
        return parts;
    }

    /// The same in every language: `user=ann, client-id=<default>`.
    public String text() {
        return parts().entrySet().stream()
                .map(part -> part.getKey() + "=" + textOf(part.getValue()))
                .collect(Collectors.joining(", "));
    }

    public static String textOf(String name) {
        return name.equals(DEFAULT) ? DEFAULT_TEXT : name;
    }
}
