package dev.vitrine.broker.api.security;

import dev.vitrine.broker.api.ApiRequest;
import dev.vitrine.broker.api.ApiSupport;
import dev.vitrine.broker.api.Handler;

import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/// DescribeDelegationToken (KIP-48): always [SecurityApis#tokenError].

final class DescribeDelegationTokenApi implements Handler {
    @Override
    public ApiSupport support() {
        return SecurityApis.tokenSupport(ApiKeys.DESCRIBE_DELEGATION_TOKEN, 3);
    }

    @Override
    public void handle(ApiRequest call) {
        call.reply(
                new DescribeDelegationTokenResponseData()
                        .setErrorCode(SecurityApis.tokenError(call).code()));
    }
}
