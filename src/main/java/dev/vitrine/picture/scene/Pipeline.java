package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;

import java.util.ArrayList;
import java.util.List;

/// A program that reads and writes: a consumer inside Vitrine and one of its own producers. A
/// lesson draws only the consumer's card for both.
public record Pipeline(ClientView reader, ClientView writer) {
    /// Empty with the internals, where each client has its own card.
    static List<Pipeline> of(Snapshot snapshot, StageOptions options) {
        List<Pipeline> all = new ArrayList<>();
        for (ClientView reader :
                options.showsInternals() ? List.<ClientView>of() : snapshot.clients()) {
            if (reader.inApp() && reader.consumes() && !reader.produces()) {
                for (String name : ConsumerPlan.producersOf(reader.name())) {
                    ClientView writer = snapshot.client(name);
                    if (writer != null && writer.inApp()) {
                        all.add(new Pipeline(reader, writer));
                    }
                }
            }
        }
        return all;
    }
}
