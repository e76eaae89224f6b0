package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.account.Departure;
import dev.vitrine.model.projection.account.KafkaRule;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.account.Remark;
import dev.vitrine.model.projection.account.Remarks;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds what is worth saying about one client. Most of it comes from the client's account.
///
/// @param troubles a remark that is the cause of one of them gets no finding of its own
record ClientFindings(Snapshot now, ClientActivity client, List<Trouble> troubles) {
    /// For how long the last of several rejoins is reported.
    private static final long RECENT_MS = 30_000;

    Stream<Finding> find() {
        return Stream.of(
                        Remarks.of(now, client.name()).stream()
                                .filter(remark -> !isCause(remark))
                                .map(this::of),
                        rejoins().stream(),
                        paused().stream())
                .flatMap(each -> each);
    }

    private boolean isCause(Remark remark) {
        return troubles.stream()
                .anyMatch(
                        each -> each.cause() != null && each.cause().text().equals(remark.fact()));
    }

    private Finding found(Kind kind, long sinceMs, Message evidence) {
        return Finding.of(kind, sinceMs, evidence, new Subject.OfClient(client.name()))
                .alsoAbout(
                        Stream.of(client.group())
                                .filter(each -> !each.isEmpty())
                                .map(Subject.OfGroup::new));
    }

    private Finding of(Remark remark) {
        Kind kind = remark.lasts() ? Kind.NO_PROGRESS : Kind.OF_ACCOUNT;
        Stream<Subject> places =
                remark.partitions().isEmpty()
                        ? client.topics().stream().map(Subject.OfTopic::new)
                        : remark.partitions().stream()
                                .map(id -> new Subject.OfPartition(id.topic(), id.partition()));
        // Only for a consumer of the app is it known that no seek has chosen the end.
        boolean hasMissedRecords = client.isInApp() && remark.rule() == KafkaRule.START;
        return found(kind, remark.sinceMs(), remark.sentence())
                .alsoAbout(places)
                .with(Hints.of(now, remark, Library.of(now, client.name())))
                .advisingIf(hasMissedRecords, Advice.READ_FROM_START);
    }

    private Optional<Finding> rejoins() {
        ClientActivity.Membership member = client.membership();
        if (member == null
                || member.rejoins() < 2
                || now.atMs() - member.rejoinedAtMs() >= RECENT_MS) {
            return Optional.empty();
        }
        return Departure.last(now, client.group(), client.name()::equals)
                .map(why -> rejoins(member, why));
    }

    private Finding rejoins(ClientActivity.Membership member, Departure why) {
        Message text =
                Message.of(
                        "%s has joined the group %s again %s times. The last time, %s.",
                        client.name(), client.group(), member.rejoins(), why.reason());
        return found(Kind.REJOINS, member.rejoinedAtMs(), text)
                .decidedBy(why.setting(), Message.EMPTY);
    }

    private Optional<Finding> paused() {
        ClientView card = now.client(client.name());
        if (card == null || !card.isHere() || !card.consumes() || !now.isPaused(card)) {
            return Optional.empty();
        }
        Message text =
                Message.of(
                        "%s is paused. It keeps its partitions, and fetches nothing.", card.name());
        return Optional.of(
                found(Kind.PAUSED, client.fetchedAtMs(), text).advising(Advice.RESUME_CLIENT));
    }
}
