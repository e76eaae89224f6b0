package dev.vitrine.cluster.live;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ReasonText;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/// Assembles the received bytes of one connection into frames: a length of four bytes, then that
/// many bytes.
final class FrameReader {
    /// How much memory is allocated for a frame before its bytes arrive. Then the buffer grows with
    /// the bytes, and at most doubles.
    static final int UNSEEN_BYTES_MAX = 16 * 1024;

    /// The memory that a frame uses besides its bytes. Without it a stream of empty frames would
    /// count as nothing.
    static final int FRAME_OVERHEAD_BYTES = 64;

    private static final int PREFIX_BYTES = 4;

    private final int frameBytesMax;
    private final ArrayDeque<ByteBuffer> frames = new ArrayDeque<>();

    /// The memory that [#frames] use.
    private long queuedBytes;

    private int prefix;
    private int prefixBytes;

    /// The incomplete frame, and how long it will be.
    private @Nullable ByteBuffer partial;

    private int partialLength;

    FrameReader(int frameBytesMax) {
        this.frameBytesMax = frameBytesMax;
    }

    /// A frame has a length that is not allowed.
    static final class Rejected extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient Reason why;

        Rejected(Reason why) {
            super(ReasonText.of(why));
            this.why = why;
        }

        Reason why() {
            return why;
        }
    }

    /// Reads everything in `chunk`. The frames have copies of its bytes.
    ///
    /// @throws Rejected when the length of a frame is negative or too large
    void accept(ByteBuffer chunk) throws Rejected {
        while (chunk.hasRemaining()) {
            ByteBuffer frame = partial;
            if (frame == null) {
                if (!readPrefix(chunk)) {
                    return;
                }
                frame =
                        ByteBuffer.allocate(
                                Math.min(
                                        partialLength,
                                        Math.max(UNSEEN_BYTES_MAX, chunk.remaining())));
            }
            int count = Math.min(partialLength - frame.position(), chunk.remaining());
            frame = withRoomFor(frame, count);
            frame.put(frame.position(), chunk, chunk.position(), count);
            frame.position(frame.position() + count);
            chunk.position(chunk.position() + count);
            if (frame.position() == partialLength) {
                frames.add(frame.flip());
                queuedBytes += FRAME_OVERHEAD_BYTES + partialLength;
                partial = null;
            } else {
                partial = frame;
            }
        }
    }

    private boolean readPrefix(ByteBuffer chunk) throws Rejected {
        while (prefixBytes < PREFIX_BYTES) {
            if (!chunk.hasRemaining()) {
                return false;
            }
            prefix = prefix << 8 | (chunk.get() & 0xff);
            prefixBytes++;
        }
        prefixBytes = 0;
        partialLength = prefix;
        if (partialLength < 0 || partialLength > frameBytesMax) {
            throw new Rejected(new Reason.FrameLengthInvalid(partialLength, frameBytesMax));
        }
        return true;
    }

    private ByteBuffer withRoomFor(ByteBuffer frame, int count) {
        int needed = frame.position() + count;
        if (needed <= frame.capacity()) {
            return frame;
        }
        long grown = Math.min(partialLength, Math.max(needed, 2L * frame.capacity()));
        return ByteBuffer.allocate((int) grown).put(frame.flip());
    }

    /// The complete frames that wait here, the next one first.
    Iterable<ByteBuffer> frames() {
        return frames;
    }

    /// The next complete frame. It stays here until [#remove].
    @Nullable ByteBuffer peek() {
        return frames.peekFirst();
    }

    ByteBuffer remove() {
        ByteBuffer frame = frames.removeFirst();
        queuedBytes -= FRAME_OVERHEAD_BYTES + frame.remaining();
        return frame;
    }

    int count() {
        return frames.size();
    }

    boolean isEmpty() {
        return frames.isEmpty();
    }

    /// The memory that all frames here use, with the incomplete one.
    long heldBytes() {
        return queuedBytes + (partial == null ? 0 : partial.capacity());
    }

    /// The memory that the complete frames use.
    long queuedBytes() {
        return queuedBytes;
    }

    void clear() {
        frames.clear();
        queuedBytes = 0;
        partial = null;
    }
}
