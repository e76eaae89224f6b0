package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vitrine.Sweep;
import dev.vitrine.classroom.exercise.ExamplePrograms;
import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.model.projection.finding.Advice;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.finding.Findings;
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
/// corrected twin gets neither that nor any problem.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class MistakesTest {
    private static final long PATIENCE_MS = 1_000 * Long.getLong("patience", 240);
    private static final long LOOK_MS = 200;

    /// The program, its finding, and words that its line must have.
    private static final String PYTHON =
            """
            latest   BEGAN_AT_END         passed over 10 records.*auto.offset.reset
            rerun    ALL_COMMITTED        group.id
            crowd    NO_PARTITION         2 members for 1 partition
            half     SHARES_PARTITIONS    1 of 2 partitions.*group.id
            typo     SIMILAR_TOPIC        typo-wrongs,.*typo-wrong has records
            absent   MISSING_TOPIC        absent-wrong, which does not exist
            vanish   MEMBER_VANISHED      ends in [1-4][0-9] s.*session.timeout.ms.*close
            nocommit NEVER_COMMITTED      enable.auto.commit
            minusone COMMITS_ONE_BEHIND   up to offset 4.*[+] 1
            beyond   COMMIT_BEYOND_END    offset 50.*ends at 10
            assign   SAME_PARTITIONS      assign.*subscribe
            alone    CHOSE_PARTITIONS     alone-wrong-ann chose
            slow     LAG_GROWS            logs grew by [0-9]+, and its commits by [0-9]+
            hot      HOT_PARTITION        60 of the 60
            noflush  LEFT_WITHOUT_SENDING flush
            hasty    NEVER_SENT           flush
            hashes   KEY_SPLIT            murmur2_random
            compact  OPEN_SEGMENT         segment.ms
            """;

    private static final String JAVA =
            """
            open     HELD_BACK            offset 0.*of open-wrong is.*transaction.timeout.ms
            marker   LAG_OF_MARKERS       lag of 1
            fenced   FENCED               transactional.id
            nopoll   NOT_FETCHING         poll
            poison   COMMIT_STANDS        up to offset 9, .* at offset 5 .*fail again.*slow
            seek     BEGAN_AT_END         a seek to the end
            huge     LEFT_WITHOUT_SENDING failed inside the client
            chosen   HOT_PARTITION        the program chooses the partition
            last     COMMITS_ONE_BEHIND   has not finished it
            partial  UNCOMMITTED          not committed any offset of .*-1 and .*-2
            loop     FETCH_LOOP           offset 5 .* again and again
            once     NEVER_COMMITTED      in a loop
            rare     NEVER_COMMITTED      off or rare
            rejoin   REJOINS              max.poll.interval.ms
            range    JUMPED               offset 2.*jumped to 6.*retention.ms.*auto.offset.reset
            grow     KEY_MOVED            from 1 to 3 partitions
            stale    NEW_PARTITIONS_EMPTY metadata.max.age.ms
            large    TOO_LARGE            max.message.bytes=20000
            rights   DENIED               the right Write
            quota    THROTTLED            quota of 2000 bytes a second.*producer_byte_rate = 2000
            """;

    /// The advice that a program gets, and that its corrected twin follows.
    static final Map<String, Advice> FOLLOWED =
            Map.of(
                    "typo",
                    Advice.CORRECT_NAME,
                    "hashes",
                    Advice.SAME_PARTITIONER,
                    "partial",
                    Advice.COMMIT_EACH_PARTITION,
                    "once",
                    Advice.POLL_IN_LOOP);

    private record Mistake(String program, Finding.Kind kind, Pattern words) {}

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
                table.lines()
                        .map(line -> line.split(" +", 3))
                        .map(row ->
                                new Mistake(
                                        row[0],
                                        Finding.Kind.valueOf(row[1]),
                                        Pattern.compile(row[2])))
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
                                                                || found.kind() == each.kind))
                                .map(FindingLines::of))
                .as("warnings for corrected programs")
                .isEmpty();
    }

    private Stream<Finding> of(String name) {
        return seen.stream().filter(each -> each.evidence().toString().contains(name));
    }

    private boolean isFound(Mistake mistake) {
        return of(mistake.program + "-wrong")
                .anyMatch(each ->
                        each.kind() == mistake.kind
                                && Stream.ofNullable(FOLLOWED.get(mistake.program))
                                        .allMatch(each.hints().advice()::contains)
                                && mistake.words.matcher(FindingLines.of(each)).find());
    }
}
