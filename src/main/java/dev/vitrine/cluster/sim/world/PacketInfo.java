package dev.vitrine.cluster.sim.world;

import dev.vitrine.engine.env.Listener;
import dev.vitrine.engine.env.Peer;
import dev.vitrine.engine.env.PortKind;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.fault.Route;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/// The properties of a packet that determine which faults of its link affect it. Its ends are those
/// of a [Route].
///
/// @param apiKey Kafka's number of the API, -1 when unknown
/// @param isAnswer whether the packet is a response
record PacketInfo(int apiKey, LinkEnd from, LinkEnd to, boolean toController, boolean isAnswer) {
    /// A packet without a frame: only a cut stops it.
    static final PacketInfo NONE = new PacketInfo(-1, LinkEnd.ANY, LinkEnd.ANY, false, false);

    /// The properties of a frame from one end of a connection. A response belongs to the API of the
    /// last request that its sender received, since a node handles one request of a connection at a
    /// time.
    static PacketInfo of(ByteBuffer frame, SimSocket sender, LinkEnd to) {
        LinkEnd from = sender.machine().end();
        return switch (sender.peer()) {
            case Peer.Inbound(Listener at, String _, PortKind _) ->
                    new PacketInfo(sender.servedApi(), from, to, at == Listener.CONTROLLER, true);
            case Peer.Outbound(int _, Listener at) ->
                    new PacketInfo(apiOf(frame), from, to, at == Listener.CONTROLLER, false);
        };
    }

    /// The API in a request's header.
    static int apiOf(ByteBuffer request) {
        return request.remaining() < Short.BYTES ? -1 : request.getShort(request.position());
    }

    private LinkEnd asker() {
        return isAnswer ? to : from;
    }

    private LinkEnd asked() {
        return isAnswer ? from : to;
    }

    /// Whether its request or response is affected by faults on a route.
    boolean isOn(Route route) {
        return !equals(NONE)
                && (route.equals(Route.ALL)
                        || route.holds(apiKey, asker(), asked(), toController, isAnswer));
    }

    boolean isHeld(Links links) {
        return links.isHeld(apiKey, asker(), asked(), toController, isAnswer);
    }

    Fault.@Nullable Delay delayedBy(Links links) {
        return links.delay(apiKey, from, to, toController);
    }

    boolean isDropped(Links links) {
        return links.drop(apiKey, from, to, toController) != null;
    }
}
