package dev.vitrine.broker.api;

import dev.vitrine.env.Invariant;
import dev.vitrine.wire.Frames;

import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// One request on its way through a node, from its frame to the frame of its answer.
public final class ApiRequest {
    /// Sends the answer. It keeps no records of the body: their memory is reused.
    public interface Answer {
        /// @param body the response, or null when the protocol has none (a produce with acks=0)
        void send(ApiRequest call, @Nullable ApiMessage body);

        /// Closes the connection instead.
        void closeConnection(ApiRequest call);
    }

    private final Frames.Request request;
    private final long connection;
    private final String address;
    private final Answer answer;
    private boolean answered;
    private Errors refusal = Errors.NONE;
    private Runnable whenAbandoned = () -> {};

    /// @param address where the client connected from, `127.0.0.1:43210`
    public ApiRequest(Frames.Request request, long connection, String address, Answer answer) {
        this.request = request;
        this.connection = connection;
        this.address = address;
        this.answer = answer;
    }

    public Frames.Request request() {
        return request;
    }

    public short version() {
        return request.version();
    }

    public long connection() {
        return connection;
    }

    /// The client id; empty when the client has none.
    public String clientId() {
        String clientId = request.clientId();
        return clientId == null ? "" : clientId;
    }

    /// The client's host as in group descriptions, `/127.0.0.1`.
    public String host() {
        int colon = address.lastIndexOf(':');
        return "/" + (colon < 0 ? address : address.substring(0, colon));
    }

    public <T extends ApiMessage> T body(Class<T> type) {
        return type.cast(request.body());
    }

    public void reply(ApiMessage body) {
        answerOnce(body);
    }

    /// Completes the request without a response.
    public void replyNothing() {
        answerOnce(null);
    }

    /// Completes the request by closing the connection.
    public void closeConnection() {
        Invariant.check(
                !answered, "a call is answered once", request.api(), request.correlationId());
        answered = true;
        answer.closeConnection(this);
    }

    /// The same for a request that has no answer and failed for good. Only an event has the error.
    public void closeConnection(Errors why) {
        refusal = why;
        closeConnection();
    }

    /// The error for which the connection is closed; `NONE` if there is none to report.
    public Errors refusal() {
        return refusal;
    }

    /// Sets the action to run if the client disconnects before the answer.
    public void whenAbandoned(Runnable action) {
        whenAbandoned = action;
    }

    /// The client has disconnected.
    public void abandon() {
        if (!answered) {
            whenAbandoned.run();
        }
    }

    private void answerOnce(@Nullable ApiMessage body) {
        Invariant.check(
                !answered, "a call is answered once", request.api(), request.correlationId());
        answered = true;
        answer.send(this, body);
    }
}
