package dev.vitrine.ui.frame;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Reference;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.News;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.playback.Sentence;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.ReferenceModel;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.action.OfferActions;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.MyClusters;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.glossary.LinkedText;
import dev.vitrine.ui.glossary.SentencePhrases;
import dev.vitrine.ui.model.NewsLessons;
import dev.vitrine.ui.offer.Remedy;
import dev.vitrine.ui.panel.NewsBar;
import dev.vitrine.ui.panel.PhaseRow;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.side.Place;

import javafx.scene.Node;
import javafx.scene.layout.Region;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Fills the bar below the stage from the shown frame, and implements the bar's actions. On the
/// JavaFX thread.
public final class NewsActions implements NewsBar.Actions {
    /// A replay leaves out causes that are older than this.
    private static final long CAUSES_MS_MAX = 15_000;

    /// How often the colours of the sentence are compared with the stage.
    private static final long COLOURS_MS = 500;

    private final RunView view;

    private final Lessons lessons;
    private final LessonList list;
    private final ViewTabs tabs;
    private final OfferActions offers;
    private final MyClusters clusters;
    private final ReferenceModel phrases = new ReferenceModel();
    private String sentence = "";
    private long colouredAtMs;
    private final Playback playback;
    private final PhaseRow phases;
    private final NewsBar bar;
    private Sentence said = Sentence.NONE;
    private final Region pastFrame = new Region();
    private @Nullable Headline headline;
    private @Nullable GlossaryPanel glossary;
    private @Nullable Remedy remedy;
    private @Nullable List<Object> remedyOf;

    public NewsActions(
            RunView view,
            Lessons lessons,
            LessonList list,
            ViewTabs tabs,
            OfferActions offers,
            MyClusters clusters) {
        this.offers = offers;
        this.clusters = clusters;
        this.view = view;

        this.lessons = lessons;
        this.list = list;
        this.tabs = tabs;
        playback = view.playback();
        phases =
                new PhaseRow("phases", playback, this::why, () -> tabs.side().open(Place.MESSAGES));
        bar = new NewsBar(this, phases);
        pastFrame.setId("past-frame");
        pastFrame.getStyleClass().add("v-past-frame");
        pastFrame.setMouseTransparent(true);
        pastFrame.setVisible(false);
    }

    /// Makes the terms in the sentence open their entries in this glossary.
    public void linkTo(GlossaryPanel panel) {
        glossary = panel;
    }

    public NewsBar bar() {
        return bar;
    }

    /// The border that overlays the stage while it shows the past.
    Region pastFrame() {
        return pastFrame;
    }

    /// Call it for each frame.
    @SuppressWarnings("ReferenceEquality") // An unchanged sentence is the same object.
    public void follow(Frame frame) {
        phases.show(frame.phases());
        if (frame.sentence() != said) {
            show();
        }
    }

    public void show() {
        said = playback.frame().sentence();
        headline = said.headline();
        phases.offerWhy(said.kind() == Sentence.Kind.PHASE);
        String time = time();
        pastFrame.setVisible(!time.isEmpty() && !view.travel().isOver());
        Findings found = said.findings();
        Finding stated = headline == null ? null : headline.finding();
        boolean hasOtherFindings =
                found != null
                        && found.all().stream()
                                .anyMatch(each ->
                                        each.kind().level() != Finding.Level.DETAIL
                                                && !each.equals(stated));
        // Offer no remedy in a puzzle, where the student wants the trouble.
        if (headline == null || found == null || !time.isEmpty() || lessons.puzzle().isShown()) {
            remedy = null;
            remedyOf = null;
        } else if (!List.of(found, headline.text(), Texts.locale()).equals(remedyOf)) {
            remedyOf = List.of(found, headline.text(), Texts.locale());
            remedy = Remedy.of(headline, found, offers.offers()).orElse(null);
        }
        bar.show(
                new NewsBar.State(
                        time,
                        said.text(),
                        said.more(),
                        headline != null && canReplay(headline),
                        headline != null,
                        hasOtherFindings,
                        lesson().map(Catalogue.Entry::title).orElse(""),
                        action()));
        followColours(view.model().moment().atMs());
    }

    private String action() {
        if (said.kind() == Sentence.Kind.INTRODUCTION && !clusters.others().isEmpty()) {
            return say("Continue my cluster");
        }
        return remedy == null ? "" : remedy.offer().text();
    }

    private String time() {
        if (playback.isReplay()) {
            return say("Slow replay");
        }
        return playback.isPast() ? say(view.travel().isOver() ? "Recorded run" : "The past") : "";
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

    public boolean canShowAgain() {
        return phase().isPresent() || (headline != null && canReplay(headline));
    }

    @Override
    public void showAgain() {
        News news = headline != null && canReplay(headline) ? headline.news() : null;
        long episode =
                phase().map(each -> each.episode().id())
                        .orElse(news == null ? -1 : news.episode().orElse(-1));
        if (episode >= 0) {
            playback.showAgain(episode);
        } else if (news != null) {
            ClusterChange first = news.changes().getFirst();
            playback.replay(
                    CauseChain.of(view.model().snapshot().diagnostics().changes(), first)
                            .links()
                            .stream()
                            .map(ClusterChange::atMs)
                            .filter(ms -> first.atMs() - ms <= CAUSES_MS_MAX)
                            .collect(Collectors.toCollection(TreeSet::new)));
        }
    }

    private Optional<ShownPhase> phase() {
        return Optional.ofNullable(playback.frame().phase());
    }

    @Override
    public void why() {
        if (headline == null) {
            phase().ifPresent(each -> ask(each.episode().subjects().getFirst()));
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
        tabs.askWhy();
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
