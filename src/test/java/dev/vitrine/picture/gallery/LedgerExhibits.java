package dev.vitrine.picture.gallery;

import dev.vitrine.cluster.workload.ledger.Ledger.Consumed;
import dev.vitrine.cluster.workload.ledger.Ledger.ConsumerReport;
import dev.vitrine.cluster.workload.ledger.Ledger.Produced;
import dev.vitrine.cluster.workload.ledger.Ledger.ProducerReport;
import dev.vitrine.cluster.workload.ledger.Ledger.Report;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordFate.State;
import dev.vitrine.cluster.workload.ledger.RecordFate.Trace;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.cluster.workload.ledger.RecordStatus;
import dev.vitrine.picture.details.ledger.LedgerPicture;
import dev.vitrine.picture.details.ledger.LedgerPort;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Ledgers of scripted producers and consumers.
final class LedgerExhibits {
    private LedgerExhibits() {}

    static List<Exhibit> all() {
        return List.of(everyFate(), nobodyAsked(), nothingYet());
    }

    /// Always returns the same book.
    private record Canned(Report report) implements LedgerPort {
        @Override
        public List<RecordFate> fates(Predicate<RecordFate> condition) {
            return report.producers().stream()
                    .flatMap(producer -> producer.newest().stream())
                    .filter(condition)
                    .toList();
        }

        @Override
        public void audit() {}
    }

    private static Exhibit exhibit(String name, String words, ClusterScript script, Report report) {
        return Exhibit.of(
                () -> new LedgerPicture(new Canned(report), (_, _) -> {}),
                name,
                words,
                script,
                null,
                440,
                260);
    }

    private static ClusterScript begun() {
        ClusterScript script = new ClusterScript();
        script.nodes(3);
        script.producer("checkout", "orders", Map.of("acks", "1"));
        script.producer("web-clicks", "orders", Map.of("acks", "all"));
        script.consumer("billing-1", "orders", "billing");
        return script;
    }

    private static Exhibit nothingYet() {
        return exhibit("empty", "No client has sent anything", begun(), Report.EMPTY);
    }

    private static Exhibit everyFate() {
        State sent = State.SENT;
        State acked = State.ACKNOWLEDGED;
        List<RecordFate> newest = new ArrayList<>();
        add(newest, 30, acked, "", 1, 1, true);
        add(newest, 4, State.REMOVED, "", 0, 1, true);
        add(newest, 3, acked, "", 2, 2, true);
        add(newest, 12, acked, "", 1, 1, true);
        add(newest, 5, State.LOST, "", 0, 0, false);
        add(newest, 4, State.FAILED, "NOT_ENOUGH_REPLICAS", 0, 0, false);
        add(newest, 2, State.FAILED, "REQUEST_TIMED_OUT", 1, 0, false);
        cut(newest, 3, State.FAILED);
        add(newest, 9, acked, "", 1, 0, true);
        add(newest, 3, acked, "", 1, 0, false);
        add(newest, 3, sent, "", -1, 0, false);
        inLog(newest, 2);
        Map<RecordStatus, Long> standings = new EnumMap<>(RecordStatus.class);
        newest.forEach(fate -> standings.merge(fate.standing(), 1L, Long::sum));
        ProducerReport checkout =
                new ProducerReport(
                        "checkout",
                        new Produced(1_280, 1_266, 9, 5, 5, 3),
                        0,
                        standings,
                        440,
                        new TreeMap<>(Map.of("NOT_ENOUGH_REPLICAS", 4L, "REQUEST_TIMED_OUT", 5L)),
                        newest);
        ProducerReport clicks =
                new ProducerReport(
                        "web-clicks",
                        new Produced(40, 40, 0, 0, 0, 0),
                        0,
                        Map.of(RecordStatus.CONSUMED, 40L),
                        0,
                        Map.of(),
                        List.of());
        return exhibit(
                "every-fate",
                "A record of each fate, and what a consumer read",
                begun(),
                new Report(
                        List.of(checkout, clicks),
                        List.of(
                                new ConsumerReport(
                                        "billing-1", new Consumed(1_262, 47, 12, 5, 0, 0)))));
    }

    /// A producer that asks for no answer, and a consumer that reads several partitions.
    private static Exhibit nobodyAsked() {
        ClusterScript script = new ClusterScript();
        script.nodes(3);
        script.producer("thermometer", "readings", Map.of("acks", "0"));
        script.consumer("chart", "readings", "charts");
        ProducerReport thermometer =
                new ProducerReport(
                        "thermometer",
                        new Produced(20, 20, 0, 0, 4, 0),
                        20,
                        new EnumMap<>(
                                Map.of(
                                        RecordStatus.CONSUMED, 12L,
                                        RecordStatus.COMMITTED, 2L,
                                        RecordStatus.UNCONFIRMED, 2L,
                                        RecordStatus.NEVER_CONFIRMED, 4L)),
                        0,
                        Map.of(),
                        List.of());
        return exhibit(
                "nobody-asked",
                "Records of acks=0, and a consumer that read some out of order",
                script,
                new Report(
                        List.of(thermometer),
                        List.of(new ConsumerReport("chart", new Consumed(12, 0, 0, 0, 5, 1)))));
    }

    private static void add(
            List<RecordFate> to,
            int count,
            State state,
            String error,
            int copies,
            int consumed,
            boolean committed) {
        for (int i = 0; i < count; i++) {
            boolean placed = state != State.SENT && state != State.FAILED;
            long number = 1_201L + to.size();
            to.add(
                    new RecordFate(
                            new RecordId("checkout", number),
                            "orders",
                            null,
                            placed ? 1 : -1,
                            placed ? number - 1 : -1,
                            state,
                            error,
                            copies,
                            consumed,
                            committed,
                            Trace.NONE));
        }
    }

    private static void cut(List<RecordFate> to, int count, State state) {
        seen(to, count, state, "REQUEST_TIMED_OUT", Trace.CUT);
    }

    private static void inLog(List<RecordFate> to, int count) {
        seen(to, count, State.SENT, "", Trace.STORED);
    }

    private static void seen(
            List<RecordFate> to, int count, State state, String error, Trace trace) {
        for (int i = 0; i < count; i++) {
            long number = 1_201L + to.size();
            RecordId id = new RecordId("checkout", number);
            to.add(
                    new RecordFate(
                            id, "orders", null, 1, number - 1, state, error, 0, 0, false, trace));
        }
    }
}
