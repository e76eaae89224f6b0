package dev.vitrine.projection.snapshot;

import dev.vitrine.event.AclRule;
import dev.vitrine.event.Reason;
import dev.vitrine.event.ReasonText;
import dev.vitrine.text.Message;

import java.util.Set;

/// Why a broker refuses a client.
public sealed interface Denial {
    int node();

    Message message();

    /// @param user empty if the cluster does not know it
    record OfLogin(int node, String user, Reason why) implements Denial {
        @Override
        public Message message() {
            return Message.of("the login failed: %s", ReasonText.message(why));
        }
    }

    /// The texts are those of an [AclRule].
    record OfRight(
            int node,
            String user,
            String api,
            String operation,
            String resourceType,
            String resourceName)
            implements Denial {
        @Override
        public Message message() {
            return Message.of(
                    "user %s lacks the right %s on %s",
                    user, AclRule.wordOf(operation), resource());
        }

        public Message resource() {
            return AclRule.resource(resourceType, resourceName);
        }

        public boolean isOfTopic(String topic) {
            return resourceType.equals(AclRule.TOPIC) && resourceName.equals(topic);
        }

        /// Whether an ACL allows or denies just this. To allow some operations also allows
        /// Describe.
        public boolean isDecidedBy(AclRule acl) {
            Set<String> implying =
                    switch (operation) {
                        case "DESCRIBE" -> Set.of("READ", "WRITE", "DELETE", "ALTER");
                        case "DESCRIBE_CONFIGS" -> Set.of("ALTER_CONFIGS");
                        default -> Set.of();
                    };
            return acl.isFor(user)
                    && acl.covers(resourceType, resourceName)
                    && (acl.operation().equals(operation)
                            || acl.operation().equals("ALL")
                            || (acl.allows() && implying.contains(acl.operation())));
        }
    }
}
