package dev.vitrine.model.truth;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The harms that the witness has seen for some looks in a row. `why` must name each, and the
/// sentence the worst one.
final class LastingHarms {
    /// How long a client may make no progress before a finding must say why.
    private static final int STUCK_LOOKS = 30;

    /// The worst first.
    private enum Rank {
        LOST(" lost \\d+ records? "),
        STUCK(
                "records? of \\S+ (is|are) stuck|cannot store|gets no acknowledgement| still writes"
                    + " to |Kafka deleted| skipped | gave up on |Broker \\d+ (refused|answered) "),
        NO_LEADER("Nobody (leads|stores|can choose)|No working broker leads"),
        UNREAD(
                "gets no records|cannot commit|cannot join|have to wait|replicas of .* in"
                        + " sync|waits at offset|falls behind|has not fetched|commit stands|not"
                        + " copied");

        private final String words;

        Rank(String words) {
            this.words = words;
        }

        /// Whether a text names this harm or a worse one.
        boolean isReachedBy(String text) {
            return Stream.of(values())
                    .filter(each -> each.compareTo(this) <= 0)
                    .anyMatch(each -> Pattern.compile(each.words).matcher(text).find());
        }
    }

    /// @param state the harm begins anew when this changes
    /// @param asked what the student asks about
    private record Harm(Rank rank, Subject asked, String state, int looks) {}

    private final Map<Harm, Integer> looks = new HashMap<>();
    private final Map<Harm, Integer> unnamed = new HashMap<>();

    /// @param sentence its first line
    /// @return the objections by their keys
    Map<String, String> look(Snapshot shown, String sentence, Witness truth) {
        Set<Harm> seen =
                Stream.of(ofProducers(truth), ofPartitions(truth), ofConsumers(truth))
                        .flatMap(each -> each)
                        .collect(Collectors.toSet());
        looks.keySet().retainAll(seen);
        unnamed.keySet().retainAll(seen);
        Map<String, String> objections = new TreeMap<>();
        for (Harm harm : seen) {
            int age = looks.merge(harm, 1, Integer::sum);
            // The losses of a program from outside are forgotten some time after it has left.
            boolean hasLeft =
                    harm.asked instanceof Subject.OfClient(String name)
                            && RandomStudent.isOutside(name)
                            && !truth.running().contains(name);
            if (age < harm.looks || (hasLeft && age > STUCK_LOOKS)) {
                continue;
            }
            List<String> why = FindingLines.why(shown, List.of(harm.asked), _ -> Optional.empty());
            boolean isInWhy =
                    why.stream()
                            .anyMatch(line ->
                                    harm.rank == Rank.UNREAD
                                            ? harm.rank.isReachedBy(line)
                                                    || line.contains(", because ")
                                            : Pattern.compile(harm.rank.words)
                                                    .matcher(line)
                                                    .find());
            // A loss makes way for harms that go on, and a program from outside may only be idle.
            boolean isInSentence =
                    harm.rank.isReachedBy(sentence)
                            || (harm.rank == Rank.LOST && age > 2 * harm.looks)
                            || (RandomStudent.isOutside(harm.asked.toString())
                                    && harm.rank == Rank.STUCK
                                    && Rank.UNREAD.isReachedBy(sentence));
            if (isInWhy && isInSentence) {
                unnamed.remove(harm);
            } else if (unnamed.merge(harm, 1, Integer::sum) == Judge.FALSE_LOOKS) {
                objections.put(
                        harm.rank + " " + harm.asked,
                        "%s is not named by %s"
                                .formatted(harm, isInWhy ? "the sentence: " + sentence : why));
            }
        }
        return objections;
    }

    /// An audit takes real time, so the loss of a producer of the app counts when it has reported.
    private static Stream<Harm> ofProducers(Witness truth) {
        return truth.history.started.stream()
                .flatMap(client -> {
                    Ledger.Produced totals = truth.produced(client);
                    Subject asked = new Subject.OfClient(client);
                    long missing =
                            truth.sent.missing(each ->
                                    each.id().producer().equals(client) && each.offset() >= 0);
                    long lost =
                            RandomStudent.isOutside(client)
                                    ? missing
                                    : Math.min(missing, totals.lost());
                    return Stream.concat(
                            lost == 0
                                    ? Stream.empty()
                                    : Stream.of(
                                            new Harm(
                                                    Rank.LOST,
                                                    asked,
                                                    "lost " + lost,
                                                    Judge.FALSE_LOOKS)),
                            totals.pending() == 0 || !truth.running().contains(client)
                                    ? Stream.empty()
                                    : Stream.of(
                                            new Harm(
                                                    Rank.STUCK,
                                                    asked,
                                                    "answered "
                                                            + (totals.sent() - totals.pending()),
                                                    STUCK_LOOKS)));
                });
    }

    private static Stream<Harm> ofPartitions(Witness truth) {
        return truth.partitions()
                .filter(each -> !truth.works(each.leader()))
                .map(each ->
                        new Harm(
                                Rank.NO_LEADER,
                                new Subject.OfPartition(each.topic(), each.partition()),
                                "",
                                Judge.FALSE_LOOKS));
    }

    /// A consumer in a group has work while its commit in one of its partitions is far behind.
    private static Stream<Harm> ofConsumers(Witness truth) {
        return truth.running().stream()
                .filter(client -> truth.history.believed.containsKey(client))
                .filter(client -> {
                    Look.Plan plan = truth.plan(client);
                    return !plan.group().isEmpty()
                            && !plan.shared()
                            && truth.history.believed.get(client).stream()
                                    .anyMatch(id ->
                                            truth.committed(plan.group(), id) >= 0
                                                    && !truth.log(
                                                            id,
                                                            log ->
                                                                    log.highWatermark()
                                                                            < truth.committed(
                                                                                            plan
                                                                                                    .group(),
                                                                                            id)
                                                                                    + 5));
                })
                .map(client ->
                        new Harm(
                                Rank.UNREAD,
                                new Subject.OfGroup(truth.plan(client).group()),
                                client + truth.consumed(client),
                                STUCK_LOOKS));
    }
}
