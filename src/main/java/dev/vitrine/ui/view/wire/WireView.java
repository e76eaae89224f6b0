package dev.vitrine.ui.view.wire;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.engine.frame.DecodedFrame;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.words.FrameText;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.view.View;

import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Shows one request and its response, field by field and byte by byte. That is the selected
/// request, else the newest finished client request that began before the current second, so that
/// the picture does not change too fast to read.
public final class WireView implements View {
    private static final long NEWEST_STAYS_MS = 1_000;

    /// Access to the captured bytes.
    public interface Bytes {
        /// The captured bytes of a request and its response.
        ///
        /// @param node the node that received the request, or at which the request is held
        /// @param connection the number of the connection at that node
        RequestResponse of(int node, long connection, int correlationId);
    }

    /// A decoded request and response.
    ///
    /// @param held the held frame; null for a request that a node received
    /// @param previous the previous request with the same client, node and API, if it is still kept
    record Decoded(
            Message message,
            @Nullable Held held,
            @Nullable RequestResponse exchange,
            @Nullable DecodedFrame request,
            @Nullable DecodedFrame answer,
            @Nullable DecodedFrame previous,
            List<FieldRows.Row> requestRows,
            List<FieldRows.Row> answerRows) {}

    private final Bytes bytes;
    private @Nullable ToggleGroup sides;
    private final WireViewState viewState = new WireViewState();
    private @Nullable Decoded decoded;
    private Runnable onChange = () -> {};

    public WireView(Bytes bytes) {
        this.bytes = bytes;
    }

    @Override
    public String id() {
        return "wire";
    }

    @Override
    public String title() {
        return say("Wire");
    }

    @Override
    public String purpose() {
        return say("One request and its response, field by field and byte by byte");
    }

    @Override
    public String describe(Snapshot snapshot) {
        Decoded shown = decoded;
        return shown == null
                ? say("Wire: no request yet")
                : say("Wire: %s", WireDrawing.text(shown.message));
    }

    /// Shows the request, the response or the differences.
    public void show(WireSide side) {
        viewState.show(side);
        ToggleGroup group = sides;
        if (group != null) {
            group.getToggles().stream()
                    .filter(toggle -> toggle.getUserData() == side)
                    .forEach(toggle -> toggle.setSelected(true));
        }
        onChange.run();
    }

    /// Marks the bytes from `from` (inclusive) to `to` (exclusive), and their fields.
    public void mark(int from, int to) {
        viewState.choose(new WireViewState.Range(from, to));
        onChange.run();
    }

    @Override
    public List<Node> tools() {
        ToggleGroup group = new ToggleGroup();
        List<Node> tools = new ArrayList<>();
        for (WireSide side : WireSide.values()) {
            ToggleButton button = new ToggleButton();
            LiveText.keep(button.textProperty(), side::title);
            button.setId("wire-" + side.name().toLowerCase(Locale.ROOT));
            button.setUserData(side);
            button.setToggleGroup(group);
            button.setSelected(viewState.side() == side);
            button.setOnAction(event -> show(side));
            if (side == WireSide.DIFFERENCE) {
                LiveText.setTip(
                        button,
                        english(
                                "Changes since the previous request with the same client,"
                                        + " broker and API"));
            }
            tools.add(button);
        }
        sides = group;
        return tools;
    }

    @Override
    public void onChange(Runnable redraw) {
        onChange = redraw;
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        if (input.selection() instanceof Subject.OfFrame(long number)) {
            return drawHeld(number, input, measure);
        }
        Message message = message(input);
        if (message == null) {
            decoded = null;
            return WireDrawing.nothing(input, measure);
        }
        Decoded known = decoded;
        if (known != null && known.message.seq() != message.seq()) {
            viewState.resetForNewFrame();
        }
        if (known == null || !known.message.equals(message)) {
            known = decode(message, input.snapshot());
            decoded = known;
        }
        return new WireDrawing(known, viewState, input, measure).draw();
    }

    /// Draws a held frame; after its release, the last known state.
    private Drawing drawHeld(long number, DrawingInput input, TextMeasure measure) {
        Held frame = input.snapshot().traffic().frame(number);
        Decoded known = decoded;
        boolean isKnown = known != null && known.held != null && known.held.frame() == number;
        if (!isKnown && frame == null) {
            decoded = null;
            return WireDrawing.nothing(input, measure);
        }
        if (known == null || !isKnown || (frame != null && !frame.equals(known.held))) {
            if (!isKnown) {
                viewState.resetForNewFrame();
            }
            known = decode(Objects.requireNonNull(frame));
            decoded = known;
            if (!isKnown) {
                show(frame.isAnswer() ? WireSide.RESPONSE : WireSide.REQUEST);
            }
        }
        return new WireDrawing(known, viewState, input, measure).draw();
    }

    private Decoded decode(Held frame) {
        RequestResponse exchange =
                bytes.of(frame.node(), frame.connection(), frame.correlationId());
        DecodedFrame request = exchange.decodedRequest();
        DecodedFrame answer = exchange.decodedResponse();
        return new Decoded(
                FrameText.asMessage(frame, exchange),
                frame,
                exchange,
                request,
                answer,
                null,
                request == null ? List.of() : FieldRows.of(request),
                answer == null ? List.of() : FieldRows.of(answer));
    }

    private @Nullable Message message(DrawingInput input) {
        Snapshot snapshot = input.snapshot();
        if (input.selection() instanceof Subject.OfMessage(long seq)) {
            Message selected = snapshot.message(seq);
            if (selected != null) {
                return selected;
            }
            if (decoded != null && decoded.message.seq() == seq) {
                // The snapshot no longer has the selected request, but this view does.
                return decoded.message;
            }
        }
        List<Message> all =
                snapshot.messages().isEmpty() ? snapshot.nodeMessages() : snapshot.messages();
        long before = input.nowMs() - Math.floorMod(input.nowMs(), NEWEST_STAYS_MS);
        Message newest = null;
        for (Message each : all.reversed()) {
            newest = newest == null ? each : newest;
            if (each.outcome() != RequestOutcome.WAITING && each.atMs() < before) {
                return each;
            }
        }
        return newest;
    }

    private Decoded decode(Message message, Snapshot snapshot) {
        RequestResponse exchange = bytes(message);
        DecodedFrame request = exchange.decodedRequest();
        DecodedFrame answer = exchange.decodedResponse();
        Message previous = previous(message, snapshot);
        return new Decoded(
                message,
                null,
                exchange,
                request,
                answer,
                previous == null ? null : bytes(previous).decodedRequest(),
                request == null ? List.of() : FieldRows.of(request),
                answer == null ? List.of() : FieldRows.of(answer));
    }

    private RequestResponse bytes(Message message) {
        return bytes.of(message.to(), message.connection(), message.correlationId());
    }

    /// The previous request with the same client, node and API.
    private static @Nullable Message previous(Message message, Snapshot snapshot) {
        boolean ofNode = message.fromNode() >= 0;
        List<Message> all = ofNode ? snapshot.nodeMessages() : snapshot.messages();
        for (Message each : all.reversed()) {
            if (each.seq() < message.seq()
                    && each.to() == message.to()
                    && each.api().equals(message.api())
                    && each.from().equals(message.from())) {
                return each;
            }
        }
        return null;
    }

    @Override
    public boolean hovered(@Nullable DrawnElement element) {
        return viewState.point(
                element != null && element.value() instanceof WireViewState.Range range
                        ? range
                        : null);
    }

    @Override
    public boolean pressed(DrawnElement element) {
        if (!(element.value() instanceof WireViewState.Range range)) {
            return false;
        }
        viewState.choose(range);
        return true;
    }

    @Override
    public boolean moved(Gesture gesture) {
        return switch (gesture.kind()) {
            case SCROLL -> viewState.scroll(gesture.x(), gesture.dy());
            case HOME -> viewState.scrollTo(0);
            case END -> viewState.scrollTo(Integer.MAX_VALUE);
            case DRAG, ZOOM -> false;
        };
    }

    /// Names of topics by their ids, as the snapshot has them.
    static Map<String, String> topicNames(Snapshot snapshot) {
        Map<String, String> names = new TreeMap<>();
        snapshot.topics().forEach(topic -> names.put(topic.topicId(), topic.name()));
        return names;
    }
}
