package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.lesson.file.LessonValidator;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.replay.LessonFromSession;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Free play is saved as a lesson, which must validate and hold. `-Dseeds=1..50` chooses the seeds.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class SavedLessonsTest {
    private static final int ACTIONS = 8;
    private static final int PLAYS = 3;

    /// In free play, a kill can come before a record is copied. The lesson does not repeat that.
    private static final String TRUNCATION = "^Broker 2 had records .*, so it deleted them\\. ";

    static LongStream seeds() {
        String[] range = System.getProperty("seeds", "2..6").split("\\.\\.", -1);
        return LongStream.rangeClosed(
                Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Timeout(600)
    @Tag(Sweep.ONLY_WHOLE)
    void randomActionsHoldEachTime(long seed) throws IOException, InterruptedException {
        RandomStudent student = new RandomStudent(seed);
        LessonFromSession saved;
        try (FreePlay play = new FreePlay()) {
            student.setUp().forEach(line -> play.act(line).join());
            SeenRun.Moment now = play.after(2_000);
            for (int i = 0; i < ACTIONS; i++) {
                if (i % 2 == 1) {
                    student.useMenu(play.offers(now.shown()));
                }
                var _ = play.act(student.next(now.truth()));
                now = play.after(student.pauseMs());
            }
            saved = play.asLesson();
        }
        Lesson lesson = written(saved, "seed-" + seed);
        assertThat(lesson.facts()).isNotEmpty();
        for (int i = 0; i < PLAYS; i++) {
            assertHolds(lesson);
        }
    }

    /// The file stays, with the remarks as comments.
    static Lesson written(LessonFromSession saved, String name) throws IOException {
        Path file =
                Files.createDirectories(Path.of("target", "saved-lessons")).resolve(name + ".json");
        Files.writeString(
                file,
                saved.remarks().stream()
                                .map(each -> "// " + each + "\n")
                                .collect(Collectors.joining())
                        + LessonWriter.write(saved.lesson()));
        assertThat(LessonValidator.read(file).warnings()).isEmpty();
        return LessonReader.read(file);
    }

    /// @return the state at the end
    private static Snapshot assertHolds(Lesson lesson) throws InterruptedException {
        try (Player player =
                Player.open(lesson, lesson.timings(), new EventHub(), config -> config)) {
            player.setHurrying(true);
            List<Snapshot> ends = new ArrayList<>();
            LessonOutcome outcome =
                    player.play(
                            new Audience() {
                                @Override
                                public void onStepDone(String number, Step step, Snapshot end) {
                                    ends.add(end);
                                }
                            });
            assertThat(outcome.broken()).as(lesson.id()).isEmpty();
            assertThat(
                            outcome.wrong().stream()
                                    .map(each ->
                                            each.fact().id()
                                                    + " "
                                                    + each.fact().text()
                                                    + " "
                                                    + each.found()))
                    .as(lesson.id())
                    .isEmpty();
            return ends.getLast();
        }
    }

    private static List<String> placement(Snapshot state) {
        return state.partitionsOfUsers().stream()
                .map(each -> each.id() + " " + each.replicas() + each.leader())
                .toList();
    }

    private static LessonFromSession saved(String script) throws InterruptedException {
        try (FreePlay play = new FreePlay()) {
            for (String line : script.lines().toList()) {
                if (line.endsWith(" s")) {
                    play.after(1_000 * Long.parseLong(line.replace(" s", "")));
                } else {
                    assertThat(play.act(line).join()).as("%s", play.log).isTrue();
                }
            }
            return play.asLesson();
        }
    }

    @Test
    void aStepSaysWhyAStaticMemberCausesNoRebalance() throws IOException, InterruptedException {
        String cook2 =
                "{'startConsumer':{'name':'cook2','topics':['orders'],'group':'kitchen','settings':{'group.instance.id':'pod-2','session.timeout.ms':'45000'}}}";
        Lesson lesson =
                written(
                        saved(
"""
{'createTopic':{'name':'orders','partitions':3}}
{'startProducer':{'name':'shop','topic':'orders','keys':['Ann','Ben','Gil'],'recordsPerSecond':1}}
{'startConsumer':{'name':'cook1','topics':['orders'],'group':'kitchen'}}
3 s
%1$s
6 s
{'crashClient':'cook2'}
6 s
%1$s
6 s
"""
                                        .formatted(cook2)),
                        "static");
        List<Step> last = lesson.allSteps().reversed().subList(0, 2);
        assertThat(last.getLast().explanation())
                .contains("keeps its place, so there is no rebalance");
        assertThat(last.getFirst().explanation()).contains("without a rebalance");
        assertThat(last)
                .allMatch(step ->
                        step.expectations().stream()
                                .anyMatch(each ->
                                        each.text()
                                                .equals("The group kitchen has not rebalanced.")));
        assertHolds(lesson);
    }

    /// The lesson does not repeat the program from outside.
    @Test
    void aLagThatEndsTheOtherWayGetsARemark() throws InterruptedException {
        assertThat(
                        saved(
"""
{'createTopic':{'name':'orders','partitions':1}}
{'startConsumer':{'name':'cook1','topics':['orders'],'group':'kitchen'}}
{'sendRecord':{'topic':'orders','value':'tea'}}
3 s
{'startProducer':{'name':'my-shop','topic':'orders','recordsPerSecond':3}}
{'pauseClient':'cook1'}
8 s
""")
                                .remarks())
                .anyMatch(each ->
                        each.matches(
                                ".* ends with another lag of kitchen: \\d+ for you, and 0 in the"
                                        + " lesson."));
    }

    @Test
    void aConsumerThatJoinsGetsRecordsAndTheSameBrokersLead()
            throws IOException, InterruptedException {
        try (FreePlay play = new FreePlay()) {
            List<String> said = new ArrayList<>();
            Snapshot now = Snapshot.EMPTY;
            for (String line :
                    List.of(
                            "{'createTopic':{'name':'orders','partitions':3}}",
                            "{'startProducer':{'name':'shop','topic':'orders','keys':['Ann','Ben','Gil'],'recordsPerSecond':2}}",
                            "{'startConsumer':{'name':'cook1','topics':['orders'],'group':'kitchen'}}",
                            "{'startConsumer':{'name':'cook2','topics':['orders'],'group':'kitchen'}}",
                            "kill 2",
                            "restart 2")) {
                assertThat(play.act(line).join()).isTrue();
                for (int i = 0; i < 6; i++) {
                    now = play.after(1_000).shown();
                    Headline.of(now, new NewsFeed().of(now), Findings.of(now))
                            .ifPresent(each -> said.add(each.text() + " " + each.more()));
                }
            }
            LessonFromSession saved = play.asLesson();
            Lesson lesson = written(saved, "two-cooks");
            assertThat(saved.remarks()).isEmpty();
            assertThat(lesson.allSteps()).hasSize(4);
            for (Step step : lesson.allSteps().subList(1, 4)) {
                assertThat(step.explanation()).isNotEmpty();
                assertThat(said)
                        .map(each -> each.replaceFirst(TRUNCATION, ""))
                        .anyMatch(each -> each.startsWith(step.explanation()));
            }
            Snapshot end = assertHolds(lesson);
            assertThat(placement(end)).isEqualTo(placement(now));
            assertThat(end.client("cook2").consumed().consumed()).isPositive();
        }
    }

    /// Kafka's admin client picks any of its open connections, by chance.
    @Test
    void noActionWaitsForAPausedBroker() {
        try (FreePlay play = new FreePlay()) {
            for (String line :
                    List.of(
                            "{'createTopic':{'name':'orders','replicas':[[3,1,2]]}}",
                            "{'setOffsets':{'group':'kitchen','topic':'orders','to':'end'}}",
                            "pause 3")) {
                assertThat(play.act(line).join()).as("%s", play.log).isTrue();
            }
            Snapshot now;
            do {
                now = play.after(1_000).shown();
            } while (now.partition("orders", 0).leader() == 3);
            play.after(2_000);

            for (int i = 0; i < 12; i++) {
                String change =
                        "{'configure':{'topic':'orders','setting':'retention.ms','value':'9000%s'}}"
                                .formatted(i);
                assertThat(play.act(change).join()).as("%s", play.log).isTrue();
            }
        }
    }

    @Test
    void whatAProgramChangedIsAnActionOrIsNamed() throws Exception {
        try (FreePlay play = new FreePlay();
                Admin admin = Admin.create(Map.of("bootstrap.servers", play.bootstrap()))) {
            play.act("{'createTopic':{'name':'orders','replicas':[[1,2]]}}").join();
            play.after(1_000);
            TopicPartition first = new TopicPartition("orders", 0);
            admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(4))).all().get();
            admin.alterPartitionReassignments(
                            Map.of(first, Optional.of(new NewPartitionReassignment(List.of(3, 2)))))
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets("kitchen", Map.of(first, new OffsetAndMetadata(0)))
                    .all()
                    .get();
            play.act("{'startProducer':{'name':'my-shop','topic':'orders','recordsPerSecond':2}}")
                    .join();
            Snapshot now;
            do {
                now = play.after(1_000).shown();
            } while (now.partition("orders", 0).leader() != 3
                    || !now.topic("orders").isFedFromOutside());
            LessonFromSession saved = play.asLesson();
            assertThat(saved.remarks())
                    .containsExactly(
                            "The records that the console or a program wrote to orders are left"
                                    + " out.",
                            "The request OffsetCommit of the console or a program is left out.");
            assertThat(placement(assertHolds(written(saved, "console"))))
                    .hasSize(4)
                    .isEqualTo(placement(now));
        }
    }
}
