package dev.vitrine.cluster.workload;

import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.MetadataSnapshot;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.utils.internals.LogContext;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;

/// The metadata of Kafka's producer, with a listener on the producer's network thread. That thread
/// reads the cluster from a snapshot before it checks whether a partition has a batch, and again
/// before it takes the batches for a broker.
final class ObservedMetadata extends ProducerMetadata {
    private volatile Consumer<Cluster> listener = cluster -> {};

    private ObservedMetadata(ProducerConfig config) {
        super(
                config.getLong(ProducerConfig.RETRY_BACKOFF_MS_CONFIG),
                config.getLong(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG),
                config.getLong(ProducerConfig.METADATA_MAX_AGE_CONFIG),
                config.getLong(ProducerConfig.METADATA_MAX_IDLE_CONFIG),
                new LogContext(),
                new ClusterResourceListeners());
    }

    /// The same metadata as Kafka's public constructors create.
    static ObservedMetadata of(ProducerConfig config) {
        ObservedMetadata metadata = new ObservedMetadata(config);
        ClientUtils.maybeBootstrapMetadataSynchronously(
                config, config.getList(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG), metadata);
        return metadata;
    }

    void beforeEachRead(Consumer<Cluster> listener) {
        this.listener = listener;
    }

    @Override
    public MetadataSnapshot fetchMetadataSnapshot() {
        return new ObservedSnapshot(super.fetchMetadataSnapshot());
    }

    private final class ObservedSnapshot extends MetadataSnapshot {
        private final MetadataSnapshot real;

        ObservedSnapshot(MetadataSnapshot real) {
            super(
                    null,
                    Map.of(),
                    List.of(),
                    Set.of(),
                    Set.of(),
                    Set.of(),
                    null,
                    Map.of(),
                    real.cluster());
            this.real = real;
        }

        @Override
        public Cluster cluster() {
            listener.accept(real.cluster());
            return real.cluster();
        }

        @Override
        public OptionalInt leaderEpochFor(TopicPartition partition) {
            return real.leaderEpochFor(partition);
        }
    }
}
