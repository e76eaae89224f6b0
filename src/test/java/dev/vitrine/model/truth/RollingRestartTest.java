package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// A setting that brokers read only at their start restarts them in the order of their numbers.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class RollingRestartTest {

    /// Slow requests keep a broker out of the ISR for a while after it is ready.
    @Test
    void eachBrokerIsInSyncAndTakesOverWhenTheNextOneStops() {
        try (FreePlay play = new FreePlay()) {
            for (String line :
                    List.of(
                            "{'createTopic':{'name':'orders','replicas':[[1,2],[2,3]],'settings':{'min.insync.replicas':'1'}}}",
                            "delay ALTER_PARTITION any->any controller 200",
                            "{'configure':{'allBrokers':true,'setting':'log.retention.check.interval.ms','value':'1000'}}")) {
                assertThat(play.act(line).join()).as("%s", play.log).isTrue();
            }

            assertThat(play.after(2_000).shown().topic("orders").partitions())
                    .extracting(PartitionView::leader)
                    .containsExactly(1, 2);
        }
    }
}
