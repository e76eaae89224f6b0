package dev.vitrine.ui;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.tools.ToolCommand;
import dev.vitrine.cluster.tools.ToolProcess;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.support.memory.GarbageWatch;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.model.Forms;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The window under a student's load: three brokers, and a topic of three partitions with three
/// replicas.
///
/// | arguments | load |
/// |---|---|
/// | `burst RECORDS BYTES` | Kafka's `producer-perf-test` at full speed, twice |
/// | `lab SECONDS RATE` | the same tool at a rate, with records of 100 bytes |
/// | `ledger SECONDS RATE` | a producer and a consumer of the window, whose records the ledger tracks |
///
/// With `hurried` as the fourth argument, the same records come at full speed, in large batches.
final class LoadBench {
    private static final int BURSTS = 2;
    private static final int LINES = 6;
    private static final int LAB_RECORD_BYTES = 100;
    private static final String LARGE_BATCH_BYTES = "262144";

    private final OpenWindow open;
    private final boolean isHurried;

    private LoadBench(OpenWindow open, boolean isHurried) {
        this.isHurried = isHurried;
        this.open = open;
    }

    public static void main(String[] args) throws InterruptedException {
        GarbageWatch.start();
        HeadlessScreen.removeCopying();
        List<String> words =
                args.length == 0
                        ? List.of(System.getProperty("load", "burst 100000 1000").split(" "))
                        : List.of(args);
        int first = Integer.parseInt(words.get(1));
        int second = Integer.parseInt(words.get(2));
        try (OpenWindow open = OpenWindow.asAtFirst(WindowPreferences.none())) {
            open.session().create(new Forms.Topic("orders", 3, 3, 2));
            LoadBench bench = new LoadBench(open, words.contains("hurried"));
            switch (words.getFirst()) {
                case "burst" -> bench.bursts(first, second);
                case "lab" -> bench.lab(first, second);
                case "ledger" -> bench.ledger(first, second);
                default -> System.out.println("The first argument is burst, lab or ledger.");
            }
        }
        System.exit(0);
    }

    private void bursts(int records, int bytes) {
        for (int i = 0; i < BURSTS; i++) {
            long before = appended();
            Frames frames = new Frames(before, before + records);
            try (ToolProcess tool = perfTest(records, bytes, -1)) {
                Await.until("the last record", () -> frames.count(open.window()));
                awaitResult(tool);
            }
            System.out.println(frames.text());
        }
        System.out.printf("%s%n%s%n", Footprint.HEADING, Footprint.line());
        printFenced();
    }

    /// Counts the frames that show a new snapshot, from the first record to the last.
    private static final class Frames {
        private final long fromRecords;
        private final long toRecords;
        private final LongSummaryStatistics gapNanos = new LongSummaryStatistics();
        private Snapshot last;
        private long lastNanos;
        private int tooFast;

        Frames(long fromRecords, long toRecords) {
            this.fromRecords = fromRecords;
            this.toRecords = toRecords;
        }

        /// @return whether the last record is shown
        boolean count(WindowParts window) {
            Snapshot shown = window.shown();
            long records = shown.counters().recordsAppended();
            if (records > fromRecords && shown != last) {
                long now = System.nanoTime();
                if (last != null) {
                    gapNanos.accept(now - lastNanos);
                    tooFast += window.stage().drawing().element("too-fast") == null ? 0 : 1;
                }
                last = shown;
                lastNanos = now;
            }
            return records >= toRecords;
        }

        String text() {
            return String.format(
                    Locale.ROOT,
                    "    %.1f frames a second, the longest %.0f ms; %d of %d say \"too fast\"",
                    1e9 / gapNanos.getAverage(),
                    gapNanos.getMax() / 1e6,
                    tooFast,
                    gapNanos.getCount());
        }
    }

    private void lab(int seconds, int rate) throws InterruptedException {
        long records = (long) seconds * rate;
        try (ToolProcess tool = perfTest(records, LAB_RECORD_BYTES, isHurried ? -1 : rate)) {
            follow(records);
            awaitResult(tool);
        }
        seek();
    }

    private void ledger(int seconds, int rate) throws InterruptedException {
        open.session().start(new Forms.Consumer("cook", "kitchen", "orders"));
        ProducerPlan shop =
                new ProducerPlan(
                        "shop",
                        "orders",
                        -1,
                        "all",
                        true,
                        List.of(),
                        List.of(),
                        LAB_RECORD_BYTES,
                        isHurried ? ProducerPlan.RECORDS_PER_SECOND_MAX : rate,
                        isHurried
                                ? Map.of("linger.ms", "50", "batch.size", LARGE_BATCH_BYTES)
                                : Map.of());
        open.session().run().workload().startProducer(shop);
        follow((long) seconds * rate);
        seek();
    }

    private void follow(long records) throws InterruptedException {
        System.out.println("seconds   records    events  " + Footprint.HEADING);
        long began = System.nanoTime();
        for (int line = 1; line <= LINES; line++) {
            while (appended() < records * line / LINES) {
                Thread.sleep(100);
            }
            System.out.printf(
                    Locale.ROOT,
                    "%7.0f %9d %9d  %s%n",
                    (System.nanoTime() - began) / 1e9,
                    appended(),
                    recording().size(),
                    Footprint.line());
        }
    }

    private void seek() {
        open.session().cluster().clock().pause();
        Recording run = recording();
        long began = System.nanoTime();
        new RecordedRun(run).at((run.firstMs() + run.lastMs()) / 2);
        System.out.printf(
                Locale.ROOT,
                "going to the middle: %.0f ms; the recording is full: %s%n",
                (System.nanoTime() - began) / 1e6,
                run.isFull());
    }

    /// A broker is fenced until it has started, which does not count.
    private void printFenced() {
        Set<List<Integer>> started = new HashSet<>();
        Set<Integer> fenced = new TreeSet<>();
        Recording run = recording();
        run.events(
                0,
                run.size(),
                event -> {
                    if (event instanceof Event.BrokerFencingChanged change) {
                        List<Integer> seenBy = List.of(change.node(), change.broker());
                        if (!change.fenced()) {
                            started.add(seenBy);
                        } else if (started.contains(seenBy)) {
                            fenced.add(change.broker());
                        }
                    }
                });
        System.out.println("fenced brokers: " + fenced.size());
    }

    private ToolProcess perfTest(long records, int bytes, int rate) {
        String line =
                "producer-perf-test --topic orders --num-records %s --record-size %s --throughput %s"
                        .formatted(records, bytes, rate);
        if (isHurried) {
            line += " --command-property linger.ms=50 batch.size=" + LARGE_BATCH_BYTES;
        }
        return ToolProcess.start(
                ToolCommand.parse(line).at(open.session().cluster().bootstrap()), true);
    }

    private static void awaitResult(ToolProcess tool) {
        tool.ended().join();
        System.out.println(tool.output().take().lines().getLast());
    }

    private long appended() {
        return open.shown().counters().recordsAppended();
    }

    private Recording recording() {
        return Fx.on(() -> open.window().travel().recording());
    }
}
