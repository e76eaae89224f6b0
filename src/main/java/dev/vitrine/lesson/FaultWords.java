package dev.vitrine.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.support.text.Message;

import java.util.Optional;
import java.util.function.IntFunction;

/// The words of the common faults as actions. All others use those of [Fault].
final class FaultWords {
    private FaultWords() {}

    static String sentence(Fault fault, Snapshot then) {
        FaultText words = FaultText.in(then);
        IntFunction<Message> names = words.names();
        return switch (fault) {
            case Fault.Kill it ->
                    say(
                            it.powerLoss() ? "We cut the power of %s." : "We kill %s.",
                            names.apply(it.node()));
            case Fault.Stop it -> say("We stop %s.", names.apply(it.node()));
            case Fault.Pause it -> say("We pause %s.", names.apply(it.node()));
            case Fault.Resume it -> say("We let %s go on.", names.apply(it.node()));
            case Fault.Restart it -> say("We start %s again.", names.apply(it.node()));
            case Fault.Cut it
                    when !it.oneWay() && isNode(it.from()) && it.to().equals(LinkEnd.ANY) ->
                    say("We cut %s off from everybody.", names.apply(it.from().node()));
            case Fault.Heal it when isNode(it.from()) && it.to().equals(LinkEnd.ANY) ->
                    say("We reconnect %s.", names.apply(it.from().node()));
            case Fault.Hold(Route route)
                    when isNode(route.from()) && !route.partition().isEmpty() ->
                    say("Broker %s stops copying %s.", route.from().node(), route.partition());
            case Fault.Release(Route route)
                    when isNode(route.from()) && !route.partition().isEmpty() ->
                    say("Broker %s copies %s again.", route.from().node(), route.partition());
            case Fault.Hold(Route route) when isCopying(route) ->
                    say(
                            "Broker %s stops copying from broker %s.",
                            route.from().node(), route.to().node());
            case Fault.Release(Route route) when isCopying(route) ->
                    say(
                            "Broker %s copies from broker %s again.",
                            route.from().node(), route.to().node());
            default -> say("Next: %s.", words.of(fault));
        };
    }

    private static boolean isNode(LinkEnd end) {
        return end.node() > 0;
    }

    private static boolean isCopying(Route route) {
        return isNode(route.from())
                && isNode(route.to())
                && route.equals(new Route("FETCH", route.from(), route.to(), false));
    }

    static Optional<String> button(Fault fault) {
        return switch (fault) {
            case Fault.Stop(int node) -> Optional.of(say("Stop broker %s cleanly", node));
            case Fault.Fail fail when fail.times() != 0 ->
                    Optional.of(say("Inject %s", fail.error()));
            default -> Optional.empty();
        };
    }

    static Optional<String> mark(Fault fault) {
        return switch (fault) {
            case Fault.Hold _ -> Optional.of(say("requests are held"));
            case Fault.Kill it -> Optional.of(say("broker %s killed", it.node()));
            case Fault.Restart it -> Optional.of(say("broker %s restarted", it.node()));
            default -> Optional.empty();
        };
    }
}
