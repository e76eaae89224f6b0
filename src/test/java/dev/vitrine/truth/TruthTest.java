package dev.vitrine.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.finding.Finding;
import dev.vitrine.projection.finding.Findings;
import dev.vitrine.projection.news.News;
import dev.vitrine.projection.news.NewsFeed;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.recording.RecordingFile;
import dev.vitrine.truth.FreePlay.Moment;
import dev.vitrine.workload.ConsumerPlan;
import dev.vitrine.workload.ledger.Ledger;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// A student does random things in free play, and a witness checks what the window says.
/// `-Dseeds=100..299` chooses the seeds.
final class TruthTest {
    private static final int ACTIONS = 14;
    private static final int MENU_ACTIONS = 8;
    private static final long LOOK_MS = 470;

    /// A statement may be false for fewer looks in a row: the witness, the clients and the events
    /// are read at slightly different moments.
    private static final int FALSE_LOOKS = 4;

    /// How long a consumer may get nothing, although records wait, before a finding must say why.
    private static final int STUCK_LOOKS = 30;

    /// After this time without faults and clients, no problem is left.
    private static final long QUIET_MS_MAX = 90_000;

    /// Audits for lost records take real time, however fast the cluster's time runs.
    private static final Duration REAL_WAIT_MAX = Duration.ofSeconds(60);

    private static final Claims CLAIMS = new Claims();
    private static final Set<String> MET = new TreeSet<>();

    private final Screen screen = new Screen();
    private final Map<String, Integer> falseLooks = new HashMap<>();
    private final Map<String, Integer> stuckLooks = new HashMap<>();
    private final Map<String, String> objections = new LinkedHashMap<>();
    private Set<Statement> said = Set.of();

    static LongStream seeds() {
        String[] range =
                System.getProperty("seeds", Sweep.isWhole() ? "1..12" : "1..2").split("\\.\\.");
        return LongStream.rangeClosed(
                Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]));
    }

    @AfterAll
    static void reportKinds() throws IOException {
        Files.write(
                Path.of("target", "truth-kinds.txt"),
                CLAIMS.kinds().stream()
                        .map(each -> (MET.contains(each) ? "met: " : "not met: ") + each)
                        .sorted()
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachStatementIsTrue(long seed) throws IOException {
        RandomStudent student = new RandomStudent(seed);

        try (FreePlay play = new FreePlay()) {
            screen.attach(play.records(), play.received());
            student.setUp().forEach(line -> play.act(line).join());
            assertThat(play.log).noneMatch(line -> line.startsWith("refused"));
            Moment now = watch(play, 2_000);
            for (int i = 0; i < ACTIONS; i++) {
                screen.choose(student.picture());
                now = answered(play, student.next(now.truth()), student.pauseMs());
            }
            for (int i = 0; i < MENU_ACTIONS; i++) {
                student.useMenu(play.offers(now.shown()));
                now = answered(play, student.next(now.truth()), student.pauseMs());
            }
            checkNews(healed(play, now));
            report(play, "seed-" + seed);
        }
    }

    /// A line of a script is an action, `? FORM` or `! FORM`. The sentence below the stage must
    /// take the form after `?`, and any statement the one after `!`.
    @ParameterizedTest
    @MethodSource("dev.vitrine.truth.Situations#chosen")
    @Tag("slow")
    void knownSituationsAreExplained(String name, String script) throws IOException {
        try (FreePlay play = new FreePlay()) {
            screen.attach(play.records(), play.received());
            for (String line : script.lines().toList()) {
                if (line.startsWith("? ")) {
                    await(play, line, () -> screen.sentence().matches(line.substring(2)));
                } else if (line.startsWith("! ")) {
                    await(
                            play,
                            line,
                            () ->
                                    said.stream()
                                            .anyMatch(each ->
                                                    each.text().matches(line.substring(2))));
                } else {
                    CompletableFuture<Boolean> effect = play.act(line);
                    do {
                        watch(play, 0);
                    } while (!effect.isDone());
                    assertThat(effect).as("%s", play.log).isCompletedWithValue(true);
                }
            }
            watch(play, FALSE_LOOKS * LOOK_MS);
            report(play, name);
        }
    }

    /// Runs an action, and checks that the sentence turns to it or to what follows from it.
    private Moment answered(FreePlay play, String line, long pauseMs) {
        long fromMs = play.nowMs();
        CompletableFuture<Boolean> effect = play.act(line);
        boolean isAnswered = RandomStudent.isOutside(line);
        int looks = 0;
        Moment now;
        do {
            now = watch(play, 0);
            isAnswered |= screen.sentenceMs() >= fromMs;
            if (!isAnswered && effect.getNow(false) && ++looks == FALSE_LOOKS) {
                object(line, "no answer to " + line + "; but: " + screen.sentence(), now.truth());
            }
        } while (play.nowMs() < fromMs + pauseMs);
        return now;
    }

    private void await(FreePlay play, String form, BooleanSupplier isSaid) {
        Moment now;
        long endNanos = System.nanoTime() + REAL_WAIT_MAX.toNanos();
        long endMs = play.nowMs() + QUIET_MS_MAX;
        do {
            now = watch(play, 0);
            if (isSaid.getAsBoolean()) {
                return;
            }
        } while (play.nowMs() < endMs || System.nanoTime() - endNanos < 0);
        object(form, "never said: " + form + "; but: " + screen.sentence(), now.truth());
    }

    private void report(FreePlay play, String name) throws IOException {
        if (!objections.isEmpty()) {
            Path file = Path.of("target", "failures", name + RecordingFile.SUFFIX);
            play.save(file);
            throw new AssertionError(
                    "%s%n%s%n%s"
                            .formatted(
                                    file,
                                    String.join("\n", objections.values()),
                                    String.join("\n", play.log)));
        }
    }

    private Moment watch(FreePlay play, long ms) {
        Moment now;
        long endMs = play.nowMs() + ms;
        do {
            now = play.after(LOOK_MS);
            checkSound(now);
            checkComplete(now);
        } while (play.nowMs() < endMs);
        return now;
    }

    private void object(String key, String what, Witness truth) {
        objections.computeIfAbsent(
                key,
                _ ->
                        "WRONG %s, at %s. The truth:%n  %s"
                                .formatted(what, truth.nowMs % 1_000_000, truth));
    }

    private void checkSound(Moment now) {
        Set<String> wrong = new HashSet<>();
        said = screen.read(now.shown());
        for (Statement each : said) {
            MET.add(Claims.kindOf(each));
            CLAIMS.objection(each, now.truth())
                    .ifPresent(why -> {
                        if (wrong.add(each.key())
                                && falseLooks.merge(each.key(), 1, Integer::sum) == FALSE_LOOKS) {
                            object(
                                    each.key(),
                                    "%s: %s \"%s\" %s"
                                            .formatted(why, each.kind(), each.text(), each.about()),
                                    now.truth());
                        }
                    });
        }
        falseLooks.keySet().retainAll(wrong);
    }

    /// A consumer in a group has work while its commit in one of its partitions is far behind. A
    /// producer has work while a record has no answer.
    private void checkComplete(Moment now) {
        Witness truth = now.truth();
        Findings findings = Findings.of(now.shown());
        Set<String> stuck = new HashSet<>();
        truth.history.believed.forEach((client, own) -> {
            ConsumerPlan plan = truth.of(client).consumerPlan(client);
            if (plan != null
                    && !plan.group().isEmpty()
                    && !plan.isShared()
                    && own.stream()
                            .anyMatch(id ->
                                    truth.committed(plan.group(), id) >= 0
                                            && !truth.log(
                                                    id,
                                                    log ->
                                                            log.highWatermark()
                                                                    < truth.committed(
                                                                                    plan.group(),
                                                                                    id)
                                                                            + 5))
                    && findings.about(new Subject.OfGroup(plan.group())).stream()
                            .allMatch(each -> each.kind() == Finding.Kind.STATE)
                    && findings.all().stream().noneMatch(Finding::isProblem)) {
                String key = client + truth.consumed(client);
                stuck.add(key);
                if (stuckLooks.merge(key, 1, Integer::sum) == STUCK_LOOKS) {
                    object(key, "nothing says why " + client + " gets nothing", truth);
                }
            }
        });
        for (String client : truth.running()) {
            Ledger.Produced totals = truth.produced(client);
            if (totals.pending() > 0
                    && findings.all().stream().noneMatch(Finding::isProblem)
                    && findings.about(new Subject.OfClient(client)).stream()
                            .allMatch(each -> each.kind() == Finding.Kind.STATE)) {
                String key = client + " " + (totals.sent() - totals.pending());
                stuck.add(key);
                if (stuckLooks.merge(key, 1, Integer::sum) == STUCK_LOOKS) {
                    object(key, "nothing says why the records of " + client + " wait", truth);
                }
            }
        }
        stuckLooks.keySet().retainAll(stuck);
    }

    /// Ends all faults and clients, and waits until no problem is left.
    private Moment healed(FreePlay play, Moment last) {
        Moment now = last;
        long endMs = play.nowMs() + QUIET_MS_MAX;
        List<Finding> problems;
        do {
            List<String> repairs = RandomStudent.repairs(now.truth());
            repairs.forEach(play::repair);
            if (repairs.isEmpty()) {
                now.truth()
                        .running()
                        .forEach(each -> play.act("{'stopClient':'%s'}".formatted(each)));
            }
            now = watch(play, 3_000);
            Witness truth = now.truth();
            problems =
                    Findings.of(now.shown()).all().stream()
                            .filter(each -> each.isProblem() && !outlastsRepairs(each, truth))
                            .toList();
        } while (!problems.isEmpty() && play.nowMs() < endMs);
        for (Finding each : problems) {
            object("quiet", "a problem stays: " + each.evidence(), now.truth());
        }
        return now;
    }

    /// Only a reset mends a commit beyond the end. No follower can copy a leader's corrupt batch.
    private static boolean outlastsRepairs(Finding problem, Witness truth) {
        return problem.kind() == Finding.Kind.COMMIT_BEYOND_END
                || (problem.kind() == Finding.Kind.TOO_FEW_IN_SYNC
                        && truth.history.has(
                                "did corrupt " + truth.partition("orders-0").leader() + " .*"));
    }

    private void checkNews(Moment now) {
        List<News> all = new NewsFeed().of(now.shown());
        for (RawHistory.Fact change : now.truth().history.leaderChanges) {
            if (change.atMs() > now.shown().diagnostics().changes().getFirst().atMs()
                    && change.atMs() < now.shown().atMs() - LOOK_MS
                    && all.stream()
                            .filter(each -> each.kind().isOfLeader())
                            .flatMap(each -> each.changes().stream())
                            .noneMatch(each ->
                                    Math.abs(each.atMs() - change.atMs()) < LOOK_MS
                                            && each.text().contains(change.what()))) {
                object("news", "no sentence on the new leader: " + change, now.truth());
            }
        }
    }

    /// Flink reads like this. The student's consumers cannot: with a group, they subscribe.
    @Test
    void aProgramThatAssignsAndCommitsCountsAsAReader() {
        try (FreePlay play = new FreePlay();
                var program =
                        new KafkaConsumer<>(
                                Map.of(
                                        "bootstrap.servers",
                                        play.bootstrap(),
                                        "group.id",
                                        "counters",
                                        "client.id",
                                        "my-counter",
                                        "auto.offset.reset",
                                        "earliest"),
                                new StringDeserializer(),
                                new StringDeserializer())) {
            play.act("{'createTopic':{'name':'orders','partitions':2}}").join();
            play.act("{'sendRecord':{'topic':'orders','partition':0,'value':'tea'}}").join();
            play.act("{'sendRecord':{'topic':'orders','partition':1,'value':'rice'}}").join();
            assertThat(play.log).noneMatch(line -> line.startsWith("refused"));
            program.assign(
                    List.of(new TopicPartition("orders", 0), new TopicPartition("orders", 1)));
            int read = 0;
            while (read < 2) {
                read += program.poll(Duration.ofMillis(LOOK_MS)).count();
            }
            program.commitSync();

            screen.attach(play.records(), play.received());
            Moment now = play.after(LOOK_MS);
            for (Screen.Picture picture : Screen.Picture.values()) {
                screen.choose(picture);
                assertThat(screen.read(now.shown()))
                        .map(Statement::text)
                        .contains("Fetched: 2", "State: only commits")
                        .noneMatch(text ->
                                text.matches(".*(nobody|is not a member|consumer protocol).*"));
            }
        }
    }

    @Test
    void eachKindHasItsCheckOrAReason() {
        assertThat(Stream.concat(CLAIMS.kinds().stream(), CLAIMS.exempt.keySet().stream()))
                .doesNotHaveDuplicates()
                .containsAll(
                        Stream.of(Finding.Kind.values()).map(each -> "finding " + each).toList())
                .containsAll(Stream.of(Sign.values()).map(each -> "sign " + each).toList());
    }

    @Test
    void plantedStatementsAreCaught() {
        try (FreePlay play = new FreePlay()) {
            Stream.of(
                            "{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}",
                            "{'startProducer':{'name':'shop','topic':'orders'}}",
                            "{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen'}}",
                            "{'send':{'producer':'shop','records':6}}")
                    .forEach(line -> play.act(line).join());
            assertThat(play.log).noneMatch(line -> line.startsWith("refused"));
            Witness truth;
            do {
                truth = play.after(LOOK_MS).truth();
            } while (truth.committed("kitchen", "orders-0") < 6);
            List<Subject> about =
                    List.of(
                            new Subject.OfClient("cook"),
                            new Subject.OfGroup("kitchen"),
                            new Subject.OfReplica("orders", 0, 1));
            for (String line :
                    List.of(
                            "finding HELD_BACK|cook waits at offset 6 of orders-0, because the"
                                    + " transaction of shop is still open.",
                            "finding BEGAN_AT_END|cook began at the end, and passed over 6"
                                    + " records.",
                            "finding MEMBER_VANISHED|cook is gone, but the group kitchen still"
                                    + " waits for it.",
                            "finding RECORDS_LOST|shop lost 2 records that a leader had"
                                    + " acknowledged.",
                            "sentence|cook left the group kitchen, so nobody reads its partitions"
                                    + " now.",
                            "sentence|Broker 2 now leads orders-0.",
                            "cause|cook is not a member of group kitchen now",
                            "sign NOBODY_READS|nobody reads",
                            "sign BARRIER|no connection",
                            "sign TOOK_OVER|took over",
                            "sign COMMITTED|committed 5",
                            "inspector OfGroup|Lag: 3; records",
                            "inspector OfPartition|Leader: 1; was 2, epoch 0 → 1",
                            "tooltip CLIENT|not running",
                            "bar|1 of 3 brokers down")) {
                assertThat(
                                CLAIMS.objection(
                                        new Statement(
                                                line.split("\\|")[0], line.split("\\|")[1], about),
                                        truth))
                        .as(line)
                        .contains("false");
            }
            assertThat(
                            CLAIMS.objection(
                                    new Statement("sign COMMITTED", "committed 6", about), truth))
                    .isEmpty();
        }
    }
}
