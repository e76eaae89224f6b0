package dev.vitrine.ui.side;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.ledger.LedgerPort;
import dev.vitrine.picture.details.logs.LogPort;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.export.TextExport;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.panel.OfferSource;
import dev.vitrine.ui.panel.SettingsPart;
import dev.vitrine.ui.run.RunView;

import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// What the tabs read, and what they can ask for.
///
/// @param commands runs slow reads
/// @param names what the shown lesson calls its clients
/// @param mayTravel whether a click may show another time of the run
/// @param send opens the form that sends a record, beside a button
public record Sources(
        RunView run,
        LogPort logs,
        LedgerPort ledger,
        Commands commands,
        TextExport exports,
        Supplier<OfferSource> offers,
        SettingsPart.Actions settings,
        Supplier<ShownNames> names,
        BooleanSupplier mayTravel,
        BiConsumer<TopicPartition, Node> send,
        ObservableValue<Appearance.Style> style) {
    WindowModel model() {
        return run.model();
    }

    /// The state on the stage.
    Snapshot moment() {
        return run.model().moment();
    }

    @Nullable Subject selection() {
        return run.model().selectionProperty().get();
    }

    /// The selection, or else the cluster.
    Subject subject() {
        return Objects.requireNonNullElse(selection(), new Subject.OfCluster());
    }

    void select(@Nullable Subject subject) {
        model().selectionProperty().set(subject instanceof Subject.OfCluster ? null : subject);
    }

    long runStartMs() {
        return run.travel().recording().firstMs();
    }

    /// A view that has the theme and the scale of the window.
    DrawingView viewOf(DrawingSource source, Colour ground) {
        DrawingView view = new DrawingView(source, ground);
        style.subscribe(now -> {
            view.setTheme(now.theme());
            view.setResolution(now.factor());
        });
        return view;
    }
}
