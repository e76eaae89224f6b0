package dev.vitrine.model.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The faults of a node's disk and clock that are in effect. They outlive the node's process.
///
/// @param lasting the faults that last until a repair, the oldest first
/// @param wiped whether the disk was wiped after the process ended
public record NodeFaults(List<Fault.OfMachine> lasting, boolean wiped) {
    public static final NodeFaults NONE = new NodeFaults(List.of(), false);

    public NodeFaults {
        lasting = List.copyOf(lasting);
    }

    public NodeFaults after(Fault.OfMachine fault) {
        List<Fault.OfMachine> now = new ArrayList<>(lasting);
        now.removeIf(fault::ends);
        if (fault.end() != null) {
            now.add(fault);
        }
        return new NodeFaults(now, wiped || fault instanceof Fault.Wipe);
    }

    /// The state after the node has started again: the lasting faults stay, and `wiped` is reset.
    public NodeFaults afterStart() {
        return new NodeFaults(lasting, false);
    }

    /// How long a write takes; 0 when the disk is fast.
    public int slowDiskMs() {
        return find(Fault.SlowDisk.class).map(Fault.SlowDisk::ms).orElse(0);
    }

    public boolean diskFull() {
        return find(Fault.FullDisk.class).isPresent();
    }

    /// How far the clock is ahead; negative when it is behind.
    public long skewMs() {
        return find(Fault.Skew.class).map(Fault.Skew::ms).orElse(0L);
    }

    public boolean diskNeedsMending() {
        return slowDiskMs() > 0 || diskFull();
    }

    private <T> Optional<T> find(Class<T> kind) {
        return lasting.stream().filter(kind::isInstance).map(kind::cast).findFirst();
    }
}
