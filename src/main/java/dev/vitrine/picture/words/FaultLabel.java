package dev.vitrine.picture.words;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.NodeFaults;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;

import java.util.ArrayList;
import java.util.List;

/// The texts for a fault of a node's disk or clock.
///
/// @param id the prefix of the badge's id
/// @param badge the text on the stage: `SLOW DISK 50 ms`
/// @param shortBadge used where `badge` does not fit: `SLOW DISK`
/// @param detail the row in the inspector
public record FaultLabel(String id, String badge, String shortBadge, Detail detail) {
    public static List<FaultLabel> allOf(NodeFaults faults) {
        List<FaultLabel> labels = new ArrayList<>();
        if (faults.wiped()) {
            labels.add(
                    new FaultLabel(
                            "wiped-",
                            say("DISK WIPED"),
                            say("DISK WIPED"),
                            row(say("Disk"), say("wiped"), say("all data is gone"))));
        }
        faults.lasting().forEach(fault -> labels.add(of(fault)));
        return labels;
    }

    private static FaultLabel of(Fault.OfMachine fault) {
        return switch (fault) {
            case Fault.FullDisk _ ->
                    new FaultLabel(
                            "disk-full-",
                            say("DISK FULL"),
                            say("DISK FULL"),
                            row(say("Disk"), say("full"), say("writes fail")));
            case Fault.SlowDisk(int _, int ms) ->
                    new FaultLabel(
                            "slow-disk-",
                            say("SLOW DISK %s ms", ms),
                            say("SLOW DISK"),
                            row(say("Disk"), say("slow"), say("a write takes %s ms", ms)));
            case Fault.Skew(int _, long ms) -> {
                String duration = Fault.Skew.duration(ms).toString();
                yield new FaultLabel(
                        "clock-",
                        say("CLOCK %s", (ms > 0 ? "+" : "−") + duration),
                        say("CLOCK"),
                        row(say("Clock"), duration, say(ms > 0 ? "ahead" : "behind")));
            }
            case Fault.Wipe _, Fault.MendDisk _, Fault.Corrupt _ ->
                    throw new IllegalArgumentException(fault.text() + " does not last");
        };
    }

    private static Detail row(String name, String value, String note) {
        return new Detail(name, value, note, Severity.WARNING);
    }
}
