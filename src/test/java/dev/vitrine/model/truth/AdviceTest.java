package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultCause;
import dev.vitrine.model.fault.FaultVerb;
import dev.vitrine.model.projection.finding.Advice;
import dev.vitrine.support.text.Message;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.Arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Advice is a claim. Each piece has a test that follows it, and sees the harm end or stop growing.
final class AdviceTest {
    /// [TruthTest] plays them.
    private static final Map<Advice, String> SCRIPTS =
            new EnumMap<>(
                    Map.ofEntries(
                            Map.entry(
                                    Advice.REPAIR,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':1.3}}
pause 2
= REPAIR
follow
helped
"""),
                            Map.entry(
                                    Advice.RESTART_CLIENT,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':1.3}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen'}}
5 s
{'crashClient':'cook'}
8 s
= RESTART_CLIENT
follow
helped
"""),
                            Map.entry(
                                    Advice.RESUME_CLIENT,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':1.3}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen'}}
5 s
{'pauseClient':'cook'}
4 s
= RESUME_CLIENT
follow
helped
"""),
                            Map.entry(
                                    Advice.COMMIT_TRANSACTION,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startProducer':{'name':'shop','topic':'orders','transactionalId':'till'}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen','settings':{'isolation.level':'read_committed'}}}
{'beginTransaction':'shop'}
{'send':{'producer':'shop','records':3}}
= COMMIT_TRANSACTION
follow
helped
"""),
                            Map.entry(
                                    Advice.LEAD_AGAIN,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
kill 1
6 s
restart 1
= LEAD_AGAIN
follow
helped
"""),
                            Map.entry(
                                    Advice.FASTER_CONSUMER,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':4}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen','processingMs':400,'settings':{'max.poll.records':'1'}}}
= FASTER_CONSUMER
? .*Each second, 4 records come in, and 2.5 go out. A faster consumer helps.
follow
helped
"""),
                            Map.entry(
                                    Advice.MORE_CONSUMERS,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1],[3,1,2]]}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':3,'keys':['Gil','Ben','Ann','Kim','Max','Eve','Lea','Pia','Cem']}}
{'startConsumer':{'name':'cook1','topics':['orders'],'group':'kitchen','processingMs':400,'settings':{'max.poll.records':'1'}}}
= MORE_CONSUMERS
{'startConsumer':{'name':'cook2','topics':['orders'],'group':'kitchen','processingMs':400,'settings':{'max.poll.records':'1'}}}
helped
"""),
                            Map.entry(
                                    Advice.MORE_KEYS,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1],[3,1,2]]}}
{'startConsumer':{'name':'cook1','topics':['orders'],'group':'kitchen','processingMs':400,'settings':{'max.poll.records':'1'}}}
{'startConsumer':{'name':'cook2','topics':['orders'],'group':'kitchen','processingMs':400,'settings':{'max.poll.records':'1'}}}
{'startConsumer':{'name':'cook3','topics':['orders'],'group':'kitchen','processingMs':400,'settings':{'max.poll.records':'1'}}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':5,'keys':['Ann','Ann','Ann','Ann','Ben','Ann','Ann','Ann','Ann','Gil']}}
= MORE_KEYS
? .*, because most records have the key “Ann”. They all go to orders-\\d, .* More different keys help.
{'stopClient':'shop'}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':5,'keys':['Gil','Ben','Ann','Kim','Max','Eve','Lea','Pia','Cem']}}
helped
"""),
                            Map.entry(
                                    Advice.MORE_PARTITIONS,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startConsumer':{'name':'cook1','topics':['orders'],'group':'kitchen'}}
{'startConsumer':{'name':'cook2','topics':['orders'],'group':'kitchen'}}
= MORE_PARTITIONS
{'createPartitions':{'topic':'orders','partitions':2}}
helped
"""),
                            Map.entry(
                                    Advice.ACKS_ALL,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startProducer':{'name':'shop','topic':'orders','acks':'1','recordsPerSecond':3}}
2 s
cut 1 2
cut 1 3
= ACKS_ALL
heal
? shop lost .*, because broker 1 was cut off.*
8 s
{'stopClient':'shop'}
{'elect':{'partition':'orders-0'}}
{'startProducer':{'name':'shop','topic':'orders','acks':'all','recordsPerSecond':3}}
3 s
mark
cut 1 2
cut 1 3
10 s
heal
10 s
helped
"""),
                            Map.entry(
                                    Advice.IDEMPOTENCE,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startProducer':{'name':'my-shop','topic':'orders','recordsPerSecond':1.3,'idempotence':false,'settings':{'request.timeout.ms':'1000'}}}
3 s
hold PRODUCE 1->clients
= IDEMPOTENCE
release
? my-shop has stored \\d+ duplicates? in orders, because the answer to PRODUCE .* was held.*
3 s
{'stopClient':'my-shop'}
mark
{'startProducer':{'name':'my-shop','topic':'orders','recordsPerSecond':1.3,'idempotence':true,'settings':{'request.timeout.ms':'1000'}}}
3 s
hold PRODUCE 1->clients
6 s
release
4 s
helped
"""),
                            Map.entry(
                                    Advice.READ_COMMITTED,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startProducer':{'name':'shop','topic':'orders','transactionalId':'till'}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen'}}
{'beginTransaction':'shop'}
{'send':{'producer':'shop','records':3}}
4 s
{'abortTransaction':'shop'}
= READ_COMMITTED
{'stopClient':'cook'}
{'startConsumer':{'name':'clerk','topics':['orders'],'group':'billing','settings':{'isolation.level':'read_committed'}}}
mark
{'beginTransaction':'shop'}
{'send':{'producer':'shop','records':3}}
4 s
{'abortTransaction':'shop'}
4 s
helped
"""),
                            Map.entry(
                                    Advice.READ_FROM_START,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'sendRecord':{'topic':'orders','value':'tea'}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen','settings':{'auto.offset.reset':'latest'}}}
= READ_FROM_START
follow
helped
! committed 1
"""),
                            Map.entry(
                                    Advice.RESTART_PRODUCER,
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':1.3,'keys':['Gil','Ben','Ann','Kim','Max','Eve','Lea','Pia','Cem'],'settings':{'metadata.max.age.ms':'300000'}}}
3 s
{'createPartitions':{'topic':'orders','partitions':2}}
= RESTART_PRODUCER
follow
helped
"""),
                            Map.entry(
                                    Advice.RESET_OFFSETS,
"""
{'createTopic':{'name':'orders','replicas':[[3]]}}
{'sendRecord':{'topic':'orders','value':'tea'}}
{'sendRecord':{'topic':'orders','value':'tea'}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen'}}
! committed 2
{'stopClient':'cook'}
kill 3
wipe 3
restart 3
= RESET_OFFSETS
{'setOffsets':{'group':'kitchen','topic':'orders','to':'beginning'}}
helped
"""),
                            Map.entry(
                                    Advice.REASSIGN,
"""
{'createTopic':{'name':'orders','replicas':[[1,2]]}}
= REASSIGN
{'reassign':{'partition':'orders-0','replicas':[1,3]}}
helped
""")));

    /// A sentence that tells the user what to do, or says that something helps.
    private static final Pattern ADVISES =
            Pattern.compile(
                    "\"(?:[^\"\\n]*\\."
                        + " )?(Add|Call|Check|Commit|Create|Give|Reassign|Reset|Restart|Set|Take|Use)"
                        + " |\"[^\"\\n]* helps?\\.");

    static Stream<Arguments> scripts() {
        return SCRIPTS.entrySet().stream()
                .map(each -> Arguments.of("advice-" + each.getKey(), each.getValue()));
    }

    @Test
    void eachAdviceHasATestThatFollowsIt() {
        assertThat(SCRIPTS.keySet()).containsExactlyInAnyOrder(Advice.values());
        SCRIPTS.forEach((advice, script) ->
                assertThat(script.lines()).containsSubsequence("= " + advice, "helped"));
    }

    @Test
    void eachLastingFaultDeclaresItsCauseAndItsRepair() {
        for (FaultVerb verb : FaultVerb.values()) {
            Fault fault = Fault.parse(verb.example());
            if (fault.end() != null) {
                FaultCause cause = fault.asCause(node -> Message.of("broker %s", node));
                assertThat(List.of(cause.text(), cause.past(), cause.repair()))
                        .as("%s", verb)
                        .noneMatch(Message::isEmpty)
                        .doesNotHaveDuplicates();
            }
        }
    }

    @Test
    void noFindingGivesAdviceInItsOwnText() throws IOException {
        try (Stream<Path> files =
                Files.list(Path.of("src/main/java/dev/vitrine/model/projection/finding"))) {
            for (Path file : files.filter(each -> !each.endsWith("Advice.java")).toList()) {
                assertThat(
                                ADVISES.matcher(Files.readString(file))
                                        .results()
                                        .map(MatchResult::group))
                        .as("%s: make it an Advice", file)
                        .isEmpty();
            }
        }
    }
}
