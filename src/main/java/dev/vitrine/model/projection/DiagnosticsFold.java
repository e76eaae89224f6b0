package dev.vitrine.model.projection;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.cause.CausesFold;
import dev.vitrine.model.projection.episode.EpisodesFold;
import dev.vitrine.model.projection.fold.ActivityLog;
import dev.vitrine.model.projection.fold.ClientMetadataFold;
import dev.vitrine.model.projection.fold.ClientsFold;
import dev.vitrine.model.projection.fold.GroupsFold;
import dev.vitrine.model.projection.fold.NodesFold;
import dev.vitrine.model.projection.fold.QuorumFold;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.fold.TopicCreationFold;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.fold.UsageFold;
import dev.vitrine.model.projection.incident.IncidentsFold;
import dev.vitrine.model.projection.invariant.InvariantsFold;
import dev.vitrine.model.projection.metric.MetricsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Diagnostics;
import dev.vitrine.model.projection.snapshot.InvariantResult;
import dev.vitrine.model.projection.snapshot.LastAction;
import dev.vitrine.model.projection.snapshot.Observation;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Rights;
import dev.vitrine.model.projection.snapshot.Snapshot.Controller;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Usage;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Combines the folds that compute a snapshot's diagnostics: quorum, causes, episodes, incidents,
/// invariants and metrics.
final class DiagnosticsFold implements Copyable {
    private final QuorumFold quorum = new QuorumFold();
    private final SettingsFold settings = new SettingsFold();
    private final CausesFold causes = new CausesFold(settings);
    private final InvariantsFold checks = new InvariantsFold(settings);
    private final MetricsFold metrics;
    private final EpisodesFold episodes;
    private final IncidentsFold incidents = new IncidentsFold();
    private final TopicCreationFold creation = new TopicCreationFold();

    private final GroupsFold groups;
    private final UsageFold usage;
    private final ActivityLog activity;
    private final Map<String, Event.TableChanged> tables = new LinkedHashMap<>();
    private @Nullable Observation observation;
    private Diagnostics view = Diagnostics.EMPTY;

    DiagnosticsFold(
            NodesFold nodes,
            TopicsFold topics,
            GroupsFold groups,
            ClientsFold clients,
            ClientMetadataFold metadata,
            UsageFold usage,
            ActivityLog activity) {
        this.activity = activity;
        this.usage = usage;
        this.groups = groups;
        episodes = new EpisodesFold(nodes, topics, groups, clients, metadata, causes);
        metrics = new MetricsFold(topics, causes, settings, groups);
    }

    /// @param events the number of events up to this one
    /// @param nowMs the newest event's time so far
    void apply(Event event, Controller controller, long events, long nowMs) {
        if (event instanceof Event.ClusterObserved poll) {
            observation = Observation.after(observation, poll);
        }
        quorum.apply(event);
        boolean isOutdated = groups.isOutdated(event);
        if (observation != null) {
            causes.observed(event, activity);
        } else if (!isOutdated) {
            causes.apply(event);
        }
        if (!isOutdated) {
            episodes.apply(event, events, nowMs, observation);
        }
        creation.apply(event);
        if (event instanceof Event.TableChanged table
                && (tables.size() < SnapshotLimits.CLIENTS_MAX
                        || tables.containsKey(table.table()))) {
            tables.put(table.table(), table);
        }

        metrics.apply(event, controller, nowMs);
        incidents.apply(event, isOutdated);
        if (IncidentsFold.isAboutCluster(event)) {
            incidents.look(nowMs, metrics.underReplicated(), metrics.offline());
        }
        incidents.lookAtGroups(nowMs, this::currentGroups, usage);
    }

    /// Checks the invariants, after [#apply].
    void check(Event event) {
        // Skip a watched cluster: the responses of one poll come from different moments.
        if (observation == null) {
            checks.apply(event);
        }
    }

    boolean hasLinkFaults() {
        return !causes.obstacles().linkFaults().isEmpty();
    }

    @Nullable InvariantResult violated() {
        return checks.violated();
    }

    void markGap() {
        episodes.markGap();
    }

    void inOrder(boolean now) {
        checks.inOrder(now);
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    Diagnostics view(
            Controller controller,
            Rights rights,
            List<Usage.Refused> refusals,
            RecordTotals totals,
            @Nullable LastAction lastAction,
            long nowMs) {
        Diagnostics now =
                new Diagnostics(
                        quorum.view(),
                        causes.view(),
                        episodes.view(),
                        checks.view(),
                        metrics.view(controller, nowMs),
                        incidents.view(),
                        rights,
                        causes.obstacles(),
                        creation.view(),
                        List.copyOf(tables.values()),
                        usage.view(refusals, settings.ofBrokers(), nowMs),
                        observation,
                        totals,
                        lastAction);
        if (now.observation() != view.observation()
                || now.totals() != view.totals()
                || now.lastAction() != view.lastAction()
                || now.quorum() != view.quorum()
                || now.changes() != view.changes()
                || now.episodes() != view.episodes()
                || now.rights() != view.rights()
                || now.checks() != view.checks()
                || now.metrics() != view.metrics()
                || now.incidents() != view.incidents()
                || now.topicCreation() != view.topicCreation()
                || !now.tables().equals(view.tables())
                || !now.usage().equals(view.usage())
                || now.obstacles() != view.obstacles()) {
            view = now;
        }
        return view;
    }

    /// The groups whose committed offsets are up to date. In a watched cluster, stale commits
    /// beside new log end offsets would look like a growing lag.
    private List<GroupView> currentGroups() {
        Observation seen = observation;
        return seen == null
                ? groups.view()
                : groups.view().stream()
                        .filter(each ->
                                seen.poll().continues()
                                        && !seen.silentGroups().containsKey(each.name()))
                        .toList();
    }
}
