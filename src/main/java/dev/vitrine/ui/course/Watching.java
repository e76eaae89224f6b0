package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.watch.Target;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.WatchedRun;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.panel.AddPopovers;

import javafx.scene.Node;
import javafx.stage.FileChooser.ExtensionFilter;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Asks the user for an external cluster to watch, and connects to it. The running cluster ends
/// only after the external one has answered.
public record Watching(
        FreePlay freePlay, AddPopovers popovers, FilePrompt files, Commands commands) {
    /// Any file. macOS needs the first pattern, and Linux the second for a name without a dot.
    static final ExtensionFilter SETTINGS =
            new ExtensionFilter(english("Settings of a client"), "*.*", "*");

    public void ask(Node button) {
        freePlay.modes()
                .askBeforeEnd(() ->
                        popovers.watch(
                                freePlay.sessions()
                                        .watched()
                                        .map(WatchedRun::target)
                                        .orElse(Target.of("localhost:" + ClusterSetup.KAFKA_PORT)),
                                button,
                                () -> Optional.ofNullable(files.toRead(SETTINGS)),
                                this::start));
    }

    private CompletableFuture<?> start(Target target) {
        CompletableFuture<WatchedRun> connected = commands.ask(() -> new WatchedRun(target));
        Futures.onSuccess(connected, run -> freePlay.watch(run, new EventHub()));
        return connected;
    }
}
