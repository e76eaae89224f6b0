package dev.vitrine.ui.offer;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.TransactionCall;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.run.LiveRun;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.offer.Offer.Change;
import dev.vitrine.ui.offer.Offer.Page;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Builds the offers for a client. There are none for an outside client, because Vitrine controls
/// only its own.
record ClientOffers(Offers offers, ClientView client) {
    /// The rates that *Faster* and *Slower* step through for a producer, in records per second.
    private static final List<Double> RATES =
            List.of(0.0, 1.0, 2.0, 5.0, 10.0, 20.0, 100.0, 1_000.0);

    /// The processing times per record that *Faster* and *Slower* step through for a consumer.
    private static final List<Long> WORK_MS = List.of(0L, 100L, 400L, 2_000L, 4_000L, 10_000L);

    List<Offer> all() {
        if (!client.inApp()) {
            return List.of();
        }
        String name = client.name();
        Action start = offers.startOf(name).orElse(null);
        if (!client.isHere()) {
            return start == null
                    ? List.of()
                    : List.of(
                            Offer.of(
                                    Offer.RESTART,
                                    say("Restart"),
                                    Change.of(start, new Action.StopClient(name))),
                            Offer.of("remove", say("Remove"), Page.REMOVE_CLIENT));
        }
        List<Offer> all = new ArrayList<>();
        if (client.produces()) {
            all.add(send(1, say("Send 1")));
            all.add(send(10, say("Send 10")));
        }
        if (start instanceof Action.StartProducer(var plan)) {
            all.addAll(ofProducer(plan));
        } else if (start instanceof Action.StartConsumer(var plan)) {
            all.addAll(ofConsumer(plan));
        }
        Action pause = new Action.PauseClient(name);
        Action resume = new Action.ResumeClient(name);
        all.add(
                offers.isPaused(name)
                        ? Offer.of(Offer.RESUME, say("Resume"), Change.of(resume, pause))
                        : Offer.of(Offer.PAUSE, say("Pause"), Change.of(pause, resume)));
        List<Action> again = start == null ? List.of() : offers.starting(name, start);
        all.add(
                Offer.of(
                        "stop",
                        say("Stop"),
                        Change.of(List.of(new Action.StopClient(name)), again)));
        all.add(
                Offer.of(
                        Offer.KILL,
                        say("Kill"),
                        Change.of(List.of(new Action.CrashClient(name)), again)));
        if (start != null) {
            all.add(
                    Offer.of(
                            Offer.RESTART,
                            say("Restart"),
                            new Change(
                                    restarting(start),
                                    List.of(),
                                    say("The client runs as before."))));
        }
        String forbidden = offers.refusal(Stream.ofNullable(start).toList());
        all.add(
                Offer.of("change", say("Settings…"), Page.CLIENT_SETTINGS)
                        .unless(!forbidden.isEmpty(), forbidden));
        return all;
    }

    private Offer send(int records, String text) {
        return Offer.of(
                "send-" + records,
                text,
                Change.once(
                        new Action.Send(client.name(), records, LessonProducer.AS_PLANNED),
                        say("A record that was sent stays in its log.")));
    }

    private List<Action> restarting(Action start) {
        return Stream.concat(
                        Stream.of(new Action.StopClient(client.name())),
                        offers.starting(client.name(), start).stream())
                .toList();
    }

    private Offer replacing(String id, String text, Action before, Action next) {
        return Offer.of(id, text, Change.of(restarting(next), restarting(before)))
                .noting(say("The client restarts for this."))
                .unlessPresent(next.equals(before), say("That is the current value."))
                .unless(isInTransaction(), say("Commit or abort its transaction first."));
    }

    private boolean isInTransaction() {
        LiveRun run = offers.run();
        return run != null && run.workload().lastCall(client.name()) == TransactionCall.BEGIN;
    }

    private List<Offer> ofProducer(ProducerPlan plan) {
        Action before = new Action.StartProducer(plan);
        double more = above(RATES, plan.recordsPerSecond());
        double less = below(RATES, plan.recordsPerSecond());
        return List.of(
                replacing(
                        "faster",
                        say("Faster: %s rec/s", Math.round(more)),
                        before,
                        new Action.StartProducer(plan.withRecordsPerSecond(more))),
                replacing(
                        "slower",
                        say("Slower: %s rec/s", Math.round(less)),
                        before,
                        new Action.StartProducer(plan.withRecordsPerSecond(less))),
                Offer.of(
                        "acks",
                        "acks",
                        Forms.ACKS.stream()
                                .map(acks ->
                                        replacing(
                                                        "acks-" + acks,
                                                        acks,
                                                        before,
                                                        new Action.StartProducer(
                                                                plan.withAcks(acks)))
                                                .unless(
                                                        plan.isTransactional(),
                                                        say("Transactions need acks=all.")))
                                .toList()),
                Offer.of(
                        "transaction",
                        say("Transaction"),
                        List.of(
                                begin(plan),
                                end("commit", say("Commit"), TransactionCall.COMMIT),
                                end("abort", say("Abort"), TransactionCall.ABORT))));
    }

    private Offer begin(ProducerPlan plan) {
        Change begin = call(TransactionCall.BEGIN);
        if (plan.isTransactional()) {
            return Offer.of("begin", say("Begin"), begin)
                    .unless(isInTransaction(), say("Commit or abort its transaction first."));
        }
        List<Action> actions =
                new ArrayList<>(
                        restarting(
                                new Action.StartProducer(
                                        plan.withAcks("all")
                                                .with(Forms.TRANSACTIONAL_ID, plan.name()))));
        actions.addAll(begin.actions());
        return Offer.of("begin", say("Begin"), new Change(actions, List.of(), begin.whyFinal()))
                .asking(
                        say(
                                "The producer restarts with %s and acks=all. Then it sends only"
                                        + " within transactions.",
                                Forms.TRANSACTIONAL_ID + "=" + plan.name()))
                .unless(
                        plan.acks().equals("all") && !plan.idempotent(),
                        say("Transactions need enable.idempotence=true."));
    }

    private Offer end(String id, String text, TransactionCall call) {
        return Offer.of(id, text, call(call))
                .unless(!isInTransaction(), say("It has no open transaction."));
    }

    private Change call(TransactionCall call) {
        return Change.once(
                new Action.Transact(client.name(), call), say("A transaction only goes forward."));
    }

    private List<Offer> ofConsumer(ConsumerPlan plan) {
        if (plan.isStreams()) {
            return List.of();
        }
        long less = below(WORK_MS, plan.processingMs());
        long more = above(WORK_MS, plan.processingMs());
        Action before = new Action.StartConsumer(plan);
        return List.of(
                replacing(
                        "faster",
                        say("Faster: %s ms per record", less),
                        before,
                        new Action.StartConsumer(plan.with(plan.commit(), less))),
                replacing(
                        "slower",
                        say("Slower: %s ms per record", more),
                        before,
                        new Action.StartConsumer(plan.with(plan.commit(), more))));
    }

    private static <T extends Comparable<T>> T above(List<T> steps, T now) {
        return steps.stream().filter(each -> each.compareTo(now) > 0).findFirst().orElse(now);
    }

    private static <T extends Comparable<T>> T below(List<T> steps, T now) {
        return steps.reversed().stream()
                .filter(each -> each.compareTo(now) < 0)
                .findFirst()
                .orElse(now);
    }
}
