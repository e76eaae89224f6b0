package dev.vitrine.ui;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Reference;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.finding.FindingsFeed;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.News;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.motion.episode.EpisodePlayer;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.action.OfferActions;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.MyClusters;
import dev.vitrine.ui.course.Sessions;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.glossary.LinkedText;
import dev.vitrine.ui.glossary.SentencePhrases;
import dev.vitrine.ui.model.Catalogue;
import dev.vitrine.ui.model.NewsLessons;
import dev.vitrine.ui.model.ReferenceModel;
import dev.vitrine.ui.model.StartingPoint;
import dev.vitrine.ui.offer.Remedy;
import dev.vitrine.ui.panel.NewsBar;
import dev.vitrine.ui.panel.PhaseRow;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.TimeTravel;

import javafx.scene.Node;
import javafx.scene.layout.Region;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Fills the bar below the stage from the shown moment, and implements the bar's actions. On the
/// JavaFX thread.
final class NewsActions implements NewsBar.Actions {
    /// A replay leaves out causes that are older than this.
    private static final long CAUSES_MS_MAX = 15_000;

    /// How often the colours of the sentence are compared with the stage.
    private static final long COLOURS_MS = 500;

    /// The minimum width of the bar at which all phases have labels. In a narrower bar, only the
    /// current phase has one.
    private static final double ALL_LABELS_FROM = 1_000;

    private final NewsFeed feed = new NewsFeed();
    private final FindingsFeed findings = new FindingsFeed();
    private final RunView view;
    private final Sessions sessions;
    private final Lessons lessons;
    private final LessonList list;
    private final ViewTabs tabs;
    private final OfferActions offers;
    private final MyClusters clusters;
    private final ReferenceModel phrases = new ReferenceModel();
    private String sentence = "";
    private long colouredAtMs;
    private final EpisodePlayer episodes;
    private final PhaseRow phases;
    private final NewsBar bar;
    private final SentenceTimer timer = new SentenceTimer();

    /// The text of a phase while it is in the bar; otherwise null.
    private @Nullable PhaseText phaseText;

    private final Region pastFrame = new Region();
    private @Nullable Headline headline;
    private @Nullable GlossaryPanel glossary;
    private @Nullable Remedy remedy;
    private @Nullable List<Object> remedyOf;

    NewsActions(
            RunView view,
            Sessions sessions,
            Lessons lessons,
            LessonList list,
            ViewTabs tabs,
            OfferActions offers,
            MyClusters clusters) {
        this.offers = offers;
        this.clusters = clusters;
        this.view = view;
        this.sessions = sessions;
        this.lessons = lessons;
        this.list = list;
        this.tabs = tabs;
        episodes = view.travel().episodes();
        phases = new PhaseRow("phases", episodes);
        bar = new NewsBar(this, phases);
        pastFrame.setId("past-frame");
        pastFrame.getStyleClass().add("v-past-frame");
        pastFrame.setMouseTransparent(true);
        pastFrame.setVisible(false);
    }

    /// Makes the terms in the sentence open their entries in this glossary.
    void linkTo(GlossaryPanel panel) {
        glossary = panel;
    }

    NewsBar bar() {
        return bar;
    }

    /// The border that overlays the stage while it shows the past.
    Region pastFrame() {
        return pastFrame;
    }

    /// @param frameMs the pulse's time
    void frame(long frameMs) {
        phases.update(true, bar.getWidth() < ALL_LABELS_FROM);
        if (timer.frame(frameMs) || !Objects.equals(phaseText, episodes.text().orElse(null))) {
            show();
        }
    }

    /// Whether the sentence has been shown long enough to be read.
    boolean isRead() {
        return timer.isRead();
    }

    void show() {
        boolean followsPhase = phaseText != null;
        phaseText = episodes.text().orElse(null);
        pastFrame.setVisible(!time().isEmpty() && !view.travel().isOver());
        if (phaseText == null) {
            showHeadline(followsPhase);
        } else {
            show(phaseText);
        }
        followColours(view.model().moment().atMs());
    }

    private void show(PhaseText text) {
        var _ = timer.offer(text.text().template(), true);
        headline = null;
        remedy = null;
        remedyOf = null;
        bar.showOthers(0);
        bar.show(
                new NewsBar.State(
                        time(), say(text.text()), say(text.moreWithAside()), false, true, "", ""));
    }

    private void showHeadline(boolean followsPhase) {
        Snapshot snapshot = view.model().moment();
        List<News> all = feed.of(snapshot);
        Findings found = findings.of(snapshot);
        Headline now = Headline.of(snapshot, all, found).orElse(null);
        StartingPoint start =
                sessions.untouchedStart()
                        .filter(each -> isAsAtStart(each, snapshot, all, now))
                        .orElse(null);
        // The introductory sentences of a cluster are only placeholders, and have no minimum
        // display time.
        boolean isChosen =
                view.travel().pastMs().isPresent() && !view.travel().player().isPlaying();
        if (!timer.offer(
                start != null || now == null ? "" : now.text().template(),
                followsPhase || isChosen || now == null || episodes.isAnswering())) {
            return;
        }
        headline = start == null ? now : null;
        Finding said = headline == null ? null : headline.finding();
        bar.showOthers(
                found.all().stream()
                        .filter(each ->
                                each.kind().level() != Finding.Level.DETAIL
                                        && start == null
                                        && !each.equals(said))
                        .count());
        String time = time();
        // Offer no remedy in a puzzle, where the student wants the trouble.
        if (headline == null || !time.isEmpty() || lessons.puzzle().isShown()) {
            remedy = null;
            remedyOf = null;
        } else if (!List.of(found, headline.text(), Texts.locale()).equals(remedyOf)) {
            remedyOf = List.of(found, headline.text(), Texts.locale());
            remedy = Remedy.of(headline, found, offers.offers()).orElse(null);
        }
        String action = remedy == null ? "" : remedy.offer().text();

        if (start != null) {
            bar.show(
                    new NewsBar.State(
                            time,
                            start.about(),
                            start.hint(),
                            false,
                            false,
                            "",
                            clusters.others().isEmpty() ? "" : say("Continue my cluster")));
        } else if (now == null) {
            bar.show(
                    new NewsBar.State(
                            time,
                            snapshot.isWatched()
                                    ? say(Headline.ofWatched(snapshot))
                                    : say(
                                            all.isEmpty()
                                                    ? "No failover and no rebalance so far."
                                                    : "No problem is known."),
                            "",
                            false,
                            false,
                            "",
                            action));
        } else {
            String text =
                    view.showsSidesProperty().get()
                            ? say("Left cluster: %s", say(now.text()))
                            : say(now.text());
            bar.show(
                    new NewsBar.State(
                            time,
                            text,
                            say(now.more()),
                            canReplay(now),
                            true,
                            lesson().map(Catalogue.Entry::title).orElse(""),
                            action));
        }
    }

    /// Whether the cluster is still as its starting point created it. The first rebalances belong
    /// to the start.
    private static boolean isAsAtStart(
            StartingPoint start, Snapshot snapshot, List<News> all, @Nullable Headline now) {
        if (start == StartingPoint.EMPTY) {
            return now == null && snapshot.partitionsOfUsers().isEmpty();
        }
        Finding finding = now == null ? null : now.finding();
        return (finding == null || !finding.isStanding())
                && snapshot.clients().stream().allMatch(Snapshot.ClientView::inApp)
                && all.stream().allMatch(each -> each.kind() == News.Kind.REBALANCE);
    }

    private String time() {
        TimeTravel travel = view.travel();
        if (episodes.isReplay()) {
            return say("Slow replay");
        }
        if (travel.pastMs().isEmpty()) {
            return "";
        }
        return say(
                travel.player().isReplaying()
                        ? "Slow replay"
                        : travel.isOver() ? "Recording" : "The past");
    }

    /// Whether the recording contains the headline's news. A recording stops when it is full.
    private boolean canReplay(Headline now) {
        News news = now.news();
        return news != null
                && news.changes().getFirst().atMs() <= view.travel().recording().lastMs();
    }

    private Optional<Catalogue.Entry> lesson() {
        Catalogue all = list.catalogueProperty().get();
        return all == null
                        || headline == null
                        || lessons.puzzle().isShown()
                        || view.model().snapshot().isWatched()
                ? Optional.empty()
                : all.find(NewsLessons.idFor(headline));
    }

    @Override
    public Region sentence(String text, String style, String id) {
        sentence = text;
        phrases.coloursProperty().set(phrasesOfSentence());
        List<Reference> references = List.copyOf(phrases.coloursProperty().get().keySet());
        return glossary == null
                ? LinkedText.marked(text, style, id, references, phrases)
                : glossary.sentence(text, style, id, references, phrases);
    }

    private Map<Reference, Colour> phrasesOfSentence() {
        Finding finding = headline == null ? null : headline.finding();
        Trouble trouble = finding == null ? null : finding.trouble();
        return sentence.isEmpty()
                ? Map.of()
                : SentencePhrases.of(
                        sentence,
                        trouble == null ? null : trouble.cause(),
                        view.model().moment(),
                        view.layout()::colourOf);
    }

    /// Refreshes the sentence's colours periodically, because a subject may appear or change its
    /// colour while the sentence stays.
    private void followColours(long nowMs) {
        if (Math.abs(nowMs - colouredAtMs) >= COLOURS_MS) {
            colouredAtMs = nowMs;
            if (!phrasesOfSentence().equals(phrases.coloursProperty().get())) {
                bar.renewSentence();
            }
        }
    }

    @Override
    public void showAgain() {
        News news = headline != null && canReplay(headline) ? headline.news() : null;
        long episode =
                episodes.phase()
                        .map(each -> each.episode().id())
                        .orElse(news == null ? -1 : news.episode().orElse(-1));
        if (episode >= 0) {
            episodes.replay(episode, 0);
        } else if (news != null) {
            ClusterChange first = news.changes().getFirst();
            view.travel()
                    .player()
                    .replay(
                            CauseChain.of(view.model().snapshot().diagnostics().changes(), first)
                                    .links()
                                    .stream()
                                    .map(ClusterChange::atMs)
                                    .filter(ms -> first.atMs() - ms <= CAUSES_MS_MAX)
                                    .collect(Collectors.toCollection(TreeSet::new)));
        }
    }

    @Override
    public void why() {
        if (headline == null) {
            episodes.phase().ifPresent(each -> ask(each.episode().subjects().getFirst()));
            return;
        }
        if (headline.finding() != null) {
            ask(headline.finding().about());
        } else if (headline.news() != null) {
            tabs.askWhy(headline.news().seq());
        } else if (headline.action() != null) {
            tabs.askWhy(headline.action().seq());
        } else if (headline.outcome() != null) {
            ask(headline.outcome().subjects().getFirst());
        }
    }

    @Override
    public void showFindings() {
        ask(new Subject.OfCluster());
    }

    private void ask(Subject about) {
        view.model().selectionProperty().set(about instanceof Subject.OfCluster ? null : about);
        tabs.askWhy(about);
    }

    @Override
    public void startLesson() {
        lesson().ifPresent(entry -> lessons.start(entry.file(), 1));
    }

    @Override
    public void act(Node button) {
        if (remedy != null) {
            offers.run(new Subject.OfCluster(), remedy.offer(), button);
        } else if (!clusters.others().isEmpty()) {
            clusters.continueWith(clusters.others().getFirst().folder());
        }
    }
}
