package dev.vitrine.model.projection.finding;

import static dev.vitrine.model.projection.wait.PartitionWaits.subject;

import dev.vitrine.engine.event.ActionKind;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.LastAction;
import dev.vitrine.model.projection.snapshot.Observation;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.model.projection.wait.Waits;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds all that is worth saying about a snapshot. The same snapshot gives the same findings.
public final class Findings {
    private final Snapshot now;
    private final Waits waits;

    /// For a partition, a client or a group, [Waits] says the same with more detail.
    private final List<Finding> ofCluster;

    private final List<Finding> all;

    /// Also those that are said only when the user asks about their subject.
    private final List<Finding> known;

    private Findings(Snapshot now) {
        this.now = now;
        waits = new Waits(now);
        Observation seen = now.diagnostics().observation();
        if (seen != null) {
            ofCluster = List.of();
            all = new WatchedFindings(now, seen).find();
            known = all;
            return;
        }
        ofCluster = new ClusterFindings(now, waits).find().toList();
        known =
                Stream.of(
                                ofCluster.stream(),
                                new BrokerFindings(now).find(),
                                now.topics().stream()
                                        .filter(topic -> !topic.internal())
                                        .flatMap(topic -> new TopicFindings(now, topic).find()),
                                now.groups().stream()
                                        .filter(GroupView::hasConsumers)
                                        .flatMap(group -> new GroupFindings(now, group).find()),
                                now.usage().clients().values().stream()
                                        .flatMap(client ->
                                                new ConsumerFindings(now, waits, client).find()),
                                new ProducerFindings(now).find(),
                                new RefusalFindings(now).find())
                        .flatMap(each -> each)
                        .sorted(Comparator.comparing(Finding::kind))
                        .toList();
        all = known.stream().filter(this::isSaidUnasked).toList();
    }

    /// A broker without replicas and an open segment are usual. They matter after the user has
    /// added or emptied the broker, or has changed the topic's settings.
    private boolean isSaidUnasked(Finding finding) {
        LastAction last = now.diagnostics().lastAction();
        return switch (finding.kind()) {
            case NO_REPLICAS ->
                    (last != null && last.kind() == ActionKind.MOVE)
                            || now.diagnostics().changes().stream()
                                    .anyMatch(each ->
                                            each.effect() instanceof ChangeEffect.Done
                                                    && finding.about().equals(each.about()));
            case OPEN_SEGMENT ->
                    now.diagnostics().changes().stream()
                            .anyMatch(each ->
                                    each.kind() == ClusterChange.Kind.CONFIG
                                            && each.about() instanceof Subject.OfTopic
                                            && finding.concerns(each.about()));
            default -> true;
        };
    }

    public static Findings of(Snapshot now) {
        return new Findings(now);
    }

    /// The finding of one lasting incident of a group, without the cost of all others.
    public static Optional<Finding> of(Snapshot now, Incident incident) {
        GroupView group =
                incident.about() instanceof Subject.OfGroup(String name) ? now.group(name) : null;
        return group == null || !group.hasConsumers()
                ? Optional.empty()
                : Optional.of(new GroupFindings(now, group).of(incident));
    }

    /// The most serious one first.
    public List<Finding> all() {
        return all;
    }

    /// The findings about one thing, and then why it waits or what it does.
    public List<Finding> about(Subject subject) {
        Subject asked = subject instanceof Subject.OfMember member ? clientOf(member) : subject;
        List<Wait> states = now.isWatched() ? List.of() : waits.of(asked);
        List<Finding> found = new ArrayList<>();
        for (Finding each : asked instanceof Subject.OfCluster ? all : known) {
            if (each.concerns(asked) && (states.isEmpty() || !ofCluster.contains(each))) {
                found.add(each);
            }
        }
        for (Wait each : states) {
            if (each
                    instanceof
                    Wait.State(Message text, String setting, Subject about, List<Wait> causes)) {
                found.add(
                        Finding.of(causes.isEmpty() ? Kind.STATE : Kind.WAITS, 0, text, about)
                                .decidedBy(setting, Message.EMPTY)
                                .because(causes));
            }
        }
        return found;
    }

    private Subject clientOf(Subject.OfMember member) {
        return Stream.ofNullable(now.group(member.group()))
                .flatMap(group -> group.members().stream())
                .filter(each -> each.memberId().equals(member.memberId()))
                .<Subject>map(each -> new Subject.OfClient(each.clientId()))
                .findFirst()
                .orElse(member);
    }
}
