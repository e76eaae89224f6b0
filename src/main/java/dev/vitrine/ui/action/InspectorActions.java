package dev.vitrine.ui.action;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.Administrator.Setting;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action.Configure;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.model.Futures;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.panel.InspectorPanel;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.Undo;
import dev.vitrine.ui.view.logs.LogPort;
import dev.vitrine.ui.view.logs.RecordActions;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Reads records and settings for the inspector, and changes settings.
public record InspectorActions(WindowModel model, CurrentSession current, RecordActions records)
        implements InspectorPanel.Actions {
    private static final int NEWEST_MAX = 6;

    @Override
    public LogPort logs() {
        return current.logs();
    }

    @Override
    public CompletableFuture<List<Setting>> settings(Owner owner) {
        return current.ask(now -> now.settings(owner), List.of());
    }

    @Override
    public CompletableFuture<?> set(Owner owner, Setting setting, @Nullable String value) {
        String name = setting.name();
        // A setting that a broker reads only at its start has no default to return to, only an
        // earlier value.
        boolean hasBefore = setting.isOwn() || (setting.readOnly() && !setting.value().isEmpty());
        String before = hasBefore ? setting.value() : null;
        return current.attempt(
                say("Change %s", name),
                now -> now.perform(new Configure(owner, name, value)),
                new Undo.Step(
                        say("%s is %s again", name, setting.value()),
                        now -> now.perform(new Configure(owner, name, before))));
    }

    @Override
    public CompletableFuture<List<RecordRow>> newest(TopicPartition id) {
        PartitionView view = model.snapshot().partition(id.topic(), id.partition());
        if (view == null || view.isOffline()) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("Partition " + id + " has no leader now."));
        }
        long high = view.highWatermark();
        CompletableFuture<List<RecordRow>> newest = new CompletableFuture<>();
        Futures.whenDone(
                current.logs().read(id, view.leader(), Math.max(0, high - NEWEST_MAX), NEWEST_MAX),
                (stretch, failure) -> {
                    if (failure != null) {
                        // Not thenApply: a dependent future would wrap the exception and hide its
                        // message.
                        newest.completeExceptionally(failure);
                    } else {
                        newest.complete(
                                stretch.rows().stream()
                                        .filter(row -> row.offset() < high)
                                        .toList()
                                        .reversed());
                    }
                });
        return newest;
    }
}
