package dev.vitrine.model.truth;

import org.junit.jupiter.params.provider.Arguments;

import java.util.stream.Stream;

/// Scripts for situations that need several certain actions, and are rare in random play.
final class Situations {
    private Situations() {}

    /// `-Dsituations=lost.*` chooses some by their names.
    static Stream<Arguments> chosen() {
        String names = System.getProperty("situations", ".*");
        return Stream.of(
                        all(),
                        shapes(),
                        outcomes(),
                        causes(),
                        films(),
                        AdviceTest.scripts(),
                        keptCauses())
                .flatMap(each -> each)
                .filter(each -> each.get()[0].toString().matches(names));
    }

    /// A harm keeps the cause that it had, and the chain goes on to the setting or the key.
    private static Stream<Arguments> keptCauses() {
        return Stream.of(
                Arguments.of(
                        "kept-paused-cooks",
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1]],'settings':{'segment.ms':'1000'}}}
{'configure':{'allBrokers':true,'setting':'log.retention.check.interval.ms','value':'1000'}}
{'startConsumer':{'name':'cook1','topics':['orders'],'group':'kitchen'}}
{'startConsumer':{'name':'cook2','topics':['orders'],'group':'kitchen'}}
{'startProducer':{'name':'shop','topic':'orders'}}
{'send':{'producer':'shop','records':1,'partition':0}}
{'send':{'producer':'shop','records':1,'partition':1}}
8 s
{'pauseClient':'cook1'}
{'pauseClient':'cook2'}
2 s
{'send':{'producer':'shop','records':1,'partition':0}}
{'send':{'producer':'shop','records':1,'partition':1}}
2 s
{'send':{'producer':'shop','records':7,'partition':0}}
{'send':{'producer':'shop','records':4,'partition':1}}
{'configure':{'topic':'orders','setting':'retention.ms','value':'2000'}}
? Kafka deleted [4578] records that kitchen had not read, because cook[12] is paused.*
3 s
{'resumeClient':'cook1'}
{'resumeClient':'cook2'}
! cook1 was paused
! cook2 was paused
? Kafka deleted [4578] records that kitchen had not read, because cook[12] was paused.*
"""),
                Arguments.of(
                        "kept-retry-after-repair",
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startProducer':{'name':'my-shop','topic':'orders','idempotence':false,'settings':{'retry.backoff.ms':'4000','retry.backoff.max.ms':'4000'}}}
{'send':{'producer':'my-shop','records':1}}
2 s
drop PRODUCE 1->clients
{'send':{'producer':'my-shop','records':1}}
1 s
heal
? my-shop has stored 1 duplicate in orders, because the answer to PRODUCE .* was lost on its way.*
"""),
                Arguments.of(
                        "kept-one-replica",
"""
{'createTopic':{'name':'orders','replicas':[[3]]}}
{'sendRecord':{'topic':'orders','value':'tea'}}
kill 3
? Nobody leads orders-0, because broker 3 is down. The partition has only one replica, .*
wipe 3
? .* The disk of broker 3 was wiped, so the records are gone.
"""),
                Arguments.of(
                        "kept-fenced",
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startProducer':{'name':'shop','topic':'orders','transactionalId':'till'}}
{'beginTransaction':'shop'}
{'send':{'producer':'shop','records':1}}
2 s
{'startProducer':{'name':'other','topic':'orders','transactionalId':'till'}}
2 s
{'send':{'producer':'shop','records':1}}
? .*, because other has started with the same transactional.id, till.*
"""),
                Arguments.of(
                        "kept-static-member",
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
{'startProducer':{'name':'shop','topic':'orders'}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen','settings':{'group.instance.id':'pod','session.timeout.ms':'45000'}}}
? cook joined .*
{'crashClient':'cook'}
? .* keeps its place, so there is no rebalance.
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen','settings':{'group.instance.id':'pod','session.timeout.ms':'45000'}}}
? cook has its partitions again without a rebalance, .*
"""));
    }

    /// A third member joins a group of each protocol. `EpisodeFilmTest` films the stored runs.
    private static Stream<Arguments> films() {
        return Stream.of(
                film("eager", ""),
                film(
                        "cooperative",
                        ",'settings':{'partition.assignment.strategy':'org.apache.kafka.clients.consumer.CooperativeStickyAssignor'}"),
                film("consumer", ",'settings':{'group.protocol':'consumer'}"));
    }

    private static Arguments film(String protocol, String settings) {
        return Arguments.of(
                "film-" + protocol,
                """
                {'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1],[3,1,2]]}}
                {'startProducer':{'name':'shop','topic':'orders'}}
                {'send':{'producer':'shop','records':4,'partition':0}}
                {'send':{'producer':'shop','records':4,'partition':1}}
                {'send':{'producer':'shop','records':4,'partition':2}}
                {'startConsumer':{'name':'cook1','topics':['orders'],'group':'kitchen'%1$s}}
                {'startConsumer':{'name':'cook2','topics':['orders'],'group':'kitchen'%1$s}}
                8 s
                {'startConsumer':{'name':'cook3','topics':['orders'],'group':'kitchen'%1$s}}
                4 s
                """
                        .formatted(settings));
    }

    private static Stream<Arguments> all() {
        return Stream.of(
                Arguments.of(
                        "healthy",
                        """
                        {'createTopic':{'name':'orders','replicas':[[1,2,3]]}}
                        {'startProducer':{'name':'shop','topic':'orders'}}
                        {'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen'}}
                        {'send':{'producer':'shop','records':6}}
                        ! committed offsets: orders-0; 6; .*
                        """),
                // The records were read, so they are not "deleted unread".
                Arguments.of(
                        "deleted-after-reset",
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1]]}}
{'startProducer':{'name':'shop','topic':'orders'}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen'}}
{'send':{'producer':'shop','records':6,'partition':0}}
! committed 6
{'stopClient':'cook'}
{'setOffsets':{'group':'kitchen','partition':'orders-0','offset':0}}
{'configure':{'allBrokers':true,'setting':'log.retention.check.interval.ms','value':'1000'}}
{'configure':{'topic':'orders','setting':'retention.ms','value':'1000'}}
! deleted up to 6
"""),
                Arguments.of(
                        "transaction",
"""
{'createTopic':{'name':'orders','replicas':[[2,1,3]]}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen'}}
? cook joined .*
{'startProducer':{'name':'shop','topic':'orders','transactionalId':'till'}}
{'beginTransaction':'shop'}
{'send':{'producer':'shop','records':3}}
? .* stored 3 records since then. A transaction of till began.*
{'startConsumer':{'name':'clerk','topics':['orders'],'settings':{'isolation.level':'read_committed','auto.offset.reset':'earliest'}}}
? clerk waits at offset 0 .*
{'abortTransaction':'shop'}
? kitchen has read 3 records of an aborted transaction, because it reads with read_uncommitted. clerk did not, .*
"""),
                Arguments.of(
                        "answers",
                        """
                        {'createTopic':{'name':'orders','replicas':[[2,1,3]]}}
                        {'startProducer':{'name':'shop','topic':'orders'}}
                        {'send':{'producer':'shop','records':3}}
                        ? shop was asked to send.*
                        {'pauseClient':'shop'}
                        ? shop was paused.*
                        {'setOffsets':{'group':'kitchen','topic':'orders','to':'end'}}
                        ? kitchen skipped 3 records, because its offsets were reset.*
                        {'sendRecord':{'topic':'orders','value':'tea'}}
                        ? kitchen skipped 3 .* Your record was stored in the topic orders.
                        """),
                Arguments.of(
                        "cut",
"""
{'createTopic':{'name':'orders','replicas':[[2,1,3],[2,3,1]]}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':1.3}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen'}}
? cook joined .*
cut 3 any
? .*, because broker 3 is cut off.*
"""),
                Arguments.of(
                        "lost",
"""
{'createTopic':{'name':'orders','replicas':[[2,1,3],[2,3,1]]}}
{'startProducer':{'name':'shop','topic':'orders','acks':'1','recordsPerSecond':3}}
? .*
? .*
cut 2 1
cut 2 3
? shop lost .*, because broker 2 is cut off. Broker [13] took over, .*
! thinks it is the leader
! ([2-9][0-9]|[0-9]{3}) lost, unnoticed
heal
? .*shop lost .*acks=1.*
"""),
                // The new leader does not answer a question for its end offset (KIP-207).
                Arguments.of(
                        "lost-below-min-isr",
"""
{'createTopic':{'name':'orders','replicas':[[2,1,3]],'settings':{'min.insync.replicas':'3'}}}
{'startProducer':{'name':'shop','topic':'orders','acks':'1','recordsPerSecond':3}}
? .*
hold FETCH 3->2
? Only 2 of 3 replicas of orders-0 are in sync, because FETCH from broker 3 to broker 2 is held. Records with acks=all need 3.*
cut 2 1
cut 2 3
! shop still writes to broker 2.*
{'pauseClient':'shop'}
kill 2
! [0-9]+ lost, unnoticed
"""),
                Arguments.of(
                        "restored",
"""
{'createTopic':{'name':'orders','replicas':[[2,1]],'settings':{'min.insync.replicas':'2'}}}
{'startProducer':{'name':'shop','topic':'orders','acks':'1','recordsPerSecond':3}}
? .*
? .*
cut 2 1
cut 2 3
! [0-9]+ lost, unnoticed
{'pauseClient':'shop'}
kill 1
heal
! Leader: 2; was 1.*
restart 1
? Lost records of orders-0 are back.*
"""),
                Arguments.of(
                        "lost-outside",
"""
{'createTopic':{'name':'orders','replicas':[[2,1,3],[2,3,1]]}}
{'startProducer':{'name':'my-shop','topic':'orders','acks':'1','recordsPerSecond':3}}
? .*
? .*
cut 2 1
cut 2 3
? .* to my-shop, because broker 2 is cut off.*acks=1.*
heal
? The log has lost .* to my-shop, because broker 2 was cut off.*
"""),
                Arguments.of(
                        "lag",
"""
{'createTopic':{'name':'orders','replicas':[[2,1,3],[2,3,1]]}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':1.3}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen','processingMs':4000,'settings':{'max.poll.records':'1'}}}
! The group kitchen falls behind, .*
"""),
                Arguments.of(
                        "lag-of-two",
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1],[3,1,2]]}}
{'startConsumer':{'name':'cook2','topics':['orders'],'group':'kitchen','processingMs':400,'settings':{'max.poll.records':'1'}}}
{'startConsumer':{'name':'cook1','topics':['orders'],'group':'kitchen','processingMs':400,'settings':{'max.poll.records':'1'}}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':10,'keys':['Gil','Ben','Ann','Kim','Max','Eve','Lea','Pia','Cem']}}
? .*, because cook1 and cook2 need 400 ms for each record. Of this lag, cook. has .*10 records come in, and 5 go out.*
10 s
button Make cook1 faster
"""),
                Arguments.of(
                        "keys-move",
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1]]}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':3,'keys':['Ann','Ben','Hal','Jo'],'settings':{'metadata.max.age.ms':'300000'}}}
3 s
{'createPartitions':{'topic':'orders','partitions':3}}
= RESTART_PRODUCER
follow
? orders has records with the keys “.*” in two partitions. The topic grew from 2 to 3 .*
! (this key was in orders-.|key moved|moved)
"""),
                Arguments.of(
                        "latest",
                        """
                        {'createTopic':{'name':'orders','replicas':[[2,1,3]]}}
                        {'sendRecord':{'topic':'orders','value':'tea'}}
                        {'startConsumer':{'name':'my-cook','topics':['orders'],'group':'kitchen','commit':'never','settings':{'auto.offset.reset':'latest'}}}
                        ? my-cook began at the end, and passed over 1 record.*
                        ! fetches at 1, no commit
                        {'crashClient':'my-cook'}
                        ! gone
                        """),
                Arguments.of(
                        "position-beyond-the-log",
"""
{'createTopic':{'name':'orders','replicas':[[2],[2],[3],[3]]}}
{'startProducer':{'name':'shop','topic':'orders'}}
{'startConsumer':{'name':'cook','topics':['orders']}}
{'send':{'producer':'shop','records':3,'partition':0}}
! fetches at 3
hold FETCH clients->2
kill 2
wipe 2
restart 2
8 s
"""),
                Arguments.of(
                        "new-broker",
"""
{'createTopic':{'name':'orders','replicas':[[2,1,3],[2,3,1]]}}
{'addBroker':{}}
? Broker 4 has no replica.*
"""),
                Arguments.of(
                        "never-led",
"""
{'createTopic':{'name':'orders','replicas':[[1,2],[2,1]]}}
{'reassign':{'partition':'orders-0','replicas':[3,1]}}
? orders-0 has moved.*
kill 3
? Only 1 of 2 replicas of orders-0 is in sync, because broker 3 is down. Broker 3 was silent.*
"""),
                Arguments.of(
                        "no-majority",
"""
{'createTopic':{'name':'orders','replicas':[[2,1,3],[2,3,1]]}}
kill 2
? Only 2 of 3 replicas of orders are in sync, because broker 2 is down. Broker 2 was silent.* No acknowledged record is lost.
kill 3
? Nobody can choose a new leader, because brokers 2 and 3 are down.*
"""));
    }

    /// One cluster, healthy and with eight troubles. [FailureShapesTest] draws their stored runs.
    private static Stream<Arguments> shapes() {
        return Stream.of(
                shape(
                        "healthy",
"""
! committed 8
"""),
                shape(
                        "refused",
"""
kill 3
! has [0-9]+, lacks [4-9]
{'configure':{'topic':'orders','setting':'min.insync.replicas','value':'3'}}
! refused
! 8 pending
"""),
                shape(
                        "cut-off",
"""
cut 3 1
cut 3 2
! thinks it is the leader
! 8 pending
"""),
                shape(
                        "slow-follower",
"""
delay FETCH 3->1 20000
! 9 behind
"""),
                shape(
                        "lag",
"""
{'pauseClient':'cook1'}
! committed offsets: orders-0; [0-9]+; [34][0-9].*
"""),
                shape(
                        "rebalance",
"""
{'crashClient':'cook2'}
{'startConsumer':{'name':'my-cook','topics':['orders'],'group':'kitchen'}}
! rebalancing
"""),
                shape(
                        "deleted",
"""
{'pauseClient':'cook1'}
{'configure':{'allBrokers':true,'setting':'log.retention.check.interval.ms','value':'1000'}}
{'configure':{'topic':'orders','setting':'segment.ms','value':'2000'}}
{'configure':{'topic':'orders','setting':'retention.ms','value':'4000'}}
! [1-9][0-9] deleted unread
"""),
                shape(
                        "transaction",
"""
{'stopClient':'shop'}
{'startProducer':{'name':'shop','topic':'orders','transactionalId':'till',KEYS}}
{'beginTransaction':'shop'}
{'send':{'producer':'shop','records':27}}
! 9 held back
"""),
                shape(
                        "lost",
"""
{'stopClient':'shop'}
{'startProducer':{'name':'shop','topic':'orders','acks':'1','recordsPerSecond':3,KEYS}}
! committed 8
cut 3 1
cut 3 2
! [3-9] lost.*
{'pauseClient':'shop'}
heal
"""));
    }

    private static Arguments shape(String name, String trouble) {
        String start =
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1],[3,1,2]]}}
{'startConsumer':{'name':'cook1','topics':['orders'],'group':'kitchen','settings':{'isolation.level':'read_committed'}}}
{'startConsumer':{'name':'cook2','topics':['orders'],'group':'kitchen','settings':{'isolation.level':'read_committed'}}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':3,KEYS}}
! committed [5-9]
""";
        return Arguments.of(
                "shape-" + name,
                (start + trouble)
                        .replace(
                                "KEYS",
                                "'keys':['Gil','Ben','Ann','Kim','Max','Eve','Lea','Pia','Cem'],'values':['soup','tea','rice','cake']"));
    }

    /// The sentence must tell what came of an action, also after its side effects. The kitchen has
    /// read 3 records.
    private static Stream<Arguments> outcomes() {
        return Stream.of(
                outcome(
                        "deleted",
"""
> cook pause
> shop send-10
? The group kitchen gets no records from orders, because cook is paused.*
> orders retention
? Kafka deleted 10 records that kitchen had not read, because cook is paused.*
"""),
                outcome(
                        "skipped",
"""
> cook pause
> shop send-10
> kitchen to-end
5 s
? kitchen skipped 10 records, because its offsets were reset.*
> cook resume
> kitchen from-start
? .*kitchen read 3 records again, because its offsets were reset.*
"""),
                outcome(
                        "replicas",
"""
> orders replicas-3
? Each partition of orders now has 3 replicas.*
> shop acks-1
? shop runs again, now with acks=1.*
> shop send-1
? shop was asked to send, and has stored 1 record since then.*
"""),
                outcome(
                        "still-down",
"""
kill 1
kill 2
kill 3
12 s
restart 3
restart 1
? .*, because broker 2 is down. Broker 1 runs again. Broker 2 is still down.
"""),
                outcome(
                        "refused",
"""
{'configure':{'topic':'orders','setting':'min.insync.replicas','value':'2'}}
kill 2
? Only 1 of 2 replicas of orders is in sync, because broker 2 is down.*
> shop send-10
? shop cannot store 10 records, because broker 2 is down.*
restart 2
? shop has now stored the 10 records that were stuck. None was lost.
"""),
                outcome(
                        "stuck",
"""
> 1 cut-from-brokers
{'send':{'producer':'shop','records':4,'partition':0}}
? 4 records of shop are stuck, because broker 1 is cut off.*
> shop kill
? shop gave up on 4 records, because broker 1 is cut off.*
"""),
                outcome(
                        "commit-first",
"""
{'stopClient':'cook'}
{'send':{'producer':'shop','records':6,'partition':0}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen','commit':'before processing','stuckAfter':2}}
! committed offsets: orders-0; 9;.*
> cook kill
? kitchen skipped 4 records, because cook had committed them, and ended before it processed them.*
"""));
    }

    /// The sentence must name the cause, and not the last action. The kitchen has read 3 records.
    private static Stream<Arguments> causes() {
        return Stream.of(
                outcome(
                        "power-of-all",
                        """
                        power-loss 1
                        power-loss 2
                        power-loss 3
                        restart 1
                        restart 2
                        restart 3
                        ? shop lost 3 records .*, because all replicas lost their power before they had flushed them.*
                        """),
                outcome(
                        "wiped",
                        """
                        > orders replicas-1
                        ? Each partition of orders now has 1 replica.*
                        kill 1
                        wipe 1
                        restart 1
                        ? shop lost 3 records .*, because the disk of broker 1 was wiped. The partition has only one replica.*
                        """),
                outcome(
                        "unclean",
                        """
                        {'configure':{'topic':'orders','setting':'unclean.leader.election.enable','value':'true'}}
                        kill 2
                        ? Only 1 of 2 replicas .*
                        {'send':{'producer':'shop','records':4,'partition':0}}
                        ! committed offsets: orders-0; 7;.*
                        kill 1
                        restart 2
                        ? shop lost 4 records .*, because an unclean election chose broker 2, .*
                        """),
                outcome(
                        "only-copy",
                        """
                        > orders replicas-1
                        ? Each partition of orders now has 1 replica.*
                        kill 3
                        ? Nobody leads orders-1, because broker 3 is down.*
                        button Restart broker 3
                        ? Broker 3 is back, and leads orders-1 again.*
                        """),
                outcome(
                        "too-large",
                        """
                        {'configure':{'topic':'orders','setting':'max.message.bytes','value':'10'}}
                        > shop send-1
                        kill 2
                        ? shop gave up on 1 record, because a batch for topic orders is larger than max.message.bytes=10.*
                        """),
                outcome(
                        "long-session",
                        """
                        {'startConsumer':{'name':'cook2','topics':['orders'],'group':'kitchen','settings':{'session.timeout.ms':'30000'}}}
                        ? cook2 joined .*
                        > cook2 kill
                        > shop send-10
                        ? The group kitchen gets no records from orders-1, because cook2 has crashed.*
                        button Restart cook2
                        """),
                outcome(
                        "caught-up",
                        """
                        > cook pause
                        > shop send-10
                        5 s
                        button Resume cook
                        ? kitchen has caught up: .* It has missed none, and read none twice.
                        """),
                outcome(
                        "compacted",
                        """
                        {'startProducer':{'name':'till','topic':'orders','keys':['Ann'],'recordsPerSecond':2}}
                        > orders compact
                        ? Compaction removed [0-9]+ older records of orders-.*
                        """));
    }

    private static Arguments outcome(String name, String script) {
        return Arguments.of(
                "outcome-" + name,
"""
{'createTopic':{'name':'orders','replicas':[[1,2],[3,2]]}}
{'startProducer':{'name':'shop','topic':'orders'}}
{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen'}}
{'send':{'producer':'shop','records':3,'partition':0}}
! committed offsets: orders-0; 3;.*
"""
                        + script);
    }
}
