package dev.vitrine.cli;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.News;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Prints the news of a watched cluster, and each finding when it begins.
final class WatchedSentences {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());

    private final PrintWriter out;
    private final Projector projector = Projector.forFindings();
    private final NewsFeed news = new NewsFeed();
    private Set<Object> said = Set.of();
    private long saidSeq = -1;
    private boolean hasBegun;

    WatchedSentences(PrintWriter out) {
        this.out = out;
    }

    void print(List<Event> poll) {
        poll.forEach(projector::apply);
        Snapshot now = projector.snapshot();
        if (now.isWatched() && !hasBegun) {
            hasBegun = true;
            print(now, Headline.ofWatched(now).toString());
        }
        for (News each : news.of(now)) {
            if (each.seq() > saidSeq) {
                saidSeq = each.seq();
                print(now, each.text().toString());
            }
        }
        Set<Object> holding = new HashSet<>();
        for (Finding each : Findings.of(now).all()) {
            Object key = List.of(each.kind(), each.subjects(), each.evidence().template());
            holding.add(key);
            if (!said.contains(key)) {
                print(now, each.evidence() + " " + each.secondLine());
            }
        }
        said = holding;
    }

    /// Anybody can choose the name of a client, so it must not control the terminal.
    private void print(Snapshot now, String sentence) {
        out.println(
                TIME.format(Instant.ofEpochMilli(now.atMs()))
                        + " "
                        + sentence.strip().replaceAll("\\p{Cc}", "?"));
    }
}
