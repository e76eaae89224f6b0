package dev.vitrine.model.projection.account;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.support.text.Message;

import java.util.List;

/// A line of an account that explains why records do not reach a program, or do not leave it. It
/// also stands below the stage. A correct program can have it, so it neither warns nor advises.
///
/// @param fact what the brokers have seen, without a full stop
/// @param more further observations; may be empty
/// @param partitions the partitions that it is about
/// @param lasts whether the client makes no progress while the remark holds
/// @param offset a record in the first partition that is worth a look; [#NO_RECORD] for none
public record Remark(
        Message fact,
        Message more,
        KafkaRule rule,
        long sinceMs,
        List<TopicPartition> partitions,
        boolean lasts,
        long offset) {
    public static final long NO_RECORD = -1;

    static Remark of(Message fact, KafkaRule rule, long sinceMs, List<TopicPartition> partitions) {
        return new Remark(fact, Message.EMPTY, rule, sinceMs, partitions, false, NO_RECORD);
    }

    Remark adding(Message observation) {
        return new Remark(fact, observation, rule, sinceMs, partitions, lasts, offset);
    }

    Remark lasting(boolean isLasting, long atOffset) {
        return new Remark(fact, more, rule, sinceMs, partitions, isLasting, atOffset);
    }

    public Message sentence() {
        return Message.of("%s.", fact);
    }

    /// The sentences after the first.
    public Message explanation() {
        return AccountLine.sentences(more, rule.text());
    }

    AccountLine line() {
        return new AccountLine(
                AccountLine.sentences(sentence(), explanation()), rule.settings(), true);
    }
}
