package dev.vitrine.model.projection.finding;

import static dev.vitrine.model.projection.wait.PartitionWaits.subject;

import dev.vitrine.engine.event.ActionKind;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.model.projection.snapshot.LastAction;
import dev.vitrine.model.projection.snapshot.Observation;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.model.projection.wait.Waits;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Computes all findings of a snapshot. The same snapshot gives the same findings.
public final class Findings {
    /// Each thread's last result. The stage and the sentence both ask for the findings of one
    /// snapshot.
    private static final ThreadLocal<@Nullable Findings> NEWEST = new ThreadLocal<>();

    private final Snapshot now;
    private final Waits waits;

    /// The troubles, the worst first, and not merged by cause.
    private final List<Trouble> troubles;

    /// The findings that are not troubles. Some are shown only when the user asks about their
    /// subject.
    private final List<Finding> others;

    private final List<Finding> all;

    private Findings(Snapshot now) {
        this.now = now;
        waits = new Waits(now);
        Observation seen = now.diagnostics().observation();
        if (seen != null) {
            troubles = List.of();
            others = new WatchedFindings(now, seen).find();
            all = others;
            return;
        }
        troubles = Troubles.of(now, waits);
        others =
                Stream.of(
                                new BrokerFindings(now, troubles).find(),
                                now.topics().stream()
                                        .filter(topic -> !topic.internal())
                                        .flatMap(this::ofTopic),
                                now.groups().stream()
                                        .filter(GroupView::hasConsumers)
                                        .flatMap(group -> new GroupFindings(now, group).find()),
                                now.usage().clients().values().stream()
                                        .flatMap(client ->
                                                new ClientFindings(now, client, troubles).find()),
                                new ProducerFindings(now).find(),
                                new MissingTopicFindings(now).find())
                        .flatMap(each -> each)
                        .filter(each -> !isSaidByTrouble(each))
                        .toList();
        all = ranked(troubles, others.stream().filter(this::isShownByDefault));
    }

    private Stream<Finding> ofTopic(Snapshot.TopicView topic) {
        return Stream.concat(
                new TopicFindings(now, topic).find(), new SettingFindings(now, topic).find());
    }

    /// Whether a trouble of the same subject makes this finding redundant.
    private boolean isSaidByTrouble(Finding finding) {
        return troubles.stream()
                .filter(each ->
                        switch (finding.kind()) {
                            case PAUSED -> each.isCausedBy(Cause.Kind.CLIENT_PAUSED);
                            case REBALANCING -> each.isCausedBy(Cause.Kind.MEMBER_LATE);
                            case RECORDS_FAILED -> each.kind() == Kind.GAVE_UP;
                            case HOT_PARTITION -> each.isCausedBy(Cause.Kind.HOT_KEY);
                            default -> false;
                        })
                .anyMatch(each -> each.finding(each.kind()).concerns(finding.about()));
    }

    private List<Finding> ranked(List<Trouble> harms, Stream<Finding> rest) {
        return Stream.concat(
                        Troubles.merged(harms).stream()
                                .map(each ->
                                        each.finding(
                                                Troubles.rank(each, now) == Kind.EARLIER_HARM
                                                        ? Kind.EARLIER_HARM
                                                        : each.kind())),
                        rest)
                .sorted(
                        Comparator.comparing(each ->
                                each.trouble() == null
                                        ? each.kind()
                                        : Troubles.rank(each.trouble(), now)))
                .toList();
    }

    /// Whether a finding is shown without the user asking. A broker without replicas and an open
    /// segment are usual. They matter only after the user has added or emptied the broker, or has
    /// changed the topic's settings.
    private boolean isShownByDefault(Finding finding) {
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

    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    public static Findings of(Snapshot now) {
        Findings found = NEWEST.get();
        if (found == null || found.now != now) {
            found = new Findings(now);
            NEWEST.set(found);
        }
        return found;
    }

    /// Returns the troubles and findings that match the predicate. A harm that is filtered out does
    /// not hide a lesser harm of the same cause.
    public List<Finding> only(Predicate<Finding> isWanted) {
        List<Trouble> harms =
                troubles.stream().filter(each -> isWanted.test(each.finding(each.kind()))).toList();
        return harms.size() == troubles.size()
                ? all.stream()
                        .filter(each ->
                                (each.trouble() != null && !now.isWatched()) || isWanted.test(each))
                        .toList()
                : ranked(harms, others.stream().filter(this::isShownByDefault).filter(isWanted));
    }

    /// The most serious one first.
    public List<Finding> all() {
        return all;
    }

    /// The troubles, the worst first, and not merged by cause. Past harms are among them, however
    /// old they are.
    public List<Trouble> troubles() {
        return troubles;
    }

    /// The producers whose records are held up by a broker that has failed. They are listed as soon
    /// as a record is overdue, which is seconds before it counts as a trouble.
    public List<Subject> heldUpProducers() {
        return now.isWatched()
                ? List.of()
                : new WriteTroubles(now, waits, Delivery.NORMAL_WAY_MS)
                        .find()
                        .filter(each -> each.cause() != null && each.cause().kind().isOfNodes())
                        .map(each -> each.subjects().getFirst())
                        .toList();
    }

    /// The answer to "why?" for one subject: its findings, its reasons to wait, and its
    /// description.
    public List<Finding> about(Subject subject) {
        Subject asked = subject instanceof Subject.OfMember member ? clientOf(member) : subject;
        if (now.isWatched()) {
            return all.stream().filter(each -> each.concerns(asked)).toList();
        }
        List<Wait> states = waits.of(asked);
        boolean hasTree =
                states.stream()
                        .anyMatch(each ->
                                each instanceof Wait.State state && !state.causes().isEmpty());
        List<Finding> found = new ArrayList<>();
        for (Finding each :
                asked instanceof Subject.OfCluster
                        ? all
                        : ranked(
                                troubles.stream()
                                        .filter(it -> it.finding(it.kind()).concerns(asked))
                                        .toList(),
                                others.stream().filter(it -> it.concerns(asked)))) {
            // Omit the trouble's reasons: the subject's own tree of waits follows, and has the same
            // ones.
            found.add(hasTree && each.trouble() != null ? each.because(List.of()) : each);
        }
        for (Wait each : states) {
            if (each instanceof Wait.State state) {
                found.add(
                        Finding.of(
                                        state.causes().isEmpty() ? Kind.STATE : Kind.WAITS,
                                        0,
                                        state.text(),
                                        state.about())
                                .decidedBy(state.setting(), Message.EMPTY)
                                .because(state.causes()));
            }
        }
        new Descriptions(now).of(asked).forEach(found::add);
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
