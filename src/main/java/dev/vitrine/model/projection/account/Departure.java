package dev.vitrine.model.projection.account;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClientActivity.Membership;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.Optional;
import java.util.function.Predicate;

/// Explains why a client left its group, from the reason that its coordinator has recorded.
///
/// @param reason a clause such as `it was removed after 6 s without a heartbeat`
/// @param setting the deciding setting, in the spelling of the client's library; empty for none
public record Departure(Message reason, String setting) {
    public static Departure of(Reason why, Library library) {
        if (Membership.isPollTimeout(why)) {
            return new Departure(
                    Message.of("it left, because poll() was not called in time"),
                    library.spell(Library.POLL_INTERVAL));
        }
        return switch (why) {
            case Reason.MemberSessionTimedOut(String setting, long ms) ->
                    new Departure(
                            Message.of(
                                    "it was removed after %s s without a heartbeat",
                                    Durations.seconds(ms)),
                            setting.startsWith("session") ? library.spell(setting) : setting);
            case Reason.RebalanceTimedOut(var _, long ms) ->
                    new Departure(
                            Message.of(
                                    "it was removed after a rebalance had waited %s s for it",
                                    Durations.seconds(ms)),
                            library.rebalanceTimeout());
            case Reason.MemberRequested(String message) when !message.isEmpty() ->
                    new Departure(Message.of("it left, and said “%s”", message), "");
            case Reason.MemberRequested _ -> new Departure(Message.of("it left by itself"), "");
            default -> new Departure(Message.of("it was removed: %s", ReasonText.message(why)), "");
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
