package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.SealedRecords;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonCluster;
import dev.vitrine.lesson.TimingPreset;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// The sentence below the stage answers each kind of action, and the witness agrees with it.
@Tag("slow")
final class EveryActionTest {
    /// Each kind of action that changes a cluster or its clients, in an order that works.
    private static final String EVERY_ACTION =
            """
            {'createTopic':{'name':'orders','replicas':[[1,2]]}}
            {'createPartitions':{'topic':'orders','partitions':2}}
            {'startProducer':{'name':'shop','topic':'orders','keys':['Ann']}}
            {'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen'}}
            {'startConsumer':{'name':'baker','topics':['orders'],'group':'queue','share':'manual'}}
            {'pauseClient':'cook'}
            {'send':{'producer':'shop','records':2}}
            {'resumeClient':'cook'}
            {'accept':'baker'}
            {'crashClient':'baker'}
            {'deleteKey':{'producer':'shop','key':'Ann'}}
            {'sendRecord':{'topic':'orders','value':'tea'}}
            {'stopClient':'cook'}
            {'setOffsets':{'group':'kitchen','topic':'orders','to':'beginning'}}
            {'deleteGroup':'kitchen'}
            {'startProducer':{'name':'bank','topic':'orders','transactionalId':'till'}}
            {'beginTransaction':'bank'}
            {'configure':{'topic':'orders','setting':'min.insync.replicas','value':'2'}}
            {'reassign':{'partition':'orders-0','replicas':[2,1]}}
            {'elect':{'partition':'orders-0'}}
            {'addBroker':{}}
            {'removeBroker':4}
            {'createTopic':{'name':'notes'},'unawaited':true}
            {'deleteTopic':'notes'}
            {'command':{'run':'kafka-topics --create --topic prices'}}
            {'createUser':'ann'}
            {'addAcl':{'user':'ann','operation':'Read','topic':'orders'}}
            kill 3
            """;

    /// These change nothing in Kafka: they belong to lessons, exercises and the clock.
    private static final List<Class<?>> SILENT =
            List.of(
                    Action.OfTable.class,
                    Action.OfProgram.class,
                    Action.Settle.class,
                    Action.Time.class);

    private static final Lesson.Topology WITH_USERS =
            new Lesson.Topology(
                    3,
                    0,
                    List.of(),
                    Map.of(),
                    List.of("ann"),
                    List.of(),
                    List.of(),
                    new Lesson.Clients(List.of(), List.of()));

    @Test
    void eachKindOfActionGetsItsOwnSentence() {
        try (FreePlay play =
                new FreePlay(LessonCluster.config(WITH_USERS, TimingPreset.CLASSROOM))) {
            Judge judge = new Judge(play.seen);
            for (String line : EVERY_ACTION.lines().toList()) {
                long fromMs = play.nowMs();
                CompletableFuture<Boolean> effect = play.act(line);
                for (int looks = 0; looks <= Judge.FALSE_LOOKS; looks += effect.isDone() ? 1 : 0) {
                    judge.look(play.after(Judge.LOOK_MS), Screen.Picture.GRID);
                }
                judge.expect(new Judge.Expectation(Judge.Expected.ANSWER, Long.toString(fromMs)));
            }
            assertThat(judge.objections()).as("%s", play.log).isEmpty();
            assertThat(play.done())
                    .extracting(Object::getClass)
                    .containsAll(
                            SealedRecords.of(Action.class).stream()
                                    .filter(kind ->
                                            SILENT.stream()
                                                    .noneMatch(each -> each.isAssignableFrom(kind)))
                                    .toList());
        }
    }
}
