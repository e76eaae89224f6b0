package dev.vitrine.model.fault;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The faults of a cluster's links that are in effect. Immutable.
public record Links(
        List<Fault.Cut> cuts,
        List<Fault.Hold> holds,
        List<Fault.Delay> delays,
        List<Fault.Drop> drops,
        List<Failing> fails) {
    public static final Links CLEAR =
            new Links(List.of(), List.of(), List.of(), List.of(), List.of());

    /// How many faults of each kind can be in effect.
    public static final int FAULTS_MAX = 1_000;

    /// An injected error, and the number of requests that have got it. Only errors with a limit are
    /// counted.
    public record Failing(Fault.Fail fault, int used) {}

    /// Whether no hold, delay or drop is in effect. Ignores cuts and injected errors.
    public boolean letAllPass() {
        return holds.isEmpty() && delays.isEmpty() && drops.isEmpty();
    }

    /// The faults that are in effect.
    public List<Fault> faults() {
        List<Fault> all = new ArrayList<>(cuts);
        all.addAll(holds);
        all.addAll(delays);
        all.addAll(drops);
        fails.forEach(each -> all.add(each.fault()));
        return List.copyOf(all);
    }

    /// Returns the state after any link fault or repair.
    ///
    /// @throws IllegalStateException with one sentence when there are too many faults
    public Links with(Fault.OfLinks fault) {
        return switch (fault) {
            case Fault.Cut cut -> with(cut);
            case Fault.Hold hold -> with(hold);
            case Fault.Delay delay -> with(delay);
            case Fault.Drop drop -> with(drop);
            case Fault.Fail fail -> with(fail);
            case Fault.Heal heal -> with(heal);
            case Fault.Release release -> with(release);
        };
    }

    /// @throws IllegalStateException with one sentence when there are too many cuts
    public Links with(Fault.Cut cut) {
        return new Links(added(cuts, cut), holds, delays, drops, fails);
    }

    /// @throws IllegalStateException with one sentence when there are too many holds
    public Links with(Fault.Hold hold) {
        return new Links(cuts, added(holds, hold), delays, drops, fails);
    }

    /// Replaces a delay of the same route.
    ///
    /// @throws IllegalStateException with one sentence when there are too many delays
    public Links with(Fault.Delay delay) {
        List<Fault.Delay> others = without(delays, each -> each.route().equals(delay.route()));
        return new Links(
                cuts, holds, delay.msMax() == 0 ? others : added(others, delay), drops, fails);
    }

    /// @throws IllegalStateException with one sentence when there are too many drops
    public Links with(Fault.Drop drop) {
        return new Links(cuts, holds, delays, added(drops, drop), fails);
    }

    /// Replaces an injected error of the same route.
    ///
    /// @throws IllegalStateException with one sentence when there are too many injected errors
    public Links with(Fault.Fail fail) {
        List<Failing> others = without(fails, each -> each.fault().route().equals(fail.route()));
        return new Links(
                cuts,
                holds,
                delays,
                drops,
                fail.times() == 0 ? others : added(others, new Failing(fail, 0)));
    }

    /// Counts a request that got an injected error. The fault ends when its limit is reached.
    public Links afterFailure(Fault.Fail fail) {
        if (!fail.isCounted()) {
            return this;
        }
        List<Failing> counted =
                fails.stream()
                        .map(each ->
                                each.fault().equals(fail)
                                        ? new Failing(fail, each.used() + 1)
                                        : each)
                        .filter(each -> each.used() != each.fault().times())
                        .toList();
        return new Links(cuts, holds, delays, drops, counted);
    }

    /// Removes the cuts, delays, drops and injected errors that the repair ends.
    public Links with(Fault.Heal heal) {
        Route there = Route.of(heal.from(), heal.to());
        Route back = Route.of(heal.to(), heal.from());
        Predicate<Route> isHealed =
                route ->
                        heal.isOfAll()
                                || there.isBetween(route.from(), route.to())
                                || back.isBetween(route.from(), route.to());
        return new Links(
                without(cuts, each -> isHealed.test(Route.of(each.from(), each.to()))),
                holds,
                without(delays, each -> isHealed.test(each.route())),
                without(drops, each -> isHealed.test(each.route())),
                without(fails, each -> isHealed.test(each.fault().route())));
    }

    /// Removes the hold of exactly this route. If there is none, removes all holds that the route
    /// includes.
    public Links with(Fault.Release release) {
        Fault.Hold just = new Fault.Hold(release.route());
        return new Links(
                cuts,
                without(
                        holds,
                        holds.contains(just) && !release.route().equals(Route.ALL)
                                ? just::equals
                                : each -> release.route().includes(each.route())),
                delays,
                drops,
                fails);
    }

    /// A fault that a repair cannot end, because the fault also affects other links; empty when the
    /// repair ends something, or there is nothing to end.
    public Optional<Fault> outlasting(Fault.Heal heal) {
        if (!with(heal).equals(this)) {
            return Optional.empty();
        }
        Route there = Route.of(heal.from(), heal.to());
        Route back = Route.of(heal.to(), heal.from());
        Predicate<Route> isThere = route -> route.meets(there) || route.meets(back);
        return Stream.of(
                        cuts.stream()
                                .filter(each -> isThere.test(Route.of(each.from(), each.to()))),
                        delays.stream().filter(each -> isThere.test(each.route())),
                        drops.stream().filter(each -> isThere.test(each.route())),
                        fails.stream()
                                .map(Failing::fault)
                                .filter(each -> isThere.test(each.route())))
                .flatMap(faults -> faults)
                .map(Fault.class::cast)
                .findFirst();
    }

    /// A hold that a release cannot end, because the hold also affects other routes.
    public Optional<Fault> outlasting(Fault.Release release) {
        return with(release).equals(this)
                ? holds.stream()
                        .filter(each -> each.route().meets(release.route()))
                        .map(Fault.class::cast)
                        .findFirst()
                : Optional.empty();
    }

    private static <T> List<T> without(List<T> some, Predicate<T> isGone) {
        return some.stream().filter(isGone.negate()).toList();
    }

    private static <T> List<T> added(List<T> some, T more) {
        if (some.contains(more)) {
            return some;
        }
        if (some.size() == FAULTS_MAX) {
            throw new IllegalStateException(
                    "there are already " + FAULTS_MAX + " faults of this kind");
        }
        List<T> all = new ArrayList<>(some);
        all.add(more);
        return List.copyOf(all);
    }

    /// Whether the link is cut in this direction. A node always reaches itself.
    public boolean isCut(LinkEnd from, LinkEnd to) {
        for (Fault.Cut cut : cuts) {
            if (Route.of(cut.from(), cut.to()).isBetween(from, to)
                    || (!cut.oneWay() && Route.of(cut.to(), cut.from()).isBetween(from, to))) {
                return true;
            }
        }
        return false;
    }

    /// Whether a request from `asker` to `asked` is held. With `isAnswer`, whether its response is
    /// held.
    public boolean isHeld(
            int apiKey, LinkEnd asker, LinkEnd asked, boolean atController, boolean isAnswer) {
        for (Fault.Hold hold : holds) {
            if (hold.route().holds(apiKey, asker, asked, atController, isAnswer)) {
                return true;
            }
        }
        return false;
    }

    /// Whether a hold names this partition, so that a follower must leave it out of its fetches.
    public boolean holdsPartition(String topic, int partition, int follower, int leader) {
        for (Fault.Hold hold : holds) {
            Route route = hold.route();
            if (route.isBetween(LinkEnd.of(follower), LinkEnd.of(leader))
                    && route.partition().equals(topic + "-" + partition)) {
                return true;
            }
        }
        return false;
    }

    /// The newest delay for a frame from one end to the other; null when there is none.
    public Fault.@Nullable Delay delay(int apiKey, LinkEnd from, LinkEnd to, boolean atController) {
        for (int i = delays.size() - 1; i >= 0; i--) {
            if (delays.get(i).route().covers(apiKey, from, to, atController)) {
                return delays.get(i);
            }
        }
        return null;
    }

    /// The fault that drops a frame from one end to the other; null when there is none.
    public Fault.@Nullable Drop drop(int apiKey, LinkEnd from, LinkEnd to, boolean atController) {
        for (Fault.Drop drop : drops) {
            if (drop.route().covers(apiKey, from, to, atController)) {
                return drop;
            }
        }
        return null;
    }

    /// The newest injected error for a request to a broker; null when there is none.
    public Fault.@Nullable Fail fail(int apiKey, LinkEnd from, LinkEnd to) {
        for (Failing each : fails.reversed()) {
            if (each.fault().route().covers(apiKey, from, to, false)) {
                return each.fault();
            }
        }
        return null;
    }
}
