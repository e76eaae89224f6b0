package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vitrine.Sweep;
import dev.vitrine.classroom.exercise.ExamplePrograms;
import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.run.player.SnapshotFeed;

import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Real programs make the usual mistakes, all on one cluster. Each gets its finding, and its
/// corrected twin gets neither that, nor any problem or advice. [FindingPairsTest] demands a pair
/// for each finding about an outside client. `-Dprograms=REGEX` chooses some pairs.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class MistakesTest {
    private static final long PATIENCE_MS = 1_000 * Long.getLong("patience", 240);
    private static final long LOOK_MS = 200;

    /// The program, its finding, and words that its line must have.
    private static final String PYTHON =
            """
            latest   OF_ACCOUNT           passed over 10 records.*auto.offset.reset
            regroup  OF_ACCOUNT           another group before, regroup-wrong.*offset 3 .*7 offsets lie
            rerun    OF_ACCOUNT           had committed everything.*group.id
            crowd    NO_PARTITION         2 members for 1 partition
            typo     SIMILAR_TOPIC        typo-wrongs,.*typo-wrong has records
            absent   MISSING_TOPIC        absent-wrong, which does not exist
            vanish   MEMBER_VANISHED      ends in [1-4][0-9] s.*session.timeout.ms.*close
            nocommit OF_ACCOUNT           has no commit for.*enable.auto.commit
            minusone OF_ACCOUNT           up to offset 4, and the commit stands at offset 4
            beyond   COMMIT_BEYOND_END    offset 50.*ends at 10
            assign   OF_ACCOUNT           have both fetched.*assign.*subscribe
            slow     LAG_GROWS            logs grew by [0-9]+, and its commits by [0-9]+
            paused   LAG_GROWS            because paused-wrong-cook has not fetched.*resume
            hot      HOT_PARTITION        60 of the 60.*the key “key0”
            noflush  OF_ACCOUNT           left without sending.*flush
            hashes   KEY_SPLIT            “k.”.*murmur2_random
            compact  OPEN_SEGMENT         segment.ms
            minimum  SETTING_LIMITED      min.insync.replicas=2, but only 1 replica
            """;

    private static final String JAVA =
            """
            open     HELD_BACK            offset 0.*of open-wrong is.*transaction.timeout.ms
            marker   LAG_OF_MARKERS       lag of 1
            fenced   FENCED               transactional.id
            nopoll   NO_PROGRESS          has not fetched.*poll
            poison   NO_PROGRESS          up to offset 9, .* at offset 5
            seek     OF_ACCOUNT           began at the end
            huge     OF_ACCOUNT           left without sending
            chosen   HOT_PARTITION        60 of the 60 offsets of its topic. \\[key
            partial  OF_ACCOUNT           no commit for .*-1, .*-2
            loop     NO_PROGRESS          offset 5 .* again [0-9]+ times in a row
            rare     OF_ACCOUNT           has no commit for
            rejoin   REJOINS              max.poll.interval.ms
            circle   REBALANCE_LOOP       max.poll.interval.ms
            late     GROUP_WAITS          late-wrong-cook holds up a rebalance
            topics   UNREAD_SUBSCRIPTION  subscribed to different topics
            range    OF_ACCOUNT           offset 2.*was deleted.*jumped to 6.*auto.offset.reset
            deleted  DELETED_UNREAD       deleted 4 records
            reset    SKIPPED              skipped 10 records
            grow     KEY_MOVED            “key.”.*from 1 to 3 partitions
            stale    NEW_PARTITIONS_EMPTY metadata.max.age.ms
            keyless  REFUSED              INVALID_RECORD
            large    TOO_LARGE            max.message.bytes=20000
            rights   DENIED               the right Write
            quota    THROTTLED            quota of 2000 bytes a second.*producer_byte_rate = 2000
            """;

    /// The kinds of findings that have a pair of programs.
    static Stream<Finding.Kind> kinds() {
        return Stream.of(PYTHON, JAVA)
                .flatMap(table -> mistakes(table).stream())
                .map(Mistake::kind)
                .distinct();
    }

    private static List<Mistake> mistakes(String table) {
        return table.lines()
                .map(line -> line.split(" +", 3))
                .map(row ->
                        new Mistake(row[0], Finding.Kind.valueOf(row[1]), Pattern.compile(row[2])))
                .toList();
    }

    private record Mistake(String program, Finding.Kind kind, Pattern words) {
        /// The lines of an account share their kinds, so their words tell them apart.
        boolean isLike(Finding found) {
            return found.kind() == kind
                    && (found.hints().lesson().isEmpty()
                            || words.matcher(FindingLines.of(found)).find());
        }
    }

    private interface Program {
        /// Completes `done` after its work, and returns after [MistakesTest#end].
        void run(
                String address,
                Admin admin,
                String program,
                String variant,
                CompletableFuture<?> done)
                throws Exception;
    }

    private final CountDownLatch end = new CountDownLatch(1);
    private final Set<Finding> seen = new LinkedHashSet<>();

    @Test
    void inPython() throws Exception {
        Optional<String> python = ExamplePrograms.findPython();
        assumeTrue(python.isPresent(), "no Python has confluent-kafka and kafka-python");
        check(
                PYTHON,
                (address, _, program, variant, done) -> {
                    Process process =
                            new ProcessBuilder(
                                            python.get(),
                                            "src/test/programs/mistakes/mistakes.py",
                                            address,
                                            program,
                                            variant)
                                    .redirectErrorStream(true)
                                    .start();
                    try {
                        List<String> output = new ArrayList<>();
                        if (process.inputReader()
                                .lines()
                                .peek(output::add)
                                .noneMatch("DONE"::equals)) {
                            throw new IllegalStateException(String.join("\n", output));
                        }
                        done.complete(null);
                        end.await();
                    } finally {
                        process.destroyForcibly();
                    }
                });
    }

    @Test
    void inJava() throws Exception {
        check(
                JAVA,
                (address, admin, program, variant, done) -> {
                    try (JavaMistakes running =
                            new JavaMistakes(
                                    address,
                                    admin,
                                    program + "-" + variant,
                                    variant.equals("wrong"))) {
                        running.run(program);
                        done.complete(null);
                        while (!end.await(LOOK_MS, TimeUnit.MILLISECONDS)) {
                            running.goOn();
                        }
                    }
                });
    }

    private void check(String table, Program program) throws Exception {
        List<Mistake> all =
                mistakes(table).stream()
                        .filter(each -> each.program.matches(System.getProperty("programs", ".*")))
                        .toList();
        EventHub hub = new EventHub();
        ClusterConfig config =
                ClusterConfig.ofBrokers(1)
                        .withSettings(
                                Map.of(
                                        "authorizer.class.name",
                                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                                        "allow.everyone.if.no.acl.found",
                                        "true"));
        try (SnapshotFeed feed = new SnapshotFeed(hub);
                Cluster cluster = Cluster.start(config, hub);
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
                ExecutorService threads = Executors.newCachedThreadPool()) {
            cluster.awaitReady(Duration.ofMillis(PATIENCE_MS));
            List<CompletableFuture<?>> work = new ArrayList<>();
            for (Mistake each : all) {
                for (String variant : List.of("wrong", "right")) {
                    CompletableFuture<?> done = new CompletableFuture<>();
                    work.add(done);
                    threads.execute(() -> {
                        try {
                            program.run(cluster.bootstrap(), admin, each.program, variant, done);
                        } catch (Exception e) {
                            done.completeExceptionally(e);
                        }
                    });
                }
            }
            try {
                long endMs = cluster.clock().nowMs() + PATIENCE_MS;
                while (cluster.clock().nowMs() < endMs
                        && !(work.stream().allMatch(Future::isDone)
                                && all.stream().allMatch(this::isFound))) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
                    Findings found = Findings.of(feed.now());
                    seen.addAll(found.all());
                    // An open segment is said only on request.
                    Stream.of("compact-wrong", "compact-right")
                            .forEach(topic -> seen.addAll(found.about(new Subject.OfTopic(topic))));
                }
                work.forEach(each -> each.getNow(null));
            } finally {
                end.countDown();
            }
        }
        assertThat(
                        all.stream()
                                .filter(each -> !isFound(each))
                                .map(each ->
                                        each
                                                + ": "
                                                + of(each.program + "-wrong")
                                                        .map(FindingLines::of)
                                                        .distinct()
                                                        .toList()))
                .as("mistakes without their finding")
                .isEmpty();
        assertThat(
                        all.stream()
                                .flatMap(each ->
                                        of(each.program + "-right")
                                                .filter(found ->
                                                        found.isProblem()
                                                                || !found.hints().advice().isEmpty()
                                                                || each.isLike(found)))
                                .map(FindingLines::of))
                .as("warnings for corrected programs")
                .isEmpty();
    }

    private Stream<Finding> of(String name) {
        return seen.stream().filter(each -> each.evidence().toString().contains(name));
    }

    private boolean isFound(Mistake mistake) {
        String name = mistake.program + "-wrong";
        return Stream.concat(
                        of(name).filter(each -> each.kind() == mistake.kind).map(FindingLines::of),
                        harms(mistake.kind).filter(each -> each.contains(name)))
                .anyMatch(mistake.words.asPredicate());
    }

    /// Harms with one cause share a finding, whose first sentence names only one of the programs.
    private Stream<String> harms(Finding.Kind kind) {
        return seen.stream()
                .filter(each -> each.kind() == kind)
                .flatMap(each -> Stream.ofNullable(each.trouble()))
                .flatMap(Trouble::all)
                .filter(each -> each.kind() == kind)
                .map(each -> each.harm().toString());
    }
}
