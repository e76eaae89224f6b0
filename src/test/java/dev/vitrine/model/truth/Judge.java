package dev.vitrine.model.truth;

import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.news.News;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.truth.SeenRun.Moment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Compares what the window says with the witness, look by look. The same looks and expectations
/// always give the same objections.
final class Judge {
    static final long LOOK_MS = 470;

    /// A statement may be false for fewer looks in a row: the witness, the clients and the events
    /// are read at slightly different moments.
    static final int FALSE_LOOKS = 4;

    static final Claims CLAIMS = new Claims();

    /// What must be so at a look.
    enum Expected {
        /// The sentence below the stage has a form.
        SENTENCE,
        /// Any statement has a form.
        STATEMENT,
        /// The sentence has turned to something that happened from a time on.
        ANSWER,
        /// No trouble has this cause.
        CAUSE_GONE,
        /// The inspector counts exactly the records that the logs lack.
        ALL_LOSSES,
        /// No problem is left, and each new leader had its sentence.
        QUIET
    }

    /// @param value the form, the time or the cause; otherwise empty
    record Expectation(Expected kind, String value) {}

    record Step(Look look, Screen.Picture picture, List<Expectation> expectations) {}

    final List<Step> steps = new ArrayList<>();
    final Set<String> kindsMet = new TreeSet<>();
    private final Screen screen;
    private final Map<String, Integer> falseLooks = new HashMap<>();
    private final Map<String, Integer> differentLooks = new HashMap<>();
    private final LastingHarms harms = new LastingHarms();
    private final OtherWay otherWay = new OtherWay();
    private final EpisodeWitness episodes = new EpisodeWitness();
    private final Map<String, String> objections = new LinkedHashMap<>();
    private Set<Statement> said = Set.of();
    private Moment last;
    private long newestSentenceMs;

    Judge(SeenRun run) {
        screen = new Screen(run);
    }

    /// @return what the window says
    Set<Statement> look(Moment now, Screen.Picture picture) {
        if (steps.isEmpty() || steps.getLast().picture() != picture) {
            screen.choose(picture);
        }
        steps.add(new Step(now.look(), picture, new ArrayList<>()));
        last = now;
        checkSound(now);
        checkComplete(now);
        checkTallies(now);
        checkGuesses(now);
        episodes.take(now.events(), now.truth().history);
        episodes.objections(now.shown()).forEach(what -> object("phase", what, now.truth()));
        episodes.unexplained(now.shown())
                .forEach(what ->
                        object("episode", "not in exactly one episode: " + what, now.truth()));
        otherWay.take(now.events());
        otherWay.objection(now.shown()).ifPresent(what -> object("other way", what, now.truth()));
        newestSentenceMs = Math.max(newestSentenceMs, screen.sentenceMs());
        return said;
    }

    List<String> objections() {
        return List.copyOf(objections.values());
    }

    /// Whether it is so at the last look.
    boolean holds(Expectation it) {
        return switch (it.kind()) {
            case SENTENCE -> screen.sentence().matches(it.value());
            case STATEMENT -> said.stream().anyMatch(each -> each.text().matches(it.value()));
            case ANSWER -> newestSentenceMs >= Long.parseLong(it.value());
            case ALL_LOSSES ->
                    shownLosses()
                            == last.truth()
                                    .sent
                                    .missing(
                                            each -> !RandomStudent.isOutside(each.id().producer()));
            case CAUSE_GONE ->
                    Findings.of(last.shown()).troubles().stream()
                            .noneMatch(each ->
                                    each.cause() != null
                                            && each.cause().text().toString().equals(it.value()));
            case QUIET -> problems().isEmpty();
        };
    }

    /// Objects unless it is so at the last look.
    void expect(Expectation it) {
        steps.getLast().expectations().add(it);
        if (!holds(it)) {
            object(
                    it.toString(),
                    "not so: %s; but: %s; problems: %s"
                            .formatted(it, screen.sentence(), problems()),
                    last.truth());
        }
        if (it.kind() == Expected.QUIET) {
            checkNews(last);
        }
    }

    private long shownLosses() {
        return said.stream()
                .filter(each ->
                        each.kind().equals("inspector OfCluster")
                                && each.text().startsWith("Lost: "))
                .mapToLong(each -> Long.parseLong(each.text().split("\\D+")[1]))
                .sum();
    }

    private List<String> problems() {
        return Findings.of(last.shown()).all().stream()
                .filter(each -> each.isProblem() && !outlastsRepairs(each, last.truth()))
                .map(each -> each.evidence().toString())
                .toList();
    }

    private void object(String key, String what, Witness truth) {
        objections.computeIfAbsent(
                key,
                _ ->
                        "WRONG %s, at %s. The truth:%n  %s"
                                .formatted(what, truth.nowMs % 1_000_000, truth));
    }

    private void checkSound(Moment now) {
        Set<String> wrong = new HashSet<>();
        said = screen.read(now.shown());
        for (Statement each : said) {
            kindsMet.add(Claims.kindOf(each));
            CLAIMS.objection(each, now.truth())
                    .ifPresent(why -> {
                        if (wrong.add(each.key())
                                && falseLooks.merge(each.key(), 1, Integer::sum) == FALSE_LOOKS) {
                            object(
                                    each.key(),
                                    "%s: %s \"%s\" %s"
                                            .formatted(why, each.kind(), each.text(), each.about()),
                                    now.truth());
                        }
                    });
        }
        falseLooks.keySet().retainAll(wrong);
    }

    private void checkTallies(Moment now) {
        Map<String, String> differences =
                now.truth().history.tallies.differences(now.shown(), now.truth());
        differentLooks.keySet().retainAll(differences.keySet());
        differences.forEach((key, what) -> {
            if (differentLooks.merge(key, 1, Integer::sum) == 2 * FALSE_LOOKS) {
                object("tally " + key, what, now.truth());
            }
        });
    }

    /// A guess belongs in *Why?*.
    private void checkGuesses(Moment now) {
        if (screen.sentence().contains(", or ")) {
            object("guess", "the sentence guesses: " + screen.sentence(), now.truth());
        }
    }

    private void checkComplete(Moment now) {
        harms.look(now.shown(), screen.firstLine(), now.truth())
                .forEach((key, what) -> object(key, what, now.truth()));
    }

    /// Nothing undoes a past harm, and a slow consumer stays slow while it runs. Only a reset mends
    /// a commit beyond the end. No follower can copy a leader's corrupt batch.
    private static boolean outlastsRepairs(Finding problem, Witness truth) {
        Trouble trouble = problem.trouble();
        Cause cause = trouble == null ? null : trouble.cause();
        return (trouble != null && trouble.isPast())
                || (cause != null
                        && cause.kind() == Cause.Kind.CLIENT_SLOW
                        && cause.subjects().getFirst() instanceof Subject.OfClient(String slow)
                        && truth.running().contains(slow))
                || (cause != null
                        && cause.kind() == Cause.Kind.HOT_KEY
                        && !truth.running().isEmpty())
                || problem.kind() == Finding.Kind.COMMIT_BEYOND_END
                || (problem.kind() == Finding.Kind.TOO_FEW_IN_SYNC
                        && truth.history.has(
                                "did corrupt " + truth.partition("orders-0").leader() + " .*"));
    }

    private void checkNews(Moment now) {
        List<News> all = new NewsFeed().of(now.shown());
        for (RawHistory.Fact change : now.truth().history.leaderChanges) {
            if (change.atMs() > now.shown().diagnostics().changes().getFirst().atMs()
                    && change.atMs() < now.shown().atMs() - LOOK_MS
                    && all.stream()
                            .filter(each -> each.kind().isOfLeader())
                            .flatMap(each -> each.changes().stream())
                            .noneMatch(each ->
                                    Math.abs(each.atMs() - change.atMs()) < LOOK_MS
                                            && each.text().contains(change.what()))) {
                object("news", "no sentence on the new leader: " + change, now.truth());
            }
        }
    }
}
