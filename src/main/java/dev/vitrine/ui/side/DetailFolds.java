package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.ledger.LedgerPicture;
import dev.vitrine.picture.details.transactions.TransactionsPicture;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.words.Link;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.picture.words.SubjectText;
import dev.vitrine.ui.model.ClusterTables;
import dev.vitrine.ui.model.DetailPart;
import dev.vitrine.ui.model.QuorumTables;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.panel.SettingsPart;
import dev.vitrine.ui.theme.LiveText;

import javafx.scene.control.Button;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The last parts of *Details*. Each is shown for the subjects that have it.
final class DetailFolds extends VBox {
    private final Sources sources;
    private final Map<Fold, Predicate<Snapshot>> folds = new LinkedHashMap<>();
    private final Consumer<Link> open;

    /// @param onFates receives the records of a count that the user has clicked
    DetailFolds(
            Sources sources,
            Consumer<Link> open,
            BiConsumer<RecordHighlight, List<RecordFate>> onFates) {
        this.sources = sources;
        this.open = open;
        addLedger(onFates);
        SentenceBox account = new SentenceBox(open);
        account.setId("inspector-account");
        Supplier<List<String>> lines = () -> sources.model().inspectionProperty().get().account();
        add(
                new Fold(
                        Place.ACCOUNT,
                        english("What the brokers have seen of it"),
                        () -> account.show(lines.get(), "v-cause", new Mentions(sources.moment())),
                        account),
                _ -> !lines.get().isEmpty());
        DetailsPicture transactions =
                new DetailsPicture(sources, new TransactionsPicture(sources::runStartMs), open);
        add(
                new Fold(
                        Place.TRANSACTIONS,
                        english("Transactions"),
                        transactions::update,
                        transactions),
                now -> !TransactionsPicture.of(sources.selection(), now).isEmpty());
        addTables(
                Place.QUORUM,
                english("Quorum of the controllers"),
                now -> new QuorumTables(now, sources.model().momentMs()).part(),
                now -> isOfCluster(now) || QuorumTables.isVoter(sources.selection(), now));
        addTables(
                Place.CHECKS,
                english("Checks"),
                now -> new ClusterTables(now, sources.model().momentMs()).checks(),
                this::isOfCluster);
        addTables(
                Place.METRICS,
                english("Metrics"),
                now -> new ClusterTables(now, sources.model().momentMs()).metrics(),
                this::isOfCluster);
        SettingsPart settings = new SettingsPart(sources.settings());
        add(
                new Fold(
                        Place.SETTINGS,
                        english("Settings"),
                        () -> settings.show(owner()),
                        settings),
                _ -> owner() != null);
    }

    private void addLedger(BiConsumer<RecordHighlight, List<RecordFate>> onFates) {
        DetailsPicture picture =
                new DetailsPicture(sources, new LedgerPicture(sources.ledger(), onFates), open);
        Button audit = new Button();
        audit.setId("ledger-audit");
        audit.getStyleClass().add(PanelStyles.SMALL);
        LiveText.setText(audit, english("Check the logs now"));
        LiveText.setTip(
                audit,
                english(
                        "Reads the partitions again to find lost and duplicate records."
                                + " This also happens after each election or truncation."));
        audit.setOnAction(_ -> sources.ledger().audit());
        add(
                new Fold(
                        Place.LEDGER,
                        english("What became of the records"),
                        picture::update,
                        picture,
                        audit),
                now -> LedgerPicture.has(sources.selection(), sources.ledger().report(), now));
    }

    private void addTables(
            Place place,
            String english,
            Function<Snapshot, DetailPart> part,
            Predicate<Snapshot> isThere) {
        SentenceBox notes = new SentenceBox(open);
        TableColumnBox tables = new TableColumnBox(open);
        Runnable fill =
                () -> {
                    Mentions mentions = new Mentions(sources.moment());
                    DetailPart now = part.apply(sources.moment());
                    notes.show(now.sentences(), "v-cause", mentions);
                    tables.show(now.tables(), mentions);
                };
        add(new Fold(place, english, fill, notes, tables), isThere);
    }

    private void add(Fold fold, Predicate<Snapshot> isThere) {
        folds.put(fold, isThere);
        getChildren().add(fold);
    }

    /// A watched cluster does not tell its internal state.
    private boolean isOfCluster(Snapshot now) {
        return sources.selection() == null && !now.isWatched();
    }

    /// The owner whose settings are read; null for none. A broker must be running to answer.
    private @Nullable Owner owner() {
        Snapshot now = sources.model().snapshot();
        Owner owner = now.isWatched() ? null : SettingsPart.ownerOf(sources.selection());
        if (owner instanceof Owner.Broker(int id)) {
            NodeView node = now.node(id);
            boolean answers =
                    node != null
                            && node.broker()
                            && node.isUp()
                            && node.state() != Snapshot.NodeState.PAUSED;
            return answers ? owner : null;
        }
        return owner;
    }

    /// Unfolds what tells most about a new selection: the records and transactions of a client, the
    /// account of a user's program, and the quorum of the active controller. The settings stay as
    /// the user has left them.
    void begin() {
        Subject selection = sources.selection();
        for (Fold fold : folds.keySet()) {
            switch (fold.place) {
                case LEDGER, TRANSACTIONS ->
                        fold.setExpanded(selection instanceof Subject.OfClient);
                case ACCOUNT ->
                        fold.setExpanded(
                                SubjectText.clientsOf(sources.subject(), sources.moment()).stream()
                                        .map(sources.moment()::client)
                                        .anyMatch(client -> client != null && !client.inApp()));
                case QUORUM ->
                        fold.setExpanded(
                                selection instanceof Subject.OfNode(int node)
                                        && node == sources.moment().controller().node());
                default -> {}
            }
        }
    }

    void update() {
        folds.forEach((fold, isThere) -> fold.update(isThere.test(sources.moment())));
    }

    Optional<Fold> foldOf(Place place) {
        return folds.keySet().stream().filter(each -> each.place == place).findFirst();
    }
}
