/// The APIs of producer ids and transactions. Start with [TransactionApis].
package dev.vitrine.broker.api.transaction;
