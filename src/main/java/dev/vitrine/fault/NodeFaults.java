package dev.vitrine.fault;

/// The faults of a node's disk and clock that are in effect. They outlive the node's process.
///
/// @param slowDiskMs how long a write takes; 0 when the disk is fast
/// @param diskFull whether the disk is full
/// @param skewMs how far the clock is ahead; negative when it is behind
/// @param wiped whether the disk was wiped after the process ended
public record NodeFaults(int slowDiskMs, boolean diskFull, long skewMs, boolean wiped) {
    public static final NodeFaults NONE = new NodeFaults(0, false, 0, false);

    public NodeFaults after(Fault.OfNode fault) {
        return switch (fault) {
            case Fault.SlowDisk(int _, int ms) -> new NodeFaults(ms, diskFull, skewMs, wiped);
            case Fault.FullDisk _ -> new NodeFaults(slowDiskMs, true, skewMs, wiped);
            case Fault.MendDisk _ -> new NodeFaults(0, false, skewMs, wiped);
            case Fault.Skew(int _, long ms) -> new NodeFaults(slowDiskMs, diskFull, ms, wiped);
            case Fault.Wipe _ -> new NodeFaults(slowDiskMs, diskFull, skewMs, true);
            case Fault.Kill _,
                    Fault.Stop _,
                    Fault.Restart _,
                    Fault.Pause _,
                    Fault.Resume _,
                    Fault.Corrupt _ ->
                    this;
        };
    }

    /// After the node has started again, with what its disk holds.
    public NodeFaults afterStart() {
        return new NodeFaults(slowDiskMs, diskFull, skewMs, false);
    }

    public boolean diskNeedsMending() {
        return slowDiskMs > 0 || diskFull;
    }
}
