package dev.vitrine.model.projection.wait;

import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Timeouts;
import dev.vitrine.model.projection.snapshot.Timeouts.Timeout;
import dev.vitrine.model.projection.snapshot.Usage;

import java.util.Optional;

/// How long a group still waits for a member that has vanished.
public record MemberSession(Snapshot now, GroupView group, MemberView member) {
    private static final long SESSION_MS_DEFAULT = 45_000;

    /// The setting that limits the session.
    public String setting() {
        if (group.protocol() == GroupProtocol.CLASSIC) {
            return "session.timeout.ms";
        }
        return group.isShared()
                ? "group.share.session.timeout.ms"
                : "group.consumer.session.timeout.ms";
    }

    /// The session timeout, counted from the last heartbeat. Empty while the member is present, and
    /// if that heartbeat or the limit is not known.
    public Optional<Timeout> timeout() {
        Usage.Vanished gone = now.usage().vanished().get(member.memberId());
        if (gone != null
                && gone.sessionTimeoutMs() <= 0
                && group.protocol() == GroupProtocol.CLASSIC) {
            // The requests in an old recording do not have the limit, so use the app's client's
            // report.
            return reported(now, member.clientId()).filter(MemberSession::isRunningSession);
        }
        if (gone == null || gone.heardAtMs() == ClientActivity.NEVER) {
            return Optional.empty();
        }
        long limitMs =
                group.protocol() == GroupProtocol.CLASSIC
                        ? gone.sessionTimeoutMs()
                        : now.usage().number(setting(), SESSION_MS_DEFAULT);
        return limitMs <= 0
                ? Optional.empty()
                : Optional.of(
                        new Timeout(
                                Timeouts.Kind.MEMBER_SESSION, gone.heardAtMs(), limitMs, false));
    }

    /// The session timeout, or else a reported timeout that has expired or that waits for a call of
    /// `poll`.
    public Optional<Timeout> anyTimeout() {
        return timeout()
                .or(() -> reported(now, member.clientId()).filter(each -> !isRunningSession(each)));
    }

    /// The expired timeout that removed a client from its group, if there is one.
    public static Optional<Timeout> expired(Snapshot now, String client) {
        return reported(now, client).filter(Timeout::hasRunOut);
    }

    private static Optional<Timeout> reported(Snapshot now, String client) {
        return Optional.ofNullable(now.diagnostics().obstacles().timeouts().members().get(client));
    }

    private static boolean isRunningSession(Timeout timeout) {
        return timeout.kind() == Timeouts.Kind.MEMBER_SESSION && !timeout.hasRunOut();
    }
}
