package dev.vitrine.cluster.live.time;

import java.util.concurrent.atomic.AtomicLong;

/// Counts the bytes in one direction of a connection between two nodes. The operating system has
/// the bytes that the sender has written and the receiver has not read. May be used from any
/// thread.
public final class Transit {
    /// The opening of the connection counts like this many bytes.
    public static final int OPENING = 1;

    private final AtomicLong written = new AtomicLong();
    private final AtomicLong read = new AtomicLong();
    private volatile boolean isAwaited = true;

    public void wrote(int bytes) {
        written.addAndGet(bytes);
    }

    public void read(int bytes) {
        read.addAndGet(bytes);
    }

    /// Says whether the receiver reads its socket. Behind a cut it does not.
    public void setAwaited(boolean isAwaited) {
        this.isAwaited = isAwaited;
    }

    public boolean isAwaited() {
        return isAwaited;
    }

    /// Whether the receiver has noticed the connection.
    public boolean isOpened() {
        return read.get() >= OPENING;
    }

    /// Whether the receiver will get bytes, even if no time passes in the cluster.
    public boolean isUnderWay() {
        return isAwaited && read.get() < written.get();
    }
}
