package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RequestApi;

import java.util.ArrayList;
import java.util.List;

/// Keeps the votes of the controllers' newest election, for the phase of the new controller.
final class Votes implements Copyable {
    private final List<Vote> votes = new ArrayList<>();
    private int term;

    private record Vote(Exchange exchange, boolean isGranted) {}

    /// A pre-vote only asks whether an election could be won, so it is left out (KIP-996).
    void cast(Event.VoteCast vote, Exchanges exchanges) {
        if (vote.preVote() || vote.term() < term) {
            return;
        }
        if (vote.term() > term) {
            term = vote.term();
            votes.clear();
        }
        votes.removeIf(each ->
                each.exchange.request.node() == vote.node()
                        && each.exchange.request.fromNode() == vote.candidate());
        exchanges
                .newest(each ->
                        each.api == RequestApi.VOTE
                                && each.request.node() == vote.node()
                                && each.request.fromNode() == vote.candidate())
                .ifPresent(it -> votes.add(new Vote(it, vote.granted())));
    }

    /// Adds the winner's requests, and the votes that it got.
    void addTo(EpisodeDraft episode, Event.ControllerActivated winner) {
        for (Vote vote : votes) {
            if (term == winner.term() && vote.exchange.request.fromNode() == winner.node()) {
                vote.exchange.addTo(episode, Arrow.Kind.ASKS_FOR_VOTE, Arrow.Content.NONE);
                if (vote.isGranted) {
                    vote.exchange.addTo(episode, Arrow.Kind.VOTE, Arrow.Content.NONE);
                }
            }
        }
    }
}
