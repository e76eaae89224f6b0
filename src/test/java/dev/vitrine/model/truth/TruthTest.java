package dev.vitrine.model.truth;

import static dev.vitrine.model.truth.Judge.CLAIMS;
import static dev.vitrine.model.truth.Judge.FALSE_LOOKS;
import static dev.vitrine.model.truth.Judge.LOOK_MS;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.projection.finding.Advice;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.truth.Judge.Expectation;
import dev.vitrine.model.truth.Judge.Expected;
import dev.vitrine.model.truth.SeenRun.Moment;
import dev.vitrine.ui.offer.Remedy;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// A student does random things in free play, and a witness checks what the window says.
/// `-Dseeds=100..299` chooses the seeds. These runs are live; [StoredTruthTest] judges stored ones.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class TruthTest {
    private static final int ACTIONS = 14;
    private static final int MENU_ACTIONS = 8;
    private static final int ACTIONS_PER_BUTTON = 4;

    /// After so many looks, the button has removed the cause.
    private static final int BUTTON_LOOKS_MAX = 20;

    /// After this time without faults and clients, no problem is left.
    private static final long QUIET_MS_MAX = 90_000;

    /// Audits for lost records take real time, however fast the cluster's time runs.
    private static final Duration REAL_WAIT_MAX = Duration.ofSeconds(60);

    private static final Set<String> MET = new TreeSet<>();

    private final FreePlay play = new FreePlay();
    private final Judge judge = new Judge(play.seen);
    private final List<Set<Statement>> said = new ArrayList<>();
    private final Set<List<Arrow>> phases = new LinkedHashSet<>();
    private Screen.Picture picture = Screen.Picture.GRID;

    @AfterEach
    void end() {
        play.close();
        MET.addAll(judge.kindsMet);
    }

    static LongStream seeds() {
        String[] range = System.getProperty("seeds", "1..12").split("\\.\\.");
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

        student.setUp().forEach(line -> play.act(line).join());
        assertThat(play.log).noneMatch(line -> line.startsWith("refused"));
        Moment now = watch(2_000);
        for (int i = 0; i < ACTIONS; i++) {
            picture = student.picture();
            now = answered(student.next(now.truth()), student.pauseMs());
            now = i % ACTIONS_PER_BUTTON == ACTIONS_PER_BUTTON - 1 ? pressButton(now) : now;
        }
        for (int i = 0; i < MENU_ACTIONS; i++) {
            student.useMenu(play.offers(now.shown()));
            now = answered(student.next(now.truth()), student.pauseMs());
        }
        heal(pressButton(pressButton(now)));
        report("seed-" + seed);
    }

    /// A line of a script is an action, `> THING OFFER`, a time such as `9 s`, `button TEXT`, `?
    /// FORM` or `! FORM`. The sentence below the stage must take the form after `?`, and any
    /// statement the one after `!`. `= ADVICE` waits for a finding with that advice, and `follow`
    /// presses its button. `mark` notes how many records it has harmed, and `helped` waits until
    /// the finding has gone or, after `mark`, checks that it has harmed no more.
    @ParameterizedTest
    @MethodSource("dev.vitrine.model.truth.Situations#chosen")
    void knownSituationsAreExplained(String name, String script) throws IOException {
        Finding advised = null;
        long harmed = -1;
        for (String line : script.lines().toList()) {
            if (line.startsWith("= ")) {
                advised = awaitAdvice(Advice.valueOf(line.substring(2)));
            } else if (line.equals("follow")) {
                follow(advised);
            } else if (line.equals("mark")) {
                harmed = harmed(advised);
            } else if (line.equals("helped") && harmed >= 0) {
                assertThat(harmed(advised)).as("%s", play.log).isPositive().isEqualTo(harmed);
            } else if (line.equals("helped")) {
                awaitEnd(advised);
            } else if (line.startsWith("? ") || line.startsWith("! ")) {
                await(
                        new Expectation(
                                line.startsWith("?") ? Expected.SENTENCE : Expected.STATEMENT,
                                line.substring(2)));
            } else if (line.startsWith("button ")) {
                Moment now = watch(0);
                assertThat(button(now).map(each -> each.offer().text()))
                        .contains(line.substring("button ".length()));
                pressButton(now);
            } else if (line.matches("\\d+ s")) {
                watch(1_000 * Long.parseLong(line.replace(" s", "")));
            } else {
                CompletableFuture<Boolean> effect =
                        line.startsWith("> ")
                                ? play.choose(line.substring(2), watch(0).shown())
                                : play.act(line);
                do {
                    watch(0);
                } while (!effect.isDone());
                assertThat(effect).as("%s", play.log).isCompletedWithValue(true);
            }
        }
        await(new Expectation(Expected.ALL_LOSSES, ""));
        watch(FALSE_LOOKS * LOOK_MS);
        report(name);
    }

    private List<Finding> findings(Snapshot now) {
        Findings all = Findings.of(now);
        return Stream.concat(
                        all.all().stream(),
                        now.nodes().stream()
                                .flatMap(each -> all.about(new Subject.OfNode(each.id())).stream()))
                .toList();
    }

    private List<Finding> awaitFindings(String what, Predicate<List<Finding>> areSo) {
        long endNanos = System.nanoTime() + REAL_WAIT_MAX.toNanos();
        long endMs = play.nowMs() + QUIET_MS_MAX;
        List<Finding> found;
        do {
            found = findings(watch(0).shown());
        } while (!areSo.test(found) && (play.nowMs() < endMs || System.nanoTime() - endNanos < 0));
        assertThat(areSo.test(found))
                .as(
                        "%s, but: %s%n%s",
                        what, found.stream().map(FindingLines::of).toList(), play.log)
                .isTrue();
        return found;
    }

    private Finding awaitAdvice(Advice advice) {
        Predicate<Finding> gives = each -> each.hints().advice().contains(advice);
        return awaitFindings("the advice " + advice, all -> all.stream().anyMatch(gives)).stream()
                .filter(gives)
                .findFirst()
                .orElseThrow();
    }

    private void follow(Finding advised) {
        Snapshot now = watch(0).shown();
        CompletableFuture<Boolean> effect =
                play.press(
                        Remedy.of(Headline.of(advised), Findings.of(now), play.offers(now))
                                .orElseThrow()
                                .offer());
        do {
            watch(0);
        } while (!effect.isDone());
    }

    /// The finding must stay away, and not only pause while a client restarts.
    private void awaitEnd(Finding advised) {
        int[] looks = {0};
        awaitFindings(
                "the end of " + advised.evidence(),
                all -> {
                    looks[0] =
                            all.stream()
                                            .anyMatch(each ->
                                                    each.kind() == advised.kind()
                                                            && each.about().equals(advised.about()))
                                    ? 0
                                    : looks[0] + 1;
                    return looks[0] > BUTTON_LOOKS_MAX;
                });
    }

    private long harmed(Finding advised) {
        Snapshot now = watch(0).shown();
        return switch (advised.kind()) {
            case RECORDS_LOST -> watch(0).truth().sent.everMissing(_ -> true);
            case STORED_TWICE -> now.diagnostics().totals().of(RecordTotals.Kind.STORED_AGAIN);
            case READ_ABORTED -> now.diagnostics().totals().of(RecordTotals.Kind.READ_ABORTED);
            default -> throw new IllegalArgumentException("no count for " + advised.kind());
        };
    }

    @Test
    void aStoredFailureRepeatsWordForWord(@TempDir Path folder) throws IOException {
        new RandomStudent(1).setUp().forEach(line -> play.act(line).join());
        watch(5_000);
        answered("kill 2", 5_000);
        judge.expect(new Expectation(Expected.SENTENCE, "All is well"));
        StoredRun stored = new StoredRun(folder, "failure");
        stored.write(play.all, judge);
        List<Set<Statement>> saidAgain = new ArrayList<>();
        assertThat(stored.judge((statements, _) -> saidAgain.add(statements)))
                .isNotEmpty()
                .isEqualTo(judge.objections());
        assertThat(saidAgain).isEqualTo(said);
    }

    /// Runs an action, and checks that the sentence turns to it or to what follows from it.
    private Moment answered(String line, long pauseMs) {
        long fromMs = play.nowMs();
        CompletableFuture<Boolean> effect = play.act(line);
        int looks = 0;
        Moment now;
        do {
            now = watch(0);
            if (!RandomStudent.isOutside(line) && effect.getNow(false) && ++looks == FALSE_LOOKS) {
                judge.expect(new Expectation(Expected.ANSWER, Long.toString(fromMs)));
            }
        } while (play.nowMs() < fromMs + pauseMs);
        return now;
    }

    private Optional<Remedy> button(Moment now) {
        Findings findings = Findings.of(now.shown());
        return Headline.of(now.shown(), new NewsFeed().of(now.shown()), findings)
                .flatMap(said -> Remedy.of(said, findings, play.offers(now.shown())));
    }

    /// Presses the button beside a trouble, and checks that the cause goes which the sentence
    /// names.
    private Moment pressButton(Moment before) {
        Remedy button = button(before).orElse(null);
        Trouble trouble =
                Findings.of(before.shown()).all().stream()
                        .filter(Finding::isStanding)
                        .findFirst()
                        .map(Finding::trouble)
                        .orElse(null);
        if (button == null || trouble == null) {
            return before;
        }
        Expectation gone = new Expectation(Expected.CAUSE_GONE, trouble.cause().text().toString());
        CompletableFuture<Boolean> effect = play.press(button.offer());
        Moment now;
        int looks = 0;
        do {
            now = watch(0);
        } while (!judge.holds(gone) && ++looks < BUTTON_LOOKS_MAX);
        // An earlier action that waits for a broker holds up those on clients.
        if (effect.isDone()) {
            judge.expect(gone);
        }
        return now;
    }

    private void await(Expectation expected) {
        long endNanos = System.nanoTime() + REAL_WAIT_MAX.toNanos();
        long endMs = play.nowMs() + QUIET_MS_MAX;
        do {
            watch(0);
        } while (!judge.holds(expected)
                && (play.nowMs() < endMs || System.nanoTime() - endNanos < 0));
        judge.expect(expected);
    }

    /// Stores a run that has failed, and with `-Dkeep` any run.
    private void report(String name) throws IOException {
        if (System.getProperty("keep") != null) {
            new StoredRun(StoredRun.KEPT, name).write(play.all, judge);
        }
        if (!judge.objections().isEmpty()) {
            StoredRun stored = new StoredRun(StoredRun.FAILED, name);
            stored.write(play.all, judge);
            throw new AssertionError(
                    "%s%n%s%n%s"
                            .formatted(
                                    stored,
                                    String.join("\n", judge.objections()),
                                    String.join("\n", play.log)));
        }
        assertThat(phases.stream().flatMap(each -> play.wire.objections(each, play.all).stream()))
                .as("%s", play.log)
                .isEmpty();
    }

    private Moment watch(long ms) {
        Moment now;
        long endMs = play.nowMs() + ms;
        do {
            now = play.after(LOOK_MS);
            said.add(judge.look(now, picture));
            now.shown()
                    .diagnostics()
                    .episodes()
                    .forEach(
                            episode -> episode.phases().forEach(each -> phases.add(each.arrows())));
        } while (play.nowMs() < endMs);
        return now;
    }

    /// Ends all faults and clients, and waits until no problem is left.
    private void heal(Moment last) {
        Moment now = last;
        long endMs = play.nowMs() + QUIET_MS_MAX;
        Expectation quiet = new Expectation(Expected.QUIET, "");
        do {
            List<String> repairs = RandomStudent.repairs(now.truth());
            repairs.forEach(play::repair);
            if (repairs.isEmpty()) {
                now.truth()
                        .running()
                        .forEach(each -> play.act("{'stopClient':'%s'}".formatted(each)));
            }
            now = watch(3_000);
        } while (!judge.holds(quiet) && play.nowMs() < endMs);
        judge.expect(quiet);
    }

    /// Flink reads like this. The student's consumers cannot: with a group, they subscribe.
    @Test
    void aProgramThatAssignsAndCommitsCountsAsAReader() {
        try (var program =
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

            Screen screen = new Screen(play.seen);
            Moment now = play.after(LOOK_MS);
            for (Screen.Picture each : Screen.Picture.values()) {
                screen.choose(each);
                assertThat(screen.read(now.shown()))
                        .map(Statement::text)
                        .contains("Fetched: 2", "State: only commits")
                        .noneMatch(text ->
                                text.matches(".*(nobody|is not a member|consumer protocol).*"));
            }
        }
    }
}
