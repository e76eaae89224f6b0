package dev.vitrine.ui.model;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.RecordHighlight;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The view model of the window, computed from each snapshot. Not thread-safe.
///
/// Actions use the [#snapshot]. All displayed texts and numbers come from the [#moment].
public final class WindowModel {
    /// Minimum time between two updates of the inspector while only the time passes.
    static final long INSPECT_MS = 100;

    private final ReadOnlyObjectWrapper<ClusterStatus> headline =
            new ReadOnlyObjectWrapper<>(this, "headline", ClusterStatus.of(Snapshot.EMPTY));
    private final ReadOnlyObjectWrapper<Inspection> inspection;
    private final ObjectProperty<@Nullable Subject> selection =
            new SimpleObjectProperty<>(this, "selection");
    private final ObjectProperty<RecordHighlight> marks =
            new SimpleObjectProperty<>(this, "marks", RecordHighlight.NONE);
    private final ObjectProperty<List<Fault>> faults =
            new SimpleObjectProperty<>(this, "faults", List.of());
    private Snapshot snapshot = Snapshot.EMPTY;
    private Snapshot moment = Snapshot.EMPTY;

    private Map<String, String> brokerSettings = Map.of();
    private long nowMs;
    private long momentMs;

    /// Time of the newest frame. The engine's time may be slow or paused.
    private long frameMs;

    private long inspectedAtMs = -INSPECT_MS;

    /// Whether there was a snapshot since the last update of the inspector.
    private boolean isOutdated;

    private boolean isShown = true;
    private boolean isInspected = true;

    public WindowModel() {
        inspection = new ReadOnlyObjectWrapper<>(this, "inspection", inspect());
        selection.subscribe(this::inspectNow);
    }

    /// Resets everything for another cluster.
    ///
    /// @param brokerSettings the brokers' settings at the start, by Kafka's names
    public void begin(Map<String, String> brokerSettings) {
        this.brokerSettings = new TreeMap<>(brokerSettings);
        nowMs = 0;
        selection.set(null);
        marks.set(RecordHighlight.NONE);
        faults.set(List.of());
        show(Snapshot.EMPTY, 0);
        inspectNow();
        inspectedAtMs = frameMs - INSPECT_MS;
    }

    /// Clears the highlighted records, and a selected message or frame. Their offsets and numbers
    /// mean something else in another run.
    public void changeRun() {
        marks.set(RecordHighlight.NONE);
        if (selection.get() instanceof Subject.OfMessage
                || selection.get() instanceof Subject.OfFrame) {
            selection.set(null);
        }
    }

    /// The engine's time of the snapshot.
    public long nowMs() {
        return nowMs;
    }

    /// Takes the next snapshot, and uses it as the state on the stage too.
    ///
    /// @param nowMs the engine's time
    public void show(Snapshot next, long nowMs) {
        show(next, next, nowMs, nowMs);
    }

    /// Takes the next snapshot.
    ///
    /// @param drawn the state on the stage
    /// @param nowMs the engine's time of `next`
    /// @param drawnMs the engine's time of `drawn`
    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    public void show(Snapshot next, Snapshot drawn, long nowMs, long drawnMs) {
        momentMs = Math.max(drawnMs, drawn.atMs());
        this.nowMs = Math.max(nowMs, next.atMs());
        snapshot = next;
        boolean isNew = drawn != moment;
        moment = drawn;
        if (isShown) {
            headline.set(ClusterStatus.of(drawn));
        }
        isOutdated = true;
        if (isInspected && isNew) {
            inspectNow();
        }
        inspectWhenDue();
    }

    /// @param isShown whether the headline follows the snapshots
    public void setShown(boolean isShown) {
        this.isShown = isShown;
    }

    /// @param follows whether the inspection follows the snapshots
    public void setInspected(boolean follows) {
        boolean begins = follows && !isInspected;
        isInspected = follows;
        if (begins) {
            inspectNow();
        }
    }

    /// Called at each frame of the animation. Updates the inspector if that is due.
    ///
    /// @param atMs the time of a clock that never stops
    public void frame(long atMs) {
        frameMs = atMs;
        inspectWhenDue();
    }

    /// Computes all texts again, in another language.
    public void renew() {
        headline.set(ClusterStatus.of(moment));
        inspectNow();
    }

    private void inspectWhenDue() {
        if (isInspected && isOutdated && frameMs - inspectedAtMs >= INSPECT_MS) {
            inspectNow();
        }
    }

    private void inspectNow() {
        inspectedAtMs = frameMs;
        isOutdated = false;
        Inspection next = inspect();
        if (!next.equals(inspection.get())) {
            inspection.set(next);
        }
    }

    private Inspection inspect() {
        return new Inspector(moment, momentMs, brokerSettings, faults.get()).of(selection.get());
    }

    /// The engine's time of the [#moment].
    public long momentMs() {
        return momentMs;
    }

    /// The state of the cluster at the shown time.
    public Snapshot snapshot() {
        return snapshot;
    }

    /// The state on the stage. It is behind the [#snapshot] while records travel.
    public Snapshot moment() {
        return moment;
    }

    public ReadOnlyObjectProperty<ClusterStatus> headlineProperty() {
        return headline.getReadOnlyProperty();
    }

    /// The details of the selection.
    public ReadOnlyObjectProperty<Inspection> inspectionProperty() {
        return inspection.getReadOnlyProperty();
    }

    /// The selected item of the window; null for none.
    public ObjectProperty<@Nullable Subject> selectionProperty() {
        return selection;
    }

    /// Records that are highlighted in all drawings.
    public ObjectProperty<RecordHighlight> marksProperty() {
        return marks;
    }

    /// The active lasting faults.
    public ReadOnlyObjectProperty<List<Fault>> faultsProperty() {
        return faults;
    }

    public void showFaults(List<Fault> now) {
        if (!now.equals(faults.get())) {
            faults.set(now);
        }
    }

    /// The frame that a key delivers: the selected one, else the one held for the longest time;
    /// null for none.
    public FrameTraffic.@Nullable Held frameToDeliver() {
        FrameTraffic traffic = snapshot.traffic();
        return selection.get() instanceof Subject.OfFrame(long frame)
                        && traffic.frame(frame) != null
                ? traffic.frame(frame)
                : traffic.oldestHeld();
    }

    /// The node that keys act on: the selected broker, or the broker of the selected replica; -1
    /// for none.
    public int selectedNode() {
        return switch (selection.get()) {
            case Subject.OfNode(int node) -> node;
            case Subject.OfReplica(String _, int _, int node) -> node;
            case null -> -1;
            case Subject.OfTopic _,
                    Subject.OfPartition _,
                    Subject.OfClient _,
                    Subject.OfGroup _,
                    Subject.OfMember _,
                    Subject.OfMessage _,
                    Subject.OfFrame _,
                    Subject.OfCluster _ ->
                    -1;
        };
    }

    /// The selected client or member, if it runs in this process.
    public Optional<String> selectedClient() {
        Stream<String> names =
                switch (selection.get()) {
                    case Subject.OfClient(String name) -> Stream.of(name);
                    case Subject.OfMember(String group, String id) ->
                            Stream.ofNullable(snapshot.group(group))
                                    .flatMap(each -> each.members().stream())
                                    .filter(each -> each.memberId().equals(id))
                                    .map(Snapshot.MemberView::clientId);
                    case null, default -> Stream.empty();
                };
        return names.flatMap(name -> Stream.ofNullable(snapshot.client(name)))
                .filter(each -> each.inApp() && each.isHere())
                .map(Snapshot.ClientView::name)
                .findFirst();
    }

    /// Selects the broker `step` positions further in the order of ids, wrapping around. If none is
    /// selected, selects the first broker for a positive step, and otherwise the last.
    public void selectBroker(int step) {
        List<Integer> ids =
                snapshot.nodes().stream().filter(NodeView::broker).map(NodeView::id).toList();
        if (ids.isEmpty()) {
            return;
        }
        int at = ids.indexOf(selectedNode());
        int next = at < 0 ? (step > 0 ? 0 : ids.size() - 1) : Math.floorMod(at + step, ids.size());
        selection.set(new Subject.OfNode(ids.get(next)));
    }
}
