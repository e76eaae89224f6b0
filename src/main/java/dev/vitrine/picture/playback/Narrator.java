package dev.vitrine.picture.playback;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.finding.FindingsFeed;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.News;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.playback.Sentence.Kind;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.support.text.Texts;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Chooses the one sentence on the screen. During an episode the phase speaks. Otherwise the
/// [Direction.Screen] decides what is said.
final class Narrator {
    /// The phase that speaks.
    ///
    /// @param right its text in a second cluster; null if that has no such phase
    record Speaker(PhaseText text, @Nullable PhaseText right) {}

    private record Input(
            @Nullable Speaker speaker, Direction direction, boolean hasSides, Locale language) {}

    private final NewsFeed feed = new NewsFeed();
    private final FindingsFeed findings = new FindingsFeed();
    private final WelcomeAnswer welcome = new WelcomeAnswer(feed, findings);
    private final SentenceTimer timer = new SentenceTimer();
    private Sentence sentence = Sentence.NONE;
    private Snapshot seen = Snapshot.EMPTY;
    private @Nullable Input last;

    /// A trial reports only news from this sequence number on.
    private long newsFrom;

    /// Whether the sentence has been shown long enough to be read.
    boolean isRead() {
        return timer.isRead();
    }

    /// @param speaker null if no phase speaks
    /// @param isUrgent whether the sentence answers the viewer, and so need not wait
    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    Sentence tell(Frame frame, @Nullable Speaker speaker, Direction direction, boolean isUrgent) {
        Input input = new Input(speaker, direction, frame.right() != null, Texts.locale());
        boolean isDue = frame.frameMs() != DrawingInput.NO_PULSE && timer.frame(frame.frameMs());
        Snapshot now = frame.snapshot();
        if (!isDue && now == seen && input.equals(last)) {
            return sentence;
        }
        boolean isNewScreen = last == null || last.direction.screen() != direction.screen();
        boolean mayReplace = isUrgent || isNewScreen || sentence.kind() == Kind.PHASE;
        if (isNewScreen && direction.screen() == Direction.Screen.TRIAL) {
            newsFrom = feed.of(now).stream().mapToLong(News::seq).max().orElse(-1) + 1;
        }
        seen = now;
        last = input;
        if (direction.screen() == Direction.Screen.WELCOME) {
            sentence = welcome.take(now, speaker == null ? null : speaker.text, direction.names());
        } else if (speaker != null) {
            sentence = ofPhase(speaker, input);
        } else if (direction.screen() == Direction.Screen.FREE_PLAY) {
            ofFreePlay(now, input, mayReplace).ifPresent(next -> sentence = next);
        } else if (direction.screen() == Direction.Screen.TRIAL) {
            ofTrial(now, input, mayReplace).ifPresent(next -> sentence = next);
        } else {
            sentence = Sentence.NONE;
        }
        return sentence;
    }

    private Sentence ofPhase(Speaker speaker, Input input) {
        var _ = timer.offer(speaker.text.text().template(), true);
        ShownNames names = input.direction.names();
        String text = say(names.in(speaker.text.text()));
        String right = speaker.right == null ? "" : say(names.in(speaker.right.text()));
        if (input.hasSides && !right.equals(text)) {
            return new Sentence(
                    Kind.PHASE,
                    say("Left cluster: %s", text),
                    right.isEmpty() ? more(speaker.text, input) : say("Right cluster: %s", right));
        }
        return new Sentence(Kind.PHASE, text, more(speaker.text, input));
    }

    private static String more(PhaseText text, Input input) {
        boolean knowsGroups = input.direction.knows(Term.CONSUMER_GROUP);
        return say(input.direction.names().in(knowsGroups ? text.moreWithAside() : text.more()));
    }

    /// @return empty while the sentence before has to stay
    private Optional<Sentence> ofFreePlay(Snapshot now, Input input, boolean mayReplace) {
        List<News> all = feed.of(now);
        Findings found = findings.of(now);
        Headline headline = Headline.of(now, all, found).orElse(null);
        Direction.Start start = input.direction.start();
        boolean introduces = start != null && isAsAtStart(start, now, all, headline);
        // An introduction has no minimum time on the screen.
        if (!timer.offer(
                introduces || headline == null ? "" : headline.text().template(),
                mayReplace || headline == null)) {
            return Optional.empty();
        } else if (start != null && introduces) {
            return Optional.of(new Sentence(Kind.INTRODUCTION, start.about(), start.hint()));
        } else if (headline != null) {
            return Optional.of(of(headline, found, input));
        }
        String calm =
                now.isWatched()
                        ? say(Headline.ofWatched(now))
                        : say(
                                all.isEmpty()
                                        ? "No failover and no rebalance so far."
                                        : "No problem is known.");
        return Optional.of(new Sentence(Kind.NEWS, calm, "", null, found));
    }

    /// Whether the cluster is still as its start has created it. The first rebalances belong to the
    /// start.
    private static boolean isAsAtStart(
            Direction.Start start, Snapshot now, List<News> all, @Nullable Headline headline) {
        if (start.about().isEmpty()) {
            return false;
        } else if (start.isEmpty()) {
            return headline == null && now.partitionsOfUsers().isEmpty();
        }
        Finding finding = headline == null ? null : headline.finding();
        return (finding == null || !finding.isStanding())
                && now.clients().stream().allMatch(Snapshot.ClientView::inApp)
                && all.stream().allMatch(each -> each.kind() == News.Kind.REBALANCE);
    }

    /// @return empty while the sentence before has to stay
    private Optional<Sentence> ofTrial(Snapshot now, Input input, boolean mayReplace) {
        Direction direction = input.direction;
        List<News> news =
                feed.of(now).stream()
                        .filter(each -> each.seq() >= newsFrom && isKnown(each.about(), direction))
                        .toList();
        List<Finding> found =
                findings.of(now)
                        .only(each ->
                                (each.isStanding() || each.kind() == Finding.Kind.REBALANCING)
                                        && isKnown(each.about(), direction));
        Optional<Headline> headline = Headline.among(now, news, found);
        return timer.offer(headline.map(it -> it.text().template()).orElse(""), mayReplace)
                ? Optional.of(headline.map(it -> of(it, null, input)).orElse(Sentence.NONE))
                : Optional.empty();
    }

    private static boolean isKnown(Subject about, Direction direction) {
        return switch (about) {
            case Subject.OfGroup _ -> direction.knows(Term.CONSUMER_GROUP);
            case Subject.OfPartition _, Subject.OfReplica _ ->
                    direction.knows(Term.LEADER) || direction.knows(Term.RETENTION);
            default -> true;
        };
    }

    /// A lesson leaves out the second line, which may have terms that it has not explained.
    private static Sentence of(Headline headline, @Nullable Findings found, Input input) {
        ShownNames names = input.direction.names();
        String text = say(names.in(headline.text()));
        return new Sentence(
                Kind.NEWS,
                input.hasSides ? say("Left cluster: %s", text) : text,
                input.direction.isOfLesson() ? "" : say(names.in(headline.more())),
                headline,
                found);
    }
}
