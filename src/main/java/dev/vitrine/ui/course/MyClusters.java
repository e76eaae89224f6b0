package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.run.saved.ClusterFile;
import dev.vitrine.run.saved.KeptCluster;
import dev.vitrine.run.saved.KeptClusters;
import dev.vitrine.run.saved.StoredCluster;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.UnsavedWork;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.Session;

import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.stage.FileChooser.ExtensionFilter;

import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Continues, saves, opens and deletes the clusters of free play. On the JavaFX thread.
public final class MyClusters {
    private static final ExtensionFilter FILES =
            new ExtensionFilter(english("Vitrine cluster"), "*" + ClusterFile.SUFFIX);

    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT)
                    .withZone(ZoneId.systemDefault());
    private static final int TOPICS_NAMED_MAX = 3;

    private final Optional<KeptClusters> kept;
    private final Sessions sessions;
    private final FreePlay freePlay;
    private final CurrentSession current;
    private final FilePrompt files;
    private final Commands commands;
    private final Notifications notifications;
    private final ObservableList<KeptClusters.Entry> others = FXCollections.observableArrayList();

    public MyClusters(
            ClusterChoice choice,
            FreePlay freePlay,
            CurrentSession current,
            FilePrompt files,
            Commands commands,
            Notifications notifications) {
        this.kept = choice.kept();
        this.sessions = freePlay.sessions();
        this.freePlay = freePlay;
        this.current = current;
        this.files = files;
        this.commands = commands;
        this.notifications = notifications;
        sessions.setOnStarted(this::list);
    }

    /// The kept clusters except the running one, newest first.
    public ObservableList<KeptClusters.Entry> others() {
        return others;
    }

    public void list() {
        kept.ifPresent(all ->
                commands.ask(
                        all::list,
                        found -> {
                            Path running = sessions.kept().map(KeptCluster::folder).orElse(null);
                            List<KeptClusters.Entry> now =
                                    found.stream()
                                            .filter(each -> !each.folder().equals(running))
                                            .toList();
                            if (!now.equals(others)) {
                                others.setAll(now);
                            }
                        }));
    }

    public static String title(KeptClusters.Entry entry) {
        String topics =
                entry.topics().stream()
                        .limit(TOPICS_NAMED_MAX)
                        .collect(
                                Collectors.joining(
                                        ", ",
                                        "",
                                        entry.topics().size() > TOPICS_NAMED_MAX ? ", …" : ""));
        return DATE.format(entry.usedAt())
                + " · "
                + (topics.isEmpty() ? "" : topics + " · ")
                + Math.ceilDiv(entry.bytes(), 1 << 20)
                + " MB";
    }

    /// Continues a kept cluster. Ends the running cluster only if the folder is not in use and has
    /// a valid plan.
    public void continueWith(Path folder) {
        commands.ask(
                () -> {
                    try (KeptCluster free = KeptCluster.take(folder)) {
                        return free.plan();
                    }
                },
                _ -> freePlay.continueWith(StoredCluster.kept(folder)));
    }

    public void delete(Path folder) {
        commands.ask(
                () -> {
                    KeptClusters.delete(folder);
                    return folder;
                },
                _ -> list());
    }

    public void save() {
        current.whenReady(now -> {
            if (now.plan().isEmpty()) {
                notifications.info(say("Only a cluster of free play can be saved."));
                return;
            }
            Path to = files.toWrite(OutputKind.CLUSTER, FILES, "my" + ClusterFile.SUFFIX);
            if (to != null) {
                notifications.progress(say("Saving %s …", to.getFileName()));
                Futures.whenDone(
                        current.attempt(on -> write(on, to)),
                        (_, failure) -> {
                            notifications.progressEnded();
                            if (failure == null) {
                                notifications.info(say("Saved: %s", to));
                            } else {
                                notifications.error(String.valueOf(failure.getMessage()));
                            }
                        });
            }
        });
    }

    private static void write(Session from, Path to) {
        ClusterFile.save(from.cluster(), from.plan().orElseThrow(), to);
    }

    /// Represents the running cluster of free play as a source of unsaved work.
    public UnsavedWork.Source running() {
        return new UnsavedWork.Source() {
            @Override
            public Optional<String> failure() {
                return sessions.whyNotSaved()
                        .map(why ->
                                say("Your changes to this cluster are lost when it ends. %s", why));
            }

            @Override
            public void save() {
                Session now = current.session();
                if (now != null && now.whyNotSaved().isPresent()) {
                    now.changePlan(UnaryOperator.identity());
                }
            }

            @Override
            public UnsavedWork.Copy copy() {
                Session now = Objects.requireNonNull(current.session());
                return folder -> {
                    Path to = WholeFile.unusedName(folder, "cluster-unsaved", ClusterFile.SUFFIX);
                    write(now, to);
                    return List.of(to);
                };
            }
        };
    }

    /// @param otherwise runs if the cluster cannot be opened; the error is shown
    public void open(Path from, Runnable otherwise) {
        notifications.progress(say("Opening %s …", from.getFileName()));
        commands.ask(
                () -> StoredCluster.open(from, kept),
                opened -> {
                    notifications.progressEnded();
                    freePlay.continueWith(opened);
                },
                failure -> {
                    otherwise.run();
                    notifications.failed(failure);
                });
    }
}
