package dev.vitrine.broker.api.transaction;

import dev.vitrine.broker.api.Handler;
import dev.vitrine.broker.api.MetadataView;
import dev.vitrine.broker.api.TopicCreation;
import dev.vitrine.broker.api.Verification;
import dev.vitrine.env.Clock;
import dev.vitrine.group.GroupCoordinator;
import dev.vitrine.replica.Replicas;
import dev.vitrine.transaction.ProducerIds;
import dev.vitrine.transaction.TransactionCoordinator;

import java.util.List;

/// The handlers of the requests that transactional producers send, and of the markers that end
/// their transactions.
public final class TransactionApis {
    private TransactionApis() {}

    public static List<Handler> all(
            TransactionCoordinator transactions,
            GroupCoordinator groups,
            ProducerIds ids,
            MarkerAppends markers,
            Verification verification,
            MetadataView metadata,
            Replicas replicas,
            TopicCreation creation,
            Clock clock) {
        return List.of(
                new InitProducerIdApi(ids, transactions),
                new AddPartitionsToTxnApi(transactions, metadata),
                new AddOffsetsToTxnApi(transactions, metadata, creation),
                new TxnOffsetCommitApi(groups, metadata, replicas, verification),
                new EndTxnApi(transactions),
                new WriteTxnMarkersApi(markers),
                new DescribeTransactionsApi(transactions),
                new ListTransactionsApi(transactions, clock));
    }
}
