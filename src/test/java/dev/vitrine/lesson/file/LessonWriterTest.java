package dev.vitrine.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.SealedRecords;
import dev.vitrine.cluster.tools.ToolCommand;
import dev.vitrine.cluster.workload.Acknowledgement;
import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ConsumerPlan.Commit;
import dev.vitrine.cluster.workload.ConsumerPlan.Failures;
import dev.vitrine.cluster.workload.ConsumerPlan.Output;
import dev.vitrine.cluster.workload.HandRecord;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.Login;
import dev.vitrine.cluster.workload.NewOffsets;
import dev.vitrine.cluster.workload.NewOffsets.Position;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.TablePlan;
import dev.vitrine.cluster.workload.TransactionCall;
import dev.vitrine.cluster.workload.UtcTime;
import dev.vitrine.engine.event.AclRule;
import dev.vitrine.engine.event.QuotaEntity;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.TimeCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

final class LessonWriterTest {
    @Test
    @Tag("slow")
    void writtenLessonIsReadUnchanged() {
        for (Path file : new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH).files()) {
            Lesson lesson = LessonReader.read(file);

            assertThat(LessonReader.read(file, LessonWriter.write(lesson), Translation.NONE))
                    .isEqualTo(lesson);
        }
    }

    @Test
    void defaultValuesAreLeftOut() {
        Lesson template = LessonReader.read(Path.of("scenarios", "template.json"));

        assertThat(LessonWriter.write(template))
                .doesNotContain("withinMs", "recordBytes", "recordsPerSecond", "processingMs")
                .doesNotContain("idempotence", "acks", "commit", "timings", "level");
    }

    @Test
    void everyActionOfAUserIsWritten() {
        List<Action> actions =
                List.of(
                        new Action.AddBroker(),
                        new Action.CreateTopic(
                                new TopicPlan(
                                        "orders",
                                        2,
                                        2,
                                        List.of(List.of(4, 1), List.of(1, 2)),
                                        Map.of("min.insync.replicas", "1"))),
                        new Action.StartProducer(
                                new ProducerPlan(
                                        "shop",
                                        "orders",
                                        1,
                                        "1",
                                        false,
                                        List.of("a", "b"),
                                        List.of("2 pizzas", "1 soup"),
                                        100,
                                        2.5,
                                        Map.of("batch.size", "256"))),
                        new Action.StartProducer(ProducerPlan.of("kiosk", "order")),
                        new Action.StartProducer(
                                ProducerPlan.of("bank", "order")
                                        .with("transactional.id", "bank")
                                        .with("linger.ms", "1")),
                        new Action.Transact("bank", TransactionCall.BEGIN),
                        new Action.Transact("bank", TransactionCall.COMMIT),
                        new Action.Transact("bank", TransactionCall.ABORT),
                        new Action.StartConsumer(
                                ConsumerPlan.of("till", "tills", "orders")
                                        .with(Commit.AFTER_PROCESSING, 20)),
                        new Action.StartConsumer(
                                ConsumerPlan.of("cook", "kitchen", "orders")
                                        .withFailures(new Failures("???", true, ""))),
                        new Action.StartConsumer(
                                ConsumerPlan.of("chef", "kitchen", "orders")
                                        .withFailures(new Failures("???", false, "order"))),
                        new Action.StartConsumer(
                                ConsumerPlan.of("billing", "billing", "orders")
                                        .withOutput(new Output("order", "billing"))),
                        new Action.Send("shop", 5, 1),
                        new Action.Send(
                                "shop",
                                1,
                                0,
                                "",
                                "",
                                UtcTime.parse("2025-03-03T08:30:05"),
                                "orders",
                                250),
                        new Action.Send("shop", 5, LessonProducer.AS_PLANNED),
                        new Action.Send("shop", 1, 0, "a", "3 salads"),
                        new Action.DeleteKey("shop", "a"),
                        new Action.CreateTable(
                                new TablePlan("bills", "chef", TablePlan.Kind.UNIQUE_KEY)),
                        new Action.CreateTable(
                                new TablePlan("outbox", "shop", TablePlan.Kind.OUTBOX)),
                        new Action.Insert(List.of("outbox"), "a", "1 soup"),
                        new Action.Settle(true),
                        new Action.Settle(false),
                        new Action.SetUser("ann", true),
                        new Action.SetAcl(
                                new AclRule(
                                        "User:ann",
                                        "*",
                                        false,
                                        "DESCRIBE_CONFIGS",
                                        "TOPIC",
                                        "or",
                                        true),
                                true),
                        new Action.SetAcl(
                                new AclRule(
                                        "User:*",
                                        "*",
                                        true,
                                        "ALL",
                                        "CLUSTER",
                                        "kafka-cluster",
                                        false),
                                false),
                        new Action.StartConsumer(
                                ConsumerPlan.of("baker", "bakery", "orders")
                                        .with(ConsumerPlan.Share.MANUAL)
                                        .with(new Login("ann", true))),
                        new Action.Acknowledge("baker", Acknowledgement.RELEASE),
                        new Action.SetUser("ann", false),
                        new Action.Command(ToolCommand.parse("topics --list"), List.of(), true),
                        new Action.SendRecord(
                                new HandRecord(
                                        "orders", LessonProducer.AS_PLANNED, null, "", List.of())),
                        new Action.SendRecord(
                                new HandRecord(
                                        "orders",
                                        1,
                                        "a",
                                        null,
                                        List.of(
                                                new HandRecord.Header("trace", "one\ntwo"),
                                                new HandRecord.Header("trace", null)))),
                        new Action.PauseClient("till"),
                        new Action.ResumeClient("till"),
                        new Action.CrashClient("till"),
                        new Action.StopClient("shop"),
                        new Action.DeleteGroup("tills"),
                        new Action.RemoveBroker(4),
                        new Action.CreatePartitions(
                                "orders", 4, List.of(List.of(1, 2), List.of(3, 1))),
                        new Action.CreatePartitions("orders", 5, List.of()),
                        new Action.Reassign(new TopicPartition("orders", 3), List.of(3, 1)),
                        new Action.Elect(new TopicPartition("orders", 0), true),
                        new Action.SetOffsets(
                                new NewOffsets(
                                        "tills",
                                        "orders",
                                        NewOffsets.ALL_PARTITIONS,
                                        new Position.Beginning())),
                        new Action.SetOffsets(
                                new NewOffsets("tills", "orders", 0, new Position.End())),
                        new Action.SetOffsets(
                                new NewOffsets(
                                        "tills",
                                        "orders",
                                        0,
                                        new Position.Time(UtcTime.parse("2026-12-01T10:00")),
                                        true)),
                        new Action.SetOffsets(
                                new NewOffsets("new", "orders", 1, new Position.At(5))),
                        new Action.DeleteTopic("orders"),
                        new Action.Unawaited(new Action.DeleteTopic("orders")),
                        new Action.Configure(new Owner.Topic("orders"), "retention.ms", "5"),
                        new Action.Configure(
                                new Owner.Group("tills"), "consumer.session.timeout.ms", "9"),
                        new Action.Configure(new Owner.Broker(4), "log.retention.ms", null),
                        new Action.Configure(
                                new Owner.Clients(new QuotaEntity(null, "", null)),
                                "producer_byte_rate",
                                "50"),
                        new Action.Configure(
                                new Owner.Clients(new QuotaEntity("ann", null, null)),
                                "consumer_byte_rate",
                                null),
                        Action.parse("fail PRODUCE shop->2 NOT_ENOUGH_REPLICAS 3"),
                        new Action.Configure(new Owner.Producer("shop"), "linger.ms", "50"),
                        new Action.Configure(new Owner.AllBrokers(), "log.retention.ms", "7"),
                        Action.of(new Fault.Kill(4, true)),
                        Action.of(new TimeCommand.SlowDown(20)));
        assertThat(actions)
                .as("an example of each action")
                .extracting(Object::getClass)
                .containsAll(
                        // ExerciseReaderTest writes the others.
                        SealedRecords.of(Action.class).stream()
                                .filter(kind -> !Action.OfProgram.class.isAssignableFrom(kind))
                                .toList());
        List<Step> steps =
                actions.stream()
                        .gather(Gatherers.windowFixed(30))
                        .map(some ->
                                new Step(
                                        "",
                                        ViewDirective.UNCHANGED,
                                        List.of(),
                                        null,
                                        some,
                                        List.of(),
                                        List.of(),
                                        "",
                                        "",
                                        Guidance.NONE))
                        .toList();

        Lesson played =
                new Lesson(
                        "played",
                        "Played",
                        "A step by hand.",
                        "Watch the cluster.",
                        "basics",
                        List.of(),
                        TimingPreset.CLASSROOM,
                        new Lesson.Topology(
                                3,
                                0,
                                List.of(),
                                Map.of(),
                                List.of("bob"),
                                List.of(),
                                List.of(),
                                new Lesson.Clients(List.of(), List.of())),
                        List.of(new Chapter("By hand", List.of(), steps)),
                        0,
                        null,
                        null);

        assertThat(LessonReader.read("played.json", LessonWriter.write(played))).isEqualTo(played);
    }
}
