package dev.vitrine.picture.words;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.QuorumStatus;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// What has happened to a subject, newest first: episodes, actions and changes, one line each.
public record History(Snapshot now, Subject about, Filter filter) {
    /// @param text a line must contain it
    /// @param withMetadata whether the records of the controllers' log are listed too
    public record Filter(String text, boolean problemsOnly, boolean withMetadata) {
        public static final Filter NONE = new Filter("", false, false);
    }

    /// @param term Kafka's name for it; may be empty
    public record Entry(long atMs, Severity severity, String text, String term, Source source) {}

    public sealed interface Source {}

    public record OfActivity(ActivityLine line) implements Source {}

    public record OfEpisode(long id) implements Source {}

    public record OfMetadata(long offset) implements Source {}

    /// @param titles names an episode
    public List<Entry> entries(Function<Episode, String> titles) {
        List<Entry> all = new ArrayList<>();
        for (Episode each : now.diagnostics().episodes()) {
            if (takesPart(about, each, now)) {
                Severity severity =
                        each.kind() == Episode.Kind.FAILOVER ? Severity.WARNING : Severity.PLAIN;
                Source source = new OfEpisode(each.id());
                all.add(new Entry(each.beganAtMs(), severity, titles.apply(each), "", source));
            }
        }
        for (ActivityLine each : now.activity()) {
            String text = say(each.message());
            if (concerns(each.about(), text)) {
                all.add(new Entry(each.atMs(), each.severity(), text, "", new OfActivity(each)));
            }
        }
        for (QuorumStatus.Record each : now.diagnostics().quorum().records()) {
            if (filter.withMetadata && concerns(each.about(), each.text())) {
                String term =
                        say("%s at offset %s, epoch %s", each.type(), each.offset(), each.epoch());
                Source source = new OfMetadata(each.offset());
                all.add(new Entry(each.atMs(), Severity.PLAIN, each.text(), term, source));
            }
        }
        all.sort(Comparator.comparingLong(Entry::atMs));
        String sought = filter.text.strip().toLowerCase(Locale.ROOT);
        return all.reversed().stream()
                .filter(each ->
                        !filter.problemsOnly
                                || each.severity == Severity.WARNING
                                || each.severity == Severity.BAD)
                .filter(each -> (each.text + each.term).toLowerCase(Locale.ROOT).contains(sought))
                .toList();
    }

    private boolean concerns(Subject subject, String text) {
        return SubjectText.includes(about, subject, now)
                || new Mentions(now)
                        .in(text).stream()
                                .anyMatch(each ->
                                        each.link() instanceof Link.ToSubject(Subject named)
                                                && SubjectText.includes(about, named, now));
    }

    public static Optional<Episode> newestEpisodeOf(Subject subject, Snapshot now) {
        return now.diagnostics().episodes().reversed().stream()
                .filter(each -> takesPart(subject, each, now))
                .findFirst();
    }

    /// Whether an episode is about a subject, moves it, or has a step that the subject takes.
    public static boolean takesPart(Subject subject, Episode episode, Snapshot now) {
        return Stream.concat(
                        episode.subjects().stream(),
                        episode.phases().stream()
                                .flatMap(phase ->
                                        Stream.concat(
                                                phase.actors().stream(),
                                                phase.moves().stream().map(Episode.Move::subject))))
                .anyMatch(each -> SubjectText.includes(subject, each, now));
    }
}
