package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.Set;
import java.util.stream.Stream;

/// When each line of the inspector and of a tooltip is true, for clients and groups.
final class ClientDetailClaims {
    private ClientDetailClaims() {}

    static void addTo(Claims claims) {
        ofCounts(claims);
        ofMetadata(claims);
        ofIdentity(claims);
        ofGroups(claims);
    }

    private static void ofCounts(Claims claims) {
        claims.add(
                "client",
                "Sent: #;.*",
                (it, truth) -> near(truth.produced(it.client()).sent(), it.number(1)));
        claims.add(
                "client",
                "Acknowledged: #",
                (it, truth) ->
                        Math.abs(truth.produced(it.client()).acknowledged() - it.number(1)) <= 1);
        claims.add(
                "client",
                "(?:Stored:|Unconfirmed:|has written) #",
                (it, truth) -> SignClaims.hasWritten(it.client(), it.number(1), truth));
        claims.add(
                "client",
                "Failed: #",
                (it, truth) -> near(truth.produced(it.client()).failed(), it.number(1)));
        claims.add(
                "client",
                "Pending: #",
                (it, truth) -> near(truth.produced(it.client()).pending(), it.number(1)));
        claims.add(
                "client",
                "sent #, acknowledged #, failed #, pending #",
                (it, truth) ->
                        near(truth.produced(it.client()).sent(), it.number(1))
                                && near(truth.produced(it.client()).acknowledged(), it.number(2))
                                && near(truth.produced(it.client()).failed(), it.number(3))
                                && it.number(1) == it.number(2) + it.number(3) + it.number(4));
        claims.add(
                "client",
                "# sent, # stored",
                (it, truth) ->
                        near(truth.produced(it.client()).sent(), it.number(1))
                                && near(truth.produced(it.client()).acknowledged(), it.number(2)));
        claims.add(
                "client",
                "(?:Consumed:|consumed) #.*",
                (it, truth) -> near(truth.consumed(it.client()).records(), it.number(1)));
        claims.add(
                "client",
                "Read twice: #",
                (it, truth) -> near(truth.consumed(it.client()).duplicates(), it.number(1)));
        claims.add(
                "client",
                "Fetched: #",
                (it, truth) -> SignClaims.hasFetched(it.client(), it.number(1), truth));
        claims.add(
                "client",
                "has read #",
                (it, truth) ->
                        near(
                                it.statement().clients().stream()
                                        .filter(each -> !RandomStudent.isOutside(each))
                                        .mapToLong(each -> truth.consumed(each).records())
                                        .sum(),
                                it.number(1)));
        claims.add(
                "client",
                "has fetched #",
                (it, truth) ->
                        it.statement().clients().stream()
                                        .mapToLong(each ->
                                                truth.history.answered.getOrDefault(each, 0L))
                                        .sum()
                                >= it.number(1));
        claims.add(
                "client",
                "connections: #; #; #; (.*)",
                (it, truth) ->
                        (it.number(2) == 0 || !truth.is(it.number(1), NodeStatus.State.DOWN))
                                && (it.word(4).equals("–")
                                        || truth.history.requests.containsKey(
                                                it.client()
                                                        + " "
                                                        + it.word(4)
                                                        + " "
                                                        + it.number(1))));
        claims.skip(
                "client",
                "Requests: .*|holds # records?",
                "the witness could only count the same events again");
    }

    private static void ofMetadata(Claims claims) {
        claims.add(
                "client",
                "Metadata: up to date; for its own partitions",
                (it, truth) ->
                        truth.history.believed.getOrDefault(it.client(), Set.of()).stream()
                                .map(truth::partition)
                                .allMatch(each ->
                                        truth.history
                                                        .beliefs
                                                        .get(it.client())
                                                        .leaders()
                                                        .get(each.topic())
                                                        .get(each.partition())
                                                == each.leader()));

        claims.add(
                "client",
                "Metadata: up to date.*",
                (it, truth) ->
                        !truth.running().contains(it.client())
                                || truth
                                        .history
                                        .beliefs
                                        .get(it.client())
                                        .leaders()
                                        .entrySet()
                                        .stream()
                                        .allMatch(each ->
                                                each.getValue()
                                                                .equals(
                                                                        truth.partitionsOf(
                                                                                        each
                                                                                                .getKey())
                                                                                .map(id ->
                                                                                        truth.partition(
                                                                                                        id)
                                                                                                .leader())
                                                                                .toList())
                                                        || each.getValue().contains(-1)));
        claims.add(
                "client",
                "Metadata: # of # partitions.*",
                (it, truth) ->
                        truth.history.beliefs.get(it.client()).leaders().keySet().stream()
                                                .flatMap(truth::partitionsOf)
                                                .count()
                                        == it.number(2)
                                && it.number(1) < it.number(2));
        claims.add(
                "client",
                "Old metadata: leader of @: @; now @.*",
                (it, truth) ->
                        truth.partition(it.word(1)).leader() == it.numberOrNone(3)
                                && !it.word(2).equals(it.word(3)));
        claims.add(
                "client",
                "leaders it knows: @; @; @; .*",
                (it, truth) ->
                        truth.partition(it.word(1)).leader() == it.numberOrNone(3)
                                && truth.history
                                                .beliefs
                                                .get(it.client())
                                                .leaders()
                                                .get(truth.partition(it.word(1)).topic())
                                                .get(truth.partition(it.word(1)).partition())
                                        == it.numberOrNone(2));
        claims.add(
                "client",
                "Old assignment: .*",
                (it, truth) ->
                        !assigned(
                                        truth.plan(it.client()).group(),
                                        truth.history.beliefs.get(it.client()).memberId(),
                                        truth)
                                .equals(truth.history.believed.get(it.client())));
        claims.add(
                "client",
                "partitions assigned to it: (.*); (.*)",
                (it, truth) ->
                        it.partitions(1).equals(truth.history.believed.get(it.client()))
                                && it.partitions(2)
                                        .equals(
                                                assigned(
                                                        truth.plan(it.client()).group(),
                                                        truth.history
                                                                .beliefs
                                                                .get(it.client())
                                                                .memberId(),
                                                        truth)));
        claims.add(
                "client",
                "Client's (?:epoch|generation): ([^;]*).*",
                (it, truth) ->
                        Math.max(-1, truth.history.beliefs.get(it.client()).generation())
                                == it.numberOrNone(1));
    }

    private static void ofIdentity(Claims claims) {
        claims.add(
                "client",
                "Runs: outside|@, external client.*",
                (it, truth) ->
                        RandomStudent.isOutside(it.client())
                                || (it.client().startsWith("adminclient-")
                                        && truth.history.has("did command .*")));
        claims.add(
                "client",
                "Runs: in this window|@, runs inside Vitrine.*",
                (it, _) -> !RandomStudent.isOutside(it.client()));
        claims.add(
                "client",
                "Disconnected: .*|not connected",
                (it, truth) ->
                        it.statement().clients().stream()
                                        .noneMatch(each -> truth.running().contains(each))
                                || truth.hadTrouble()
                                || truth.lately(it.client() + " (killed|stopped|started)"));
        claims.add(
                "client",
                "not running|stopped|crashed",
                (it, truth) ->
                        it.statement().clients().stream()
                                .noneMatch(each -> truth.running().contains(each)));
        claims.add(
                "client",
                "(?:Group:|group) @",
                (it, truth) ->
                        it.statement().clients().stream()
                                .allMatch(each -> truth.plan(each).group().equals(it.word(1))));
        claims.add(
                "client",
                "a group of # consumers?",
                (it, truth) -> truth.members(it.group()).size() == it.number(1));
        claims.add(
                "client",
                "\\S+ of (?:share )?group @",
                (it, truth) ->
                        truth.members(it.word(1)).stream()
                                .anyMatch(each -> each.memberId().equals(it.statement().member())));
        claims.add(
                "client",
                "(?:owns|reads) (nothing|.*-\\d+)",
                (it, truth) ->
                        assigned(it.group(), it.statement().member(), truth)
                                .equals(it.partitions(1)));
        claims.add(
                "client",
                "(?:Topic:|Writes to:|Reads from:|writes to|reads) @",
                (it, truth) ->
                        it.statement().clients().stream()
                                        .anyMatch(each ->
                                                truth.history.has(
                                                        "did start\\w+ name "
                                                                + each
                                                                + " .*"
                                                                + it.word(1)
                                                                + ".*"))
                                || truth.history.has("did .*group " + it.group() + " .*"));
        claims.add(
                "client",
                "(?:Topic:|Reads from:) (\\w+(?:, \\w+)+)",
                (it, truth) ->
                        Stream.of(it.word(1).split(", "))
                                .allMatch(topic ->
                                        truth.history.has(
                                                "did startConsumer name "
                                                        + it.client()
                                                        + " .*"
                                                        + topic
                                                        + ".*")));
        claims.add(
                "client",
                "lag (\\d+|–).*",
                (it, truth) ->
                        it.statement().about().getFirst() instanceof Subject.OfMember
                                ? truth.hasLag(
                                        it.group(),
                                        it.numberOrNone(1),
                                        assigned(it.group(), it.statement().member(), truth)
                                                ::contains)
                                : truth.hasLag(it.group(), it.numberOrNone(1)));
        claims.add(
                "client",
                "acks(?:: |=)@",
                (it, truth) -> truth.plan(it.client()).acks().equals(it.word(1)));
        claims.add(
                "client",
                "writes in transactions|transactional.id(?:: |=).*",
                (it, truth) ->
                        truth.history.has(
                                "did startProducer name " + it.client() + " .*transactionalId.*"));
        claims.add(
                "client",
                "partition.assignment.strategy(?:: |=)@",
                (it, truth) ->
                        truth.plan(it.client())
                                .settings()
                                .get("partition.assignment.strategy")
                                .endsWith(it.word(1)));
        claims.add(
                "client",
                "(isolation.level|auto.offset.reset)(?:: |=)@",
                (it, truth) -> truth.hasSetting(it.client(), it.word(1), it.word(2)));
        claims.skip(
                "client",
                "(?:Software|client.id|idempotence|keys|rate|commit|protocol|processing|group.instance.id|[a-z.]+\\.ms)(?::"
                    + " |=).*|(?:client )?@(?:, @)*",
                "it repeats a name or a setting as the client gave it");
    }

    private static void ofGroups(Claims claims) {
        claims.add(
                "group",
                "(?:State:|group @,) only commits",
                (it, truth) -> truth.members(it.group()).isEmpty());
        claims.add("group", "State: @", (it, truth) -> truth.state(it.group()).equals(it.word(1)));
        claims.add(
                "group",
                "Protocol: @.*",
                (it, truth) -> truth.group(it.group()).protocolType().equals(it.word(1)));
        claims.add(
                "group",
                "(?:Epoch|Generation): #",
                (it, truth) -> truth.group(it.group()).generation() == it.number(1));
        claims.add(
                "group",
                "Coordinator: (?:broker )?@",
                (it, truth) -> truth.history.coordinator(it.group()) == it.numberOrNone(1));
        claims.add(
                "group",
                "Members: #",
                (it, truth) -> truth.members(it.group()).size() == it.number(1));
        claims.add(
                "group",
                "(?:Lag:|lag) (\\d+|–).*",
                (it, truth) -> truth.hasLag(it.group(), it.numberOrNone(1)));
        claims.add(
                "group",
                "members: @; ([^;]*).*",
                (it, truth) ->
                        truth.members(it.group()).stream()
                                .anyMatch(each ->
                                        each.clientId().equals(it.word(1))
                                                && RawHistory.ids(each.assignment())
                                                        .equals(it.partitions(2))));
        claims.add(
                "group",
                "committed offsets: @; (.*); #; (.*)",
                (it, truth) ->
                        truth.committed(it.group(), it.word(1)) == it.numberOrNone(2)
                                && truth.log(it.word(1), log -> log.highWatermark() == it.number(3))
                                && truth.hasLag(
                                        it.group(), it.numberOrNone(4), it.word(1)::equals));
        claims.add(
                "group",
                "start offsets: @; .*; #; .*",
                (it, truth) -> truth.log(it.word(1), log -> log.highWatermark() == it.number(2)));
        claims.add(
                "group",
                "delivered, not done: @: #.*",
                (it, truth) ->
                        truth.history.shares.containsKey(
                                it.group() + " " + it.word(1) + " " + it.number(2)));
        claims.add(
                "group",
                "(?:share )?group @, @, .* #, (?:coordinator broker #|no coordinator)",
                (it, truth) ->
                        truth.state(it.word(1)).equals(it.word(2))
                                && truth.group(it.word(1)).generation() == it.number(3)
                                && truth.history.coordinator(it.word(1))
                                        == (it.word(4) == null ? -1 : it.number(4)));
        claims.skip("group", "(?:group )?@", "it is only a name");
    }

    /// A client reports its totals a few times in a second.
    private static boolean near(long truth, long shown) {
        return Math.abs(truth - shown) <= 2;
    }

    private static Set<String> assigned(String group, String member, Witness truth) {
        return truth.members(group).stream()
                .filter(each -> each.memberId().equals(member))
                .findFirst()
                .map(each -> RawHistory.ids(each.assignment()))
                .orElse(Set.of());
    }
}
