package dev.vitrine.picture.messages;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.apache.kafka.common.protocol.ApiKeys;

import java.util.List;

/// Says a kind of request and its answer in plain words, and names the few fields that decide.
///
/// @param requestFields Kafka's names of the fields, with commas between them, like `answerFields`
record RequestWords(String request, String answer, String requestFields, String answerFields) {
    static RequestWords of(String api) {
        return switch (RequestApi.of(api)) {
            case PRODUCE ->
                    new RequestWords(
                            say("store these records"),
                            say("stored"),
                            "acks,recordsCount,baseSequence,transactionalId",
                            "baseOffset,leaderId");
            case FETCH ->
                    new RequestWords(
                            say("send me records"),
                            say("records"),
                            "fetchOffset,currentLeaderEpoch,lastFetchedEpoch",
                            "baseOffset,recordsCount,highWatermark,endOffset,leaderId");
            case SHARE_FETCH ->
                    new RequestWords(
                            say("send me records"),
                            say("records"),
                            "groupId,maxRecords",
                            "firstOffset,lastOffset,deliveryCount");
            case METADATA ->
                    new RequestWords(
                            say("who leads?"),
                            say("the leaders"),
                            "name",
                            "leaderId,leaderEpoch,isrNodes,offlineReplicas");
            case FIND_COORDINATOR ->
                    new RequestWords(
                            say("who coordinates?"),
                            say("the coordinator"),
                            "key,coordinatorKeys",
                            "key,nodeId");
            case JOIN_GROUP ->
                    new RequestWords(
                            say("I want to join"),
                            say("you are a member"),
                            "groupId,memberId,name,reason",
                            "generationId,leader,protocolName");
            case SYNC_GROUP ->
                    new RequestWords(
                            say("what are my partitions?"),
                            say("your partitions"),
                            "groupId,generationId,protocolName",
                            "protocolName,assignment");
            case LEAVE_GROUP ->
                    new RequestWords(say("I leave"), say("done"), "groupId,memberId,reason", "");
            case HEARTBEAT ->
                    new RequestWords(say("I am alive"), say("done"), "groupId,generationId", "");
            case CONSUMER_GROUP_HEARTBEAT, SHARE_GROUP_HEARTBEAT, STREAMS_GROUP_HEARTBEAT ->
                    new RequestWords(
                            say("I am alive"),
                            say("done"),
                            "groupId,memberEpoch,partitions",
                            "memberEpoch,partitions");
            case BROKER_HEARTBEAT ->
                    new RequestWords(
                            say("I am alive"),
                            say("done"),
                            "brokerId,brokerEpoch,wantShutDown",
                            "isFenced,isCaughtUp,shouldShutDown");
            case BROKER_REGISTRATION ->
                    new RequestWords(
                            say("register me"),
                            say("done"),
                            "brokerId,incarnationId",
                            "brokerEpoch");
            case VOTE ->
                    new RequestWords(
                            say("vote for me"),
                            say("my vote"),
                            "replicaId,replicaEpoch,lastOffset,preVote",
                            "voteGranted,leaderEpoch");
            case ALTER_PARTITION ->
                    new RequestWords(
                            say("change the in-sync replicas"),
                            say("done"),
                            "leaderEpoch,newIsr,brokerId",
                            "isr,leaderEpoch");
            case OFFSET_COMMIT, TXN_OFFSET_COMMIT ->
                    new RequestWords(
                            say("commit these offsets"),
                            say("done"),
                            "groupId,committedOffset",
                            "");
            case OFFSET_FETCH ->
                    new RequestWords(
                            say("where do I go on?"),
                            say("the committed offsets"),
                            "groupId,partitionIndexes",
                            "committedOffset");
            case LIST_OFFSETS ->
                    new RequestWords(
                            say("which offset is at this time?"),
                            say("the offset"),
                            "timestamp",
                            "offset");
            case OFFSET_FOR_LEADER_EPOCH ->
                    new RequestWords(
                            say("where does this epoch end?"),
                            say("the offset"),
                            "leaderEpoch",
                            "leaderEpoch,endOffset");
            case INIT_PRODUCER_ID ->
                    new RequestWords(
                            say("give me a producer id"),
                            say("your producer id"),
                            "transactionalId",
                            "producerId,producerEpoch");
            case END_TXN ->
                    new RequestWords(
                            say("end my transaction"),
                            say("done"),
                            "transactionalId,committed,producerEpoch",
                            "producerEpoch");
            default ->
                    ApiKeys.API_VERSIONS.name.equals(api)
                            ? new RequestWords(say("which versions?"), say("my versions"), "", "")
                            : new RequestWords(say("a request"), say("its answer"), "", "");
        };
    }

    String answerOf(Snapshot.Message message) {
        if (message.isError()) {
            return say("refused: %s", message.errorName());
        }
        return RequestApi.of(message.api()).fetches() && message.recordBytes() == 0
                ? say("nothing new")
                : answer;
    }

    List<String> fields(boolean ofAnswer) {
        return List.of((ofAnswer ? "errorCode," + answerFields : requestFields).split(","));
    }

    /// What a deciding field means; empty if its name says enough.
    static String meaningOf(String field) {
        return switch (field) {
            case "acks" -> say("-1 waits for all in-sync replicas");
            case "baseOffset" -> say("the offset of the first record");
            case "baseSequence" -> say("lets the leader find a duplicate");
            case "committedOffset" -> say("the next record to read");
            case "endOffset" -> say("where this epoch ends at the leader");
            case "fetchOffset" -> say("the first record that it wants");
            case "generationId", "memberEpoch" -> say("counts the rebalances");
            case "highWatermark" -> say("consumers read only below it");
            case "isrNodes", "isr", "newIsr" -> say("the replicas that are in sync");
            case "leader" -> say("this member computes the assignment");
            case "leaderEpoch", "currentLeaderEpoch" -> say("counts the changes of leader");
            case "leaderId" -> say("the broker that leads");
            case "nodeId" -> say("the broker that coordinates");
            case "preVote" -> say("a trial before the real vote");
            default -> "";
        };
    }
}
