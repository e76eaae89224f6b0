package dev.vitrine.model.projection.wait;

import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Denial;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Wait.State;
import dev.vitrine.support.text.Message;

import java.util.List;

/// Why a broker refuses a client: its login failed, an ACL forbids its request, or none allows it.
public final class DeniedWaits {
    private DeniedWaits() {}

    /// Empty for a client that is not refused.
    static List<Wait> of(Snapshot snapshot, String client) {
        Denial denial = snapshot.rights().denials().get(client);
        if (denial == null) {
            return List.of();
        }
        Subject about = new Subject.OfClient(client);
        List<Wait> causes = causes(snapshot, denial);
        return List.of(
                State.of(
                        Message.of("broker %s refused %s", denial.node(), client),
                        about,
                        List.of(
                                State.of(denial.message(), about, causes)
                                        .rootedIn(cause(denial)))));
    }

    public static Cause cause(Denial denial) {
        return Cause.of(Cause.Kind.SETTING, denial.message(), "", 0);
    }

    /// Names the ACL that forbids the request, or says that no ACL allows it. Empty for a failed
    /// login.
    public static List<Wait> causes(Snapshot snapshot, Denial denial) {
        if (!(denial instanceof Denial.OfRight right)) {
            return List.of();
        }
        Message why =
                snapshot.rights().acls().stream()
                        .filter(acl -> !acl.allows() && right.isDecidedBy(acl))
                        .findFirst()
                        .map(acl -> Message.of("an ACL forbids it: %s", acl.message()))
                        .orElse(Message.of("no ACL allows it; kafka-acls --add adds one"));
        return List.of(State.of(why, new Subject.OfCluster(), List.of()));
    }
}
