package dev.vitrine.broker;

import dev.vitrine.env.SecondListener;

import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/// Gives a client of the second listener the brokers' addresses at that listener.
final class SecondAddresses {
    private SecondAddresses() {}

    /// Replaces the addresses in a response, if it has some.
    static void putInto(ApiMessage response, SecondListener second) {
        String host = second.host();
        switch (response) {
            case MetadataResponseData metadata ->
                    metadata.brokers()
                            .forEach(it -> it.setHost(host).setPort(second.portOf(it.nodeId())));
            case DescribeClusterResponseData cluster ->
                    cluster.brokers()
                            .forEach(it -> it.setHost(host).setPort(second.portOf(it.brokerId())));
            case ProduceResponseData produce ->
                    produce.nodeEndpoints()
                            .forEach(it -> it.setHost(host).setPort(second.portOf(it.nodeId())));
            case FetchResponseData fetch ->
                    fetch.nodeEndpoints()
                            .forEach(it -> it.setHost(host).setPort(second.portOf(it.nodeId())));
            case FindCoordinatorResponseData found -> {
                // Up to version 3 the coordinator is in the response itself, later in its list.
                if (found.nodeId() > 0) {
                    found.setHost(host).setPort(second.portOf(found.nodeId()));
                }
                found.coordinators().stream()
                        .filter(it -> it.nodeId() > 0)
                        .forEach(it -> it.setHost(host).setPort(second.portOf(it.nodeId())));
            }
            default -> {}
        }
    }
}
