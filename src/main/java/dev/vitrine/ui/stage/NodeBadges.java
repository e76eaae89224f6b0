package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.fault.Fault;
import dev.vitrine.fault.NodeFaults;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// The badges for faults of a broker's disk and clock.
record NodeBadges(List<Badge> badges) {
    /// @param id the prefix of its element's id
    /// @param text `SLOW DISK 50 ms`
    /// @param fewer `SLOW DISK`
    record Badge(String id, String text, String fewer) {}

    static NodeBadges of(NodeFaults faults) {
        List<Badge> badges = new ArrayList<>();
        if (faults.wiped()) {
            badges.add(new Badge("wiped-", say("DISK WIPED"), say("DISK WIPED")));
        }
        if (faults.diskFull()) {
            badges.add(new Badge("disk-full-", say("DISK FULL"), say("DISK FULL")));
        }
        if (faults.slowDiskMs() > 0) {
            String words = say("SLOW DISK %s ms", faults.slowDiskMs());
            badges.add(new Badge("slow-disk-", words, say("SLOW DISK")));
        }
        if (faults.skewMs() != 0) {
            String way = faults.skewMs() > 0 ? "+" : "−";
            String words = say("CLOCK %s%s", way, Fault.Skew.duration(faults.skewMs()));
            badges.add(new Badge("clock-", words, say("CLOCK")));
        }
        return new NodeBadges(badges);
    }

    boolean isEmpty() {
        return badges.isEmpty();
    }

    /// A short text for all of them.
    String summary() {
        return badges.size() == 1 ? badges.getFirst().fewer() : say("%s FAULTS", badges.size());
    }

    /// As part of a sentence: `disk full, clock +5 s`.
    String text() {
        return badges.stream()
                .map(badge -> badge.text().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
    }
}
