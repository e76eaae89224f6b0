package dev.vitrine.engine.controller;

import dev.vitrine.engine.security.Scram;
import dev.vitrine.engine.security.ScramKeys;
import dev.vitrine.engine.security.ScramUsers;

import org.apache.kafka.common.protocol.Errors;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Decides the changes of SCRAM credentials (KIP-554). Errors and their texts are Kafka's.
public final class ScramDecisions {
    /// The most users with SCRAM credentials.
    public static final int USERS_MAX = 10_000;

    /// Kafka's client makes 26.
    private static final int SALT_BYTES_MAX = 1_024;

    private final ScramUsers users;

    ScramDecisions(ScramUsers users) {
        this.users = users;
    }

    /// A request can change one credential of each user. A user's first error counts.
    Decision<Map<String, Request.Verdict>> decide(Request.AlterScram request) {
        Map<String, MetadataRecord> records = new LinkedHashMap<>();
        Map<String, Request.Verdict> verdicts = new LinkedHashMap<>();
        for (Request.AlterScram.Change change : request.changes()) {
            String user = change.user();
            if (records.remove(user) != null) {
                verdicts.put(
                        user,
                        new Request.Verdict(
                                Errors.DUPLICATE_RESOURCE,
                                "A user credential cannot be altered twice in the same request"));
            } else if (!verdicts.containsKey(user)) {
                try {
                    records.put(user, recordOf(change));
                    verdicts.put(user, new Request.Verdict(Errors.NONE, null));
                } catch (RequestRejectedException e) {
                    verdicts.put(user, new Request.Verdict(e.error(), e.text()));
                }
            }
        }
        long added = records.keySet().stream().filter(user -> users.of(user).isEmpty()).count();
        if (users.names().size() + added > USERS_MAX) {
            throw new RequestRejectedException(
                    Errors.POLICY_VIOLATION, "Vitrine keeps at most " + USERS_MAX + " users.");
        }
        return new Decision<>(List.copyOf(records.values()), verdicts);
    }

    private MetadataRecord recordOf(Request.AlterScram.Change change) {
        if (change.user().isEmpty()) {
            throw unacceptable("Username must not be empty");
        }
        Scram scram =
                Scram.of(change.mechanism())
                        .orElseThrow(() ->
                                new RequestRejectedException(
                                        Errors.UNSUPPORTED_SASL_MECHANISM,
                                        "Unknown SCRAM mechanism"));
        Request.AlterScram.Password password = change.password();
        if (password != null) {
            return new MetadataRecord.ScramCredentialSet(
                    change.user(), scram, keys(scram, password));
        }
        if (!users.of(change.user()).containsKey(scram)) {
            throw new RequestRejectedException(
                    Errors.RESOURCE_NOT_FOUND,
                    "Attempt to delete a user credential that does not exist");
        }
        return new MetadataRecord.ScramCredentialDeleted(change.user(), scram);
    }

    private static ScramKeys keys(Scram scram, Request.AlterScram.Password password) {
        if (password.iterations() < Scram.ITERATIONS_MIN) {
            throw unacceptable("Too few iterations");
        }
        if (password.iterations() > Scram.ITERATIONS_MAX) {
            throw unacceptable("Too many iterations");
        }
        if (password.salt().length > SALT_BYTES_MAX) {
            throw unacceptable("The salt is longer than " + SALT_BYTES_MAX + " bytes");
        }
        if (password.salted().length == 0) {
            throw new RequestRejectedException(Errors.UNKNOWN_SERVER_ERROR, null);
        }
        return scram.keys(password.salt(), password.salted(), password.iterations());
    }

    private static RequestRejectedException unacceptable(String why) {
        return new RequestRejectedException(Errors.UNACCEPTABLE_CREDENTIAL, why);
    }
}
