package dev.vitrine.picture.frames.parts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.fault.NodeFaults;
import dev.vitrine.picture.words.FaultLabel;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// The badges for faults of a broker's disk and clock.
public record NodeBadges(List<FaultLabel> badges) {
    public static NodeBadges of(NodeFaults faults) {
        return new NodeBadges(FaultLabel.allOf(faults));
    }

    public boolean isEmpty() {
        return badges.isEmpty();
    }

    /// One short label for all faults: the only fault's name, or their number.
    public String summary() {
        return badges.size() == 1
                ? badges.getFirst().shortBadge()
                : say("%s FAULTS", badges.size());
    }

    /// The faults as part of a sentence: `disk full, clock +5 s`.
    public String text() {
        return badges.stream()
                .map(label -> label.badge().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
    }
}
