package dev.vitrine.run;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.model.projection.snapshot.Episode;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Lists all episodes of a recorded run. A snapshot has only the newest ones.
public final class RunEpisodes {
    private RunEpisodes() {}

    /// Oldest first. It is slow.
    public static List<Episode> of(Recording run) {
        NavigableMap<Long, Episode> all = new TreeMap<>();
        long moment = run.size();
        while (true) {
            List<Episode> known = run.at(moment).diagnostics().episodes();
            known.forEach(each -> all.putIfAbsent(each.id(), each));
            // The episodes before these are over when half of these have begun.
            long earlier =
                    known.size() < Episode.EPISODES_MAX
                            ? moment
                            : known.get(known.size() / 2).phases().getFirst().first().events() - 1;
            if (earlier >= moment) {
                return List.copyOf(all.values());
            }
            moment = earlier;
        }
    }
}
