package dev.vitrine.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Base64;

/// A connection to one broker, on which one request is on the way at a time.
final class Wire implements AutoCloseable {
    static final String CLIENT_ID = "conformance";

    static final String PASSWORD = "secret";
    private static final int LOGIN_MS_MAX = 20_000;
    private static final int CORRELATION_ID = 42;

    private final Socket socket = new Socket();
    private final DataInputStream in;
    private boolean usable = true;
    private String clientId = CLIENT_ID;

    Wire(InetSocketAddress broker) throws IOException {
        socket.connect(broker);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    /// @param user who logs in with SASL/PLAIN; empty for nobody
    static Wire toSaslPort(int port, String user) throws IOException {
        Wire wire = new Wire(new InetSocketAddress("127.0.0.1", port));
        if (!user.isEmpty()) {
            byte[] message = ("\0" + user + "\0" + PASSWORD).getBytes(UTF_8);
            wire.loginStep(ApiKeys.SASL_HANDSHAKE, "mechanism", "PLAIN");
            wire.loginStep(
                    ApiKeys.SASL_AUTHENTICATE,
                    "authBytes",
                    Base64.getEncoder().encodeToString(message));
        }
        return wire;
    }

    private void loginStep(ApiKeys api, String field, String value) throws IOException {
        send(api, (short) 1, JsonNodeFactory.instance.objectNode().put(field, value));
        ObjectNode answer = answer(api, (short) 1, LOGIN_MS_MAX);
        if (answer.path("errorCode").asInt(-1) != 0) {
            throw new IllegalStateException("the login failed: " + answer);
        }
    }

    /// Whether another request can go this way.
    boolean isUsable() {
        return usable;
    }

    void send(ApiKeys api, short version, ObjectNode body) throws IOException {
        ByteBuffer bytes = Message.request(api, version).encode(body);
        RequestHeaderData header =
                new RequestHeaderData()
                        .setRequestApiKey(api.id)
                        .setRequestApiVersion(version)
                        .setCorrelationId(CORRELATION_ID)
                        .setClientId(clientId);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        short headerVersion = api.requestHeaderVersion(version);
        int size = header.size(cache, headerVersion) + bytes.remaining();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size);
        header.write(new ByteBufferAccessor(frame), cache, headerVersion);
        frame.put(bytes);
        try {
            socket.getOutputStream().write(frame.array());
        } catch (SocketException closed) {
            // The answer tells.
        }
    }

    /// Sends bytes as they are, and says in a word what comes: `answered`, `closed` or `silent`.
    String sendRaw(byte[] bytes, int waitMsMax) throws IOException {
        try {
            socket.getOutputStream().write(bytes);
        } catch (SocketException closed) {
            // What comes tells.
        }
        try {
            socket.setSoTimeout(waitMsMax);
            in.readNBytes(in.readInt());
            return "answered";
        } catch (EOFException | SocketException closed) {
            return "closed";
        } catch (SocketTimeoutException silent) {
            return "silent";
        }
    }

    /// The body of the answer; `{"closed": true}` when the broker closes the connection instead,
    /// and `{"silent": true}` when nothing comes.
    ObjectNode answer(ApiKeys api, short version, int waitMsMax) throws IOException {
        ObjectNode other = JsonNodeFactory.instance.objectNode();
        usable = false;
        try {
            socket.setSoTimeout(waitMsMax);
            ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            ResponseHeaderData header = new ResponseHeaderData();
            header.read(new ByteBufferAccessor(frame), api.responseHeaderVersion(version));
            ObjectNode body = Message.response(api, version).decode(frame);
            if (header.correlationId() != CORRELATION_ID) {
                body.put("correlationId", header.correlationId());
            }
            if (frame.hasRemaining()) {
                body.put("moreBytes", frame.remaining());
            }
            usable = true;
            return body;
        } catch (EOFException | SocketException closed) {
            return other.put("closed", true);
        } catch (SocketTimeoutException silent) {
            return other.put("silent", true);
        } catch (RuntimeException garbled) {
            return other.put("garbled", garbled.toString());
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    void setClientId(String id) {
        clientId = id;
    }
}
