package dev.vitrine.model.truth;

import java.util.List;

/// When a statement on the ACLs of a topic is true.

final class AclClaims {
    private AclClaims() {}

    static void addTo(Claims claims) {
        for (String kind : List.of("inspector OfCluster", "inspector OfTopic")) {
            claims.add(
                    kind,
                    "ACLs: @; @; topic @",
                    (it, truth) -> wasAdded(truth, it.word(1), it.word(2), it.word(3)));
        }
        claims.add(
                "sign ACL",
                "@ may @",
                (it, truth) ->
                        wasAdded(
                                truth,
                                it.word(1),
                                it.word(2),
                                truth.partition(it.partition()).topic()));
        claims.add(
                "sign ACL",
                "no ACL",
                (it, truth) ->
                        !wasAdded(truth, ".*", ".*", truth.partition(it.partition()).topic()));
    }

    private static boolean wasAdded(Witness truth, String user, String operation, String topic) {
        return truth.history.has(
                "did addAcl user %s operation %s topic %s".formatted(user, operation, topic));
    }
}
