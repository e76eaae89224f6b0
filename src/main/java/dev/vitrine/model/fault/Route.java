package dev.vitrine.model.fault;

import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/// Selects the frames from one link end to another, of one API or of all.
///
/// @param api Kafka's name in upper case, `FETCH`; empty for all
/// @param toController whether the route includes only frames to the controller listener. If false,
///   a route with an API includes only frames to the broker listener, because voters fetch the
///   metadata log from the controller listener. A route without an API then includes both.
/// @param partition a name such as `orders-0`, if the route is only the part of a follower's
///   fetches that asks for this partition. Such a route includes no whole frame. Otherwise empty
public record Route(String api, LinkEnd from, LinkEnd to, boolean toController, String partition) {
    /// All frames on all links.
    public static final Route ALL = new Route("", LinkEnd.ANY, LinkEnd.ANY, false);

    /// @throws FaultSyntaxException when Kafka has no such API
    public Route {
        if (!api.isEmpty()) {
            RequestNames.keyOf(api);
        }
    }

    public Route(String api, LinkEnd from, LinkEnd to, boolean toController) {
        this(api, from, to, toController, "");
    }

    /// The route of a follower's fetches of one partition from its leader.
    public static Route ofFollowerFetches(int follower, int leader, String partition) {
        return new Route("FETCH", LinkEnd.of(follower), LinkEnd.of(leader), false, partition);
    }

    /// All frames from one end to another.
    public static Route of(LinkEnd from, LinkEnd to) {
        return new Route("", from, to, false);
    }

    /// All routes on which an injected error would affect this request of a client to a broker.
    ///
    /// @param api in any spelling; the result is empty for an API that Kafka does not know
    public static List<Route> ofRequest(String api, LinkEnd client, int broker) {
        List<Route> routes = new ArrayList<>();
        if (RequestNames.isApi(api)) {
            for (LinkEnd from : List.of(client, LinkEnd.CLIENTS)) {
                for (LinkEnd to : List.of(LinkEnd.of(broker), LinkEnd.ANY)) {
                    routes.add(new Route(RequestNames.nameOf(api), from, to, false));
                }
            }
        }
        return routes;
    }

    /// Whether it includes a frame of an API between two ends.
    ///
    /// @param apiKey the API key; -1 when it is not known
    public boolean covers(int apiKey, LinkEnd fromEnd, LinkEnd toEnd, boolean atController) {
        return partition.isEmpty()
                && isBetween(fromEnd, toEnd)
                && coversListener(atController)
                && coversApi(apiKey);
    }

    /// Whether a hold of this route stops a request or its answer. A route to clients has only
    /// answers, because nobody asks a client. Any other route has requests with their answers.
    public boolean holds(
            int apiKey, LinkEnd asker, LinkEnd asked, boolean atController, boolean isAnswer) {
        return to.isClient()
                ? isAnswer && covers(apiKey, asked, asker, atController)
                : covers(apiKey, asker, asked, atController);
    }

    private boolean coversApi(int apiKey) {
        return api.isEmpty() || RequestNames.keyOf(api) == apiKey;
    }

    private boolean coversListener(boolean atController) {
        return toController ? atController : api.isEmpty() || !atController;
    }

    /// Whether it leads from one end to the other. No route leads from a node to itself.
    boolean isBetween(LinkEnd fromEnd, LinkEnd toEnd) {
        return !fromEnd.equals(toEnd) && from.includes(fromEnd) && to.includes(toEnd);
    }

    /// Whether it includes all frames of another route.
    boolean includes(Route other) {
        return (api.isEmpty() || api.equals(other.api))
                && (partition.isEmpty() || partition.equals(other.partition))
                && from.includes(other.from)
                && to.includes(other.to)
                && (toController == other.toController || (api.isEmpty() && !toController));
    }

    /// Whether it has frames in common with another route.
    boolean meets(Route other) {
        return (api.isEmpty() || other.api.isEmpty() || api.equals(other.api))
                && (partition.isEmpty()
                        || other.partition.isEmpty()
                        || partition.equals(other.partition))
                && meets(from, other.from)
                && meets(to, other.to);
    }

    private static boolean meets(LinkEnd end, LinkEnd other) {
        return end.includes(other) || other.includes(end);
    }

    /// Describes the route's frames to the user: `FETCH from broker 2 to broker 1`, `every
    /// request`.
    Message description(IntFunction<Message> names) {
        if (!partition.isEmpty()) {
            return Message.of(
                    "the copying of %s from %s to %s",
                    partition, to.description(names), from.description(names));
        }
        if (to.isClient() && !from.isClient()) {
            return Message.of(
                    "the answer to %s", new Route(api, to, from, toController).description(names));
        }
        List<Object> values = new ArrayList<>();
        if (!api.isEmpty()) {
            values.add(api);
        }
        for (LinkEnd end : List.of(from, to)) {
            if (!end.equals(LinkEnd.ANY)) {
                values.add(end.description(names));
            }
        }
        return Message.of(
                (api.isEmpty() ? "every request" : "%s")
                        + (from.equals(LinkEnd.ANY) ? "" : " from %s")
                        + (to.equals(LinkEnd.ANY) ? "" : " to %s")
                        + (toController ? ", at its controller listener," : ""),
                values.toArray());
    }

    /// Returns [#text], but `any->any` instead of the empty text of [#ALL].
    String link() {
        return equals(ALL) ? "any->any" : text();
    }

    /// The route as lessons write it: `FETCH 2->1 controller`; empty for [#ALL].
    String text() {
        if (equals(ALL)) {
            return "";
        }
        return (api.isEmpty() ? "" : api + " ")
                + from.text()
                + "->"
                + to.text()
                + (partition.isEmpty() ? "" : " " + partition)
                + (toController ? " controller" : "");
    }
}
