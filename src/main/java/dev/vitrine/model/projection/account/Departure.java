package dev.vitrine.model.projection.account;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.Optional;
import java.util.function.Predicate;

/// Explains why a client left its group, from the reason that its coordinator has recorded.
///
/// @param reason a clause such as `it was removed after 6 s without a heartbeat`
/// @param advice names each possible cause
/// @param setting the deciding setting, in the spelling of the client's library; empty if several
///   may decide
/// @param isUsual whether a healthy consumer leaves in this way when it ends
public record Departure(Message reason, Message advice, String setting, boolean isUsual) {
    public static Departure of(Reason why, Library library) {
        String poll = library.spell(Library.POLL_INTERVAL);
        return switch (why) {
            case Reason.MemberSessionTimedOut(String setting, long ms) ->
                    new Departure(
                            Message.of(
                                    "it was removed after %s s without a heartbeat",
                                    Durations.seconds(ms)),
                            Message.of(
                                    "Its session ran out. Work that blocks its heartbeats, a"
                                            + " breakpoint and a broken network look the same to a"
                                            + " broker."),
                            setting.startsWith("session") ? library.spell(setting) : setting,
                            false);
            case Reason.RebalanceTimedOut(var _, long ms) ->
                    new Departure(
                            Message.of(
                                    "it was removed after a rebalance had waited %s s for it",
                                    Durations.seconds(ms)),
                            Message.of(
                                    "A member must end its work and join again within %s.",
                                    library.rebalanceTimeout()),
                            library.rebalanceTimeout(),
                            false);
            // Kafka's Java client sends this text.
            case Reason.MemberRequested(String message) when message.contains("poll timeout") ->
                    new Departure(
                            Message.of("it left, because poll() was not called in time"),
                            Message.of("The work between two calls of poll() exceeded %s.", poll),
                            poll,
                            false);
            case Reason.MemberRequested(String message) when !message.isEmpty() ->
                    new Departure(
                            Message.of("it left, and said “%s”", message), Message.EMPTY, "", true);
            case Reason.MemberRequested _ ->
                    new Departure(
                            Message.of("it left by itself"),
                            library.polls()
                                    ? Message.of(
                                            "A consumer does that when it unsubscribes or closes,"
                                                    + " or when its work exceeds %s. Its log says"
                                                    + " which.",
                                            poll)
                                    : Message.of(
                                            "A consumer does that when it stops, or restarts after"
                                                    + " an error. Its log says which."),
                            "",
                            true);
            default ->
                    new Departure(
                            Message.of("it was removed: %s", ReasonText.message(why)),
                            Message.EMPTY,
                            "",
                            false);
        };
    }

    /// The newest departure of a matching client from the group; empty if the snapshot keeps none.
    public static Optional<Departure> last(Snapshot now, String group, Predicate<String> clients) {
        for (ClusterChange each : now.diagnostics().changes().reversed()) {
            if (each.effect() instanceof ChangeEffect.MemberLeft(String client, Reason why)
                    && clients.test(client)
                    && each.concerns(new Subject.OfGroup(group))) {
                return Optional.of(of(why, Library.of(now, client)));
            }
        }
        return Optional.empty();
    }
}
