package dev.vitrine.model.truth;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.truth.Claims.Said;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// When the facts are true that the description of the stage adds to its signs.
final class DescriptionClaims {
    private static final String KIND = "description";
    private static final Pattern BROKER = Pattern.compile("[Bb]roker (\\d+)");

    /// The check for each form of `THING: CLAUSE`.
    private static final Map<String, BiPredicate<Said, Witness>> CHECKS =
            Map.of(
                    "Broker #: (running|paused|stopping|stopped|killed|power lost)",
                            (it, truth) ->
                                    truth.is(it.number(1), ClusterDetailClaims.state(it.word(2))),
                    "Broker #: cut off",
                            (it, truth) ->
                                    truth.nodes().contains(it.number(1))
                                            && truth.isCutOff(it.number(1)),
                    "Broker #: port #",
                            (it, truth) -> truth.status(it.number(1)).brokerPort() == it.number(2),
                    "@: leader on broker #",
                            (it, truth) -> truth.partition(it.word(1)).leader() == it.number(2),
                    "@ on broker #: (?:no records|offsets? #(?: to #)?)",
                            DescriptionClaims::hasOffsets,
                    "Group @: (?:no member|members? (.*))", DescriptionClaims::hasMembers,
                    "Group @ in @: committed #",
                            (it, truth) -> truth.committed(it.word(1), it.word(2)) == it.number(3),
                    "Consumer @: (?:has no partition|is assigned (.*))",
                            DescriptionClaims::isAssigned);

    static final List<Pattern> FORMS = CHECKS.keySet().stream().map(Claims::pattern).toList();

    private DescriptionClaims() {}

    static void addTo(Claims claims) {
        CHECKS.forEach((form, check) -> claims.add(KIND, form, check));
    }

    /// The other clauses repeat signs, which have their own checks.
    static Stream<Statement> statements(String description) {
        return description
                .lines()
                .map(line -> line.replaceFirst("\\.$", "").split(": ", 2))
                .filter(line -> line.length == 2)
                .flatMap(line ->
                        Stream.of(line[1].split("; ")).map(clause -> statement(line[0], clause)))
                .filter(each ->
                        FORMS.stream().anyMatch(form -> form.matcher(each.text()).matches()));
    }

    /// The subject keeps the statements about two brokers apart; see [Statement#key].
    private static Statement statement(String thing, String clause) {
        Matcher broker = BROKER.matcher(thing);
        return new Statement(
                KIND,
                thing + ": " + clause,
                broker.find()
                        ? List.of(new Subject.OfNode(Integer.parseInt(broker.group(1))))
                        : List.of());
    }

    private static boolean hasOffsets(Said it, Witness truth) {
        boolean isEmpty = it.word(3) == null;
        long start = isEmpty ? 0 : it.number(3);
        long end = isEmpty ? 0 : it.number(it.word(4) == null ? 3 : 4) + 1L;
        return truth.nodes().contains(it.number(2))
                && truth.replica(it.word(1), it.number(2))
                        .map(log ->
                                isEmpty
                                        ? log.logStartOffset() == log.logEndOffset()
                                        : log.logStartOffset() == start
                                                && log.logEndOffset() == end)
                        .orElse(start <= end && end <= truth.highestEnd(it.word(1)));
    }

    private static boolean hasMembers(Said it, Witness truth) {
        return truth.members(it.word(1)).stream()
                .map(Event.GroupMember::clientId)
                .sorted()
                .collect(Collectors.joining(", "))
                .equals(Objects.toString(it.word(2), ""));
    }

    /// A partition may be missing that the client has given up, or has not taken yet.
    private static boolean isAssigned(Said it, Witness truth) {
        Set<String> said = it.word(2) == null ? Set.of() : it.partitions(2);
        Set<String> taken = truth.history.believed.getOrDefault(it.word(1), Set.of());
        return truth.history.groups.values().stream()
                .flatMap(group -> group.members().stream())
                .filter(each -> each.clientId().equals(it.word(1)))
                .map(each -> RawHistory.ids(each.assignment()))
                .anyMatch(assigned ->
                        assigned.containsAll(said)
                                && assigned.stream()
                                        .filter(taken::contains)
                                        .allMatch(said::contains));
    }
}
