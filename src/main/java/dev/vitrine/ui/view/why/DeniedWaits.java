package dev.vitrine.ui.view.why;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.projection.snapshot.Denial;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.view.why.Wait.State;

import java.util.ArrayList;
import java.util.List;

/// Why a broker refuses a client: its login failed, an ACL forbids its request, or none allows it.
final class DeniedWaits {
    private DeniedWaits() {}

    /// Empty for a client that is not refused.
    static List<Wait> of(Snapshot snapshot, String client) {
        Denial denial = snapshot.rights().denials().get(client);
        if (denial == null) {
            return List.of();
        }
        Subject about = new Subject.OfClient(client);
        List<Wait> causes = new ArrayList<>();
        if (denial instanceof Denial.OfRight right) {
            String why =
                    snapshot.rights().acls().stream()
                            .filter(acl -> !acl.allows() && right.isDecidedBy(acl))
                            .findFirst()
                            .map(acl -> say("an ACL forbids it: %s", say(acl.message())))
                            .orElse(say("no ACL allows it; kafka-acls --add adds one"));
            causes.add(State.of(why, new Subject.OfCluster(), List.of()));
        }
        return List.of(
                State.of(
                        say("broker %s refused %s", denial.node(), client),
                        about,
                        List.of(State.of(say(denial.message()), about, causes))));
    }
}
