package dev.vitrine.cluster.live;

import dev.vitrine.cluster.live.CapturedBytes.Frame;
import dev.vitrine.cluster.live.files.HiddenFolder;
import dev.vitrine.engine.wire.FrameSecrets;
import dev.vitrine.engine.wire.Frames;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.function.Consumer;

/// Keeps the newest requests and responses of a cluster's nodes as bytes. At first it is off.
///
/// The node that receives a request keeps it and its response, so a request between nodes is kept
/// once. Those of Vitrine's own observers are not kept, and no password, proof or data folder is.
/// May be used from any thread.
final class FrameTap {
    /// The prefix of the client ids of Vitrine's own observers, which are not shown.
    private static final byte[] HIDDEN_PREFIX = "vitrine.".getBytes(StandardCharsets.UTF_8);

    private static final int CORRELATION_ID_AT = 4;

    /// A frame whose bytes are in the ring.
    private record Kept(
            int node,
            long connection,
            int correlationId,
            boolean isAnswer,
            long atMs,
            int length,
            long position,
            int keptBytes) {
        Frame read(ByteRing from) {
            return new Frame(
                    node,
                    connection,
                    correlationId,
                    isAnswer,
                    atMs,
                    length,
                    from.read(position, keptBytes));
        }
    }

    private final ArrayDeque<Kept> frames = new ArrayDeque<>();

    /// With an array for each frame, each garbage collection under load would copy them all.
    private ByteRing bytes = new ByteRing();

    private Consumer<CapturedBytes> reader = frame -> {};
    private volatile boolean on;
    private volatile HiddenFolder folder = HiddenFolder.NONE;

    void hide(HiddenFolder folder) {
        this.folder = folder;
    }

    void turn(boolean on) {
        this.on = on;
        if (!on) {
            synchronized (frames) {
                frames.clear();
                bytes = new ByteRing();
            }
        }
    }

    /// Hands over the frames that are kept, and from now on each new one, on the nodes' threads.
    void open(Consumer<CapturedBytes> taker) {
        synchronized (frames) {
            reader = taker;
            frames.forEach(each -> taker.accept(each.read(bytes)));
        }
    }

    /// A node received a request. The frame is not changed.
    ///
    /// @return whether its response must be kept too
    boolean request(int node, long connection, long atMs, ByteBuffer frame) {
        if (!on || !Frames.isRequest(frame) || isHidden(frame)) {
            return false;
        }
        int correlationId = frame.getInt(frame.position() + CORRELATION_ID_AT);
        keep(node, connection, correlationId, false, atMs, frame, FrameSecrets::hideInRequest);
        return true;
    }

    /// A node responded to a request that was kept.
    ///
    /// @param hideSecrets changes the copy before anybody gets it
    void response(
            int node, long connection, long atMs, ByteBuffer frame, Consumer<byte[]> hideSecrets) {
        if (on && frame.remaining() >= Integer.BYTES) {
            int correlationId = frame.getInt(frame.position());
            keep(node, connection, correlationId, true, atMs, frame, hideSecrets);
        }
    }

    /// Whether a request comes from one of Vitrine's own observers.
    static boolean isHidden(ByteBuffer frame) {
        int from = frame.position() + Frames.CLIENT_ID_AT;
        if (frame.limit() - from < HIDDEN_PREFIX.length) {
            return false;
        }
        for (int i = 0; i < HIDDEN_PREFIX.length; i++) {
            if (frame.get(from + i) != HIDDEN_PREFIX[i]) {
                return false;
            }
        }
        return true;
    }

    private void keep(
            int node,
            long connection,
            int correlationId,
            boolean isAnswer,
            long atMs,
            ByteBuffer frame,
            Consumer<byte[]> hideSecrets) {
        byte[] copy = new byte[Math.min(RequestResponse.FRAME_BYTES_MAX, frame.remaining())];
        frame.get(frame.position(), copy);
        hideSecrets.accept(copy);
        folder.hideIn(copy, frame.remaining());
        Frame kept =
                new Frame(node, connection, correlationId, isAnswer, atMs, frame.remaining(), copy);
        synchronized (frames) {
            while (frames.size() == RequestResponse.FRAMES_MAX
                    || bytes.size() + copy.length > RequestResponse.BYTES_MAX) {
                bytes.removeOldest(frames.removeFirst().keptBytes);
            }
            frames.addLast(
                    new Kept(
                            node,
                            connection,
                            correlationId,
                            isAnswer,
                            atMs,
                            kept.length(),
                            bytes.add(copy),
                            copy.length));
            reader.accept(kept);
        }
    }

    /// What is kept of a request and its response.
    RequestResponse find(int node, long connection, int correlationId) {
        RequestResponse found = RequestResponse.FORGOTTEN;
        synchronized (frames) {
            Iterator<Kept> newestFirst = frames.descendingIterator();
            while (newestFirst.hasNext() && found.request() == null) {
                Kept frame = newestFirst.next();
                if (frame.correlationId == correlationId
                        && frame.connection == connection
                        && frame.node == node) {
                    found = found.with(frame.read(bytes));
                }
            }
        }
        return found;
    }
}
