package dev.vitrine.ui.side;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.groups.OwnersPicture;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.words.Explanation;
import dev.vitrine.picture.words.Link;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.ui.model.ConfigWarnings;
import dev.vitrine.ui.model.GroupTables;
import dev.vitrine.ui.model.Inspection;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.theme.Styles;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/// What the selection is, how it is, why, and what the user can do. The answer comes first, then
/// the actions, a picture, labelled values and tables, and last the folded parts.
final class DetailsTab extends ScrollPane implements SidePanel.Content {
    /// The least time of the cluster between two answers about one subject.
    private static final long ANSWER_MS = 1_000;

    private final Sources sources;
    private final Label title = PanelParts.text("", Styles.TITLE);
    private final Label kind = PanelParts.label("", Styles.MUTED);
    private final AnswerBox answer;
    private final ActionRow actions;
    private final FlowPane warnings = new FlowPane(6, 6);
    private final ReplicasPart replicas;
    private final DetailsPicture owners;
    private final TableColumnBox ownerTables;
    private final DetailGrid values;
    private final TableColumnBox tables;
    private final DetailFolds folds;
    private final VBox column = new VBox();

    private Subject subject = new Subject.OfCluster();
    private List<ConfigWarnings.Warning> warned = List.of();

    /// Finds the change that the answer explains; null while it explains the selection.
    private @Nullable Function<List<ClusterChange>, Optional<CauseChain>> question;

    /// Kept when the snapshots no longer have its changes.
    private @Nullable CauseChain chain;

    /// The cluster's time of the answer, or -1 if a new one is due; and of the last update.
    private long answeredAtMs = -1;

    private long shownMs;

    /// The part to scroll to after the next layout.
    private @Nullable Place wanted;

    DetailsTab(
            Sources sources,
            Consumer<Link> open,
            BiConsumer<RecordHighlight, List<RecordFate>> onFates) {
        this.sources = sources;
        answer = new AnswerBox(open);
        actions = new ActionRow(sources.offers().get());

        replicas = new ReplicasPart(sources, open);
        owners = new DetailsPicture(sources, new OwnersPicture(sources::runStartMs), open);
        ownerTables = new TableColumnBox(open);
        values = new DetailGrid(open);
        tables = new TableColumnBox(open);
        folds = new DetailFolds(sources, open, onFates);
        setId("inspector");
        title.setId("inspector-title");

        warnings.setId("findings");
        kind.setMinWidth(USE_PREF_SIZE);
        HBox head = new HBox(8, title, kind);
        head.setAlignment(Pos.BASELINE_LEFT);
        column.getStyleClass().add("v-side-column");
        column.getChildren()
                .addAll(
                        head,
                        answer,
                        actions,
                        warnings,
                        replicas,
                        owners,
                        ownerTables,
                        values,
                        tables,
                        folds);
        getStyleClass().add(PanelStyles.QUIET);
        setContent(column);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        sources.model().inspectionProperty().subscribe(this::show);
        folds.begin();
    }

    /// Explains a change in place of the selection, until something else is selected.
    void explain(Function<List<ClusterChange>, Optional<CauseChain>> find) {
        question = find;
        chain = null;
        answeredAtMs = -1;
        answer.begin(/* unfolds= */ true);
        setVvalue(0);
        update();
    }

    void explainSelection() {
        question = null;
        answeredAtMs = -1;
        answer.begin(/* unfolds= */ false);
    }

    /// Unfolds a part, and scrolls to it.
    void reveal(Place place) {
        follow();
        explainSelection();
        answer.begin(place == Place.DETAILS);
        folds.foldOf(place).ifPresent(fold -> fold.setExpanded(true));
        setVvalue(0);
        wanted = place;
    }

    private void follow() {
        if (!subject.equals(sources.subject())) {
            subject = sources.subject();
            wanted = null;
            explainSelection();
            folds.begin();
            setVvalue(0);
        }
    }

    @Override
    public void update() {
        follow();
        Snapshot now = sources.moment();
        Mentions mentions = new Mentions(now);
        if (question != null) {
            chain =
                    question.apply(sources.model().snapshot().diagnostics().changes())
                            .orElse(chain);
        }
        long nowMs = sources.model().momentMs();
        // While the cluster runs, an answer stays long enough to be read.
        if (answeredAtMs < 0 || nowMs <= shownMs || nowMs - answeredAtMs >= ANSWER_MS) {
            answeredAtMs = nowMs;
            answer.show(
                    question == null ? Explanation.of(subject, now) : Explanation.of(chain, now),
                    mentions);
        }
        shownMs = nowMs;
        actions.show(subject);
        boolean hasReplicas = sources.model().inspectionProperty().get().partition() != null;
        PanelParts.show(replicas, hasReplicas);
        if (hasReplicas) {
            replicas.update();
        }
        GroupView group =
                subject instanceof Subject.OfClient ? null : OwnersPicture.groupOf(subject, now);
        PanelParts.show(owners, group != null);
        if (group != null) {
            owners.update();
        }
        ownerTables.show(
                group == null
                        ? List.of()
                        : new GroupTables(group, sources.model().momentMs()).all(),
                mentions);
        folds.update();
        scrollToWanted();
    }

    /// A picture gets its height only after its first layout.
    private void scrollToWanted() {
        Fold fold =
                wanted == null ? null : folds.foldOf(wanted).filter(Fold::isVisible).orElse(null);
        if (fold != null && getHeight() > 0) {
            wanted = null;
            applyCss();
            layout();
            folds.update();
            layout();
            double beyond = column.getHeight() - getViewportBounds().getHeight();
            setVvalue(
                    beyond <= 0
                            ? 0
                            : Math.min(1, (folds.getLayoutY() + fold.getLayoutY()) / beyond));
        }
    }

    /// The values change in the same frame as the stage.
    private void show(Inspection inspection) {
        Mentions mentions = new Mentions(sources.moment());
        title.setText(inspection.title());
        // A broker and the cluster have their kind in their title.
        boolean isNamed =
                sources.selection() != null && !(sources.selection() instanceof Subject.OfNode);
        kind.setText(isNamed ? inspection.kind() : "");

        values.show(inspection.details(), mentions);
        tables.show(inspection.tables(), mentions);
        if (!inspection.findings().equals(warned)) {
            warned = inspection.findings();
            warnings.getChildren().setAll(warned.stream().map(DetailsTab::chip).toList());
        }
        PanelParts.show(warnings, !warned.isEmpty());
    }

    private static Label chip(ConfigWarnings.Warning warning) {
        Label chip = PanelParts.label(warning.text(), Styles.CHIP, Styles.WARNING);
        chip.setTooltip(new Tooltip(warning.consequence()));
        chip.setAccessibleText(warning.text() + ". " + warning.consequence());
        return chip;
    }
}
