package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.Observation;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.picture.ClusterCounts;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.presenter.IncidentText;
import dev.vitrine.run.ClusterSetup;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The status of the cluster in the top bar.
///
/// @param violated `1 check violated`
/// @param brokersDown `1 of 3 brokers down`
/// @param underReplicated `5 partitions not in sync`
/// @param offline `2 without a leader`, or `1 topic missing` when an internal topic cannot be
///   created
/// @param rebalances `kitchen: 5 rebalances in 30 s`
/// @param lag `billing falls behind: 12 000 records, growing`
/// @param noController `no controller` or `no new leaders`, but not before the first controller
/// @param bootstrap the brokers' addresses for clients, running ones first; empty before the first
public record ClusterStatus(
        Warning violated,
        Warning brokersDown,
        Warning underReplicated,
        Warning offline,
        Warning rebalances,
        Warning lag,
        Warning noController,
        String bootstrap) {

    private static final String BEGAN = english("Click to see when it began.");

    /// The maximum number of further groups that a tooltip names, in addition to the first.
    private static final int GROUPS_NAMED_MAX = 10;

    private static final String HOST = "127.0.0.1";

    /// The status before anything is known.
    public static final ClusterStatus NOTHING = of(Snapshot.EMPTY);

    /// A problem of the cluster.
    ///
    /// @param text empty when there is no problem
    /// @param inShort the text for a narrow bar
    /// @param meaning an explanation
    /// @param fromMs when the problem started; [#FROM_THE_START] when it was always there
    /// @param about the affected subject
    public record Warning(String text, String inShort, String meaning, long fromMs, Subject about) {
        static final long FROM_THE_START = 0;
        private static final Warning NONE = new Warning("", "", "");

        /// A problem of the whole cluster that was always there.
        public Warning(String words, String inShort, String meaning) {
            this(words, inShort, meaning, FROM_THE_START, new Subject.OfCluster());
        }

        private static Warning of(long count, String text, String inShort, String meaning) {
            return count == 0 ? NONE : new Warning(text, say(inShort, count), meaning);
        }

        private Warning and(Warning other) {
            if (text.isEmpty() || other.text.isEmpty()) {
                return text.isEmpty() ? other : this;
            }
            return new Warning(
                    text + ", " + other.text,
                    inShort + ", " + other.inShort,
                    meaning + "\n" + other.meaning,
                    other.fromMs,
                    other.about);
        }

        /// A copy with the start time and the subject of the first lasting incident of this kind,
        /// if there is one.
        private Warning since(Snapshot snapshot, Incident.Kind kind) {
            return lasting(snapshot, kind).stream()
                    .findFirst()
                    .filter(_ -> !text.isEmpty())
                    .map(is ->
                            new Warning(
                                    text,
                                    inShort,
                                    meaning + " " + say(BEGAN),
                                    is.fromMs(),
                                    is.about()))
                    .orElse(this);
        }

        /// The warning for the lasting incidents of consumer groups of this kind. If several groups
        /// are affected, the first is described.
        private static Warning of(Snapshot snapshot, Incident.Kind kind, String inShort) {
            List<Incident> all = lasting(snapshot, kind);
            if (all.isEmpty()) {
                return NONE;
            }
            Incident first = all.getFirst();
            int others = all.size() - 1;
            List<Finding> its =
                    Findings.of(snapshot)
                            .only(each ->
                                    each.subjects().contains(first.about())
                                            && (each.kind() == Finding.Kind.REBALANCE_LOOP)
                                                    == (kind == Incident.Kind.REBALANCE_LOOP));
            String meaning =
                    Headline.among(snapshot, List.of(), its)
                            .map(it -> say(it.text()) + " " + say(it.more()))
                            .orElse("");
            return new Warning(
                    IncidentText.of(first) + (others == 0 ? "" : " (+" + others + ")"),
                    inShort,
                    (others == 0
                                    ? ""
                                    : all.stream()
                                            .skip(1)
                                            .limit(GROUPS_NAMED_MAX)
                                            .map(each -> IncidentText.of(each) + "\n")
                                            .collect(Collectors.joining()))
                            + meaning
                            + " "
                            + say(BEGAN),
                    first.fromMs(),
                    first.about());
        }

        private static List<Incident> lasting(Snapshot snapshot, Incident.Kind kind) {
            return snapshot.diagnostics().incidents().stream()
                    .filter(each -> each.lasts() && each.kind() == kind)
                    .toList();
        }
    }

    public static ClusterStatus of(Snapshot snapshot) {
        ClusterCounts counts = ClusterCounts.of(snapshot);
        long violated = snapshot.diagnostics().violated();
        return new ClusterStatus(
                Warning.of(
                        violated,
                        say("%s {check|checks} violated", NumberFormats.grouped(violated)),
                        english("%s {check|checks} violated"),
                        say("An invariant was violated. Click for details.")),
                Warning.of(
                                counts.brokersDown(),
                                say(
                                        snapshot.isWatched()
                                                ? "no answer from %s of %s brokers"
                                                : "%s of %s brokers down",
                                        counts.brokersDown(),
                                        counts.brokers()),
                                english(
                                        snapshot.isWatched()
                                                ? "%s {broker|brokers} silent"
                                                : "%s {broker|brokers} down"),
                                say(
                                        snapshot.isWatched()
                                                ? "They are down, or this computer cannot reach"
                                                        + " them."
                                                : "Their processes are not running."))
                        .since(snapshot, Incident.Kind.BROKERS_DOWN),
                Warning.of(
                                counts.underReplicated(),
                                say(
                                        "%s {partition|partitions} not in sync",
                                        counts.underReplicated()),
                                english("%s not in sync"),
                                say(
                                        "Partitions with a replica that is not in sync with its"
                                                + " leader. Kafka calls them under-replicated."))
                        .since(snapshot, Incident.Kind.UNDER_REPLICATED),
                missing(snapshot.missingTopics())
                        .and(
                                counts.leaderless() == 0
                                        ? internalLeaderless(snapshot)
                                        : leaderless(snapshot, counts.leaderless())),
                Warning.of(snapshot, Incident.Kind.REBALANCE_LOOP, say("rebalance loop")),
                Warning.of(snapshot, Incident.Kind.GROWING_LAG, say("lag grows")),
                noController(snapshot),
                bootstrap(snapshot.nodes()));
    }

    private static Warning noController(Snapshot snapshot) {
        Observation seen = snapshot.diagnostics().observation();
        if (snapshot.controller().isKnown()
                || snapshot.controller().epoch() <= 0
                || (seen != null && !seen.lacksController())) {
            return Warning.NONE;
        }
        String text = say(Majority.isOfBrokers(snapshot) ? "no new leaders" : "no controller");
        return new Warning(
                        text,
                        text,
                        say("Without an active controller, no partition gets a new leader."))
                .since(snapshot, Incident.Kind.BROKERS_DOWN);
    }

    private static Warning leaderless(Snapshot snapshot, int partitions) {
        return Warning.of(
                        partitions,
                        say("%s without a leader", partitions),
                        english("%s without a leader"),
                        say(
                                "Nobody can write to these partitions or read them until they have"
                                        + " a leader."))
                .since(snapshot, Incident.Kind.LEADERLESS);
    }

    /// The warning for internal topics without a leader. They matter because groups and
    /// transactions then stop.
    private static Warning internalLeaderless(Snapshot snapshot) {
        String names =
                snapshot.topics().stream()
                        .filter(topic -> topic.internal())
                        .filter(topic ->
                                topic.partitions().stream().anyMatch(PartitionView::isOffline))
                        .map(topic -> topic.name())
                        .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? Warning.NONE
                : new Warning(
                        say("%s leaderless", names),
                        say("internal topic leaderless"),
                        say(
                                "Partitions of %s have no leader. Kafka stores the offsets of"
                                        + " groups and the state of transactions in such internal"
                                        + " topics.",
                                names));
    }

    private static Warning missing(Map<String, String> topics) {
        return Warning.of(
                topics.size(),
                say("%s {topic|topics} missing", NumberFormats.grouped(topics.size())),
                english("%s {topic|topics} missing"),
                topics.entrySet().stream()
                        .map(topic ->
                                say(
                                        "Kafka needs the internal topic %s but can't create it: %s",
                                        topic.getKey(), topic.getValue()))
                        .collect(Collectors.joining("\n")));
    }

    /// The bootstrap addresses, running brokers first. If a broker has Kafka's default port, the
    /// host is `localhost`, as in the user's programs.
    private static String bootstrap(List<NodeView> nodes) {
        boolean hasKafkaPort =
                nodes.stream().anyMatch(node -> node.brokerPort() == ClusterSetup.KAFKA_PORT);
        String host = hasKafkaPort ? "localhost" : HOST;
        return nodes.stream()
                .filter(node -> node.broker() && node.brokerPort() > 0)
                .sorted((a, b) -> Boolean.compare(b.isUp(), a.isUp()))
                .map(node -> host + ":" + node.brokerPort())
                .collect(Collectors.joining(","));
    }

    /// The first address and the number of others: `127.0.0.1:19092 +2`.
    public String bootstrapInShort() {
        String[] addresses = bootstrap.split(",");
        return addresses.length < 2 ? bootstrap : addresses[0] + "  +" + (addresses.length - 1);
    }

    /// The first port and the number of other addresses: `:19092 +2`.
    public String portInShort() {
        return bootstrapInShort().replaceFirst("^[^:]+", "");
    }
}
