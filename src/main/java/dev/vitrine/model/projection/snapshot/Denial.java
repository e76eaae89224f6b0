package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.AclRule;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.support.text.Message;

import java.util.Set;

/// Why a broker refuses a client.
public sealed interface Denial {
    int node();

    Message message();

    /// A failed login.
    ///
    /// @param user empty if the cluster does not know the user
    record OfLogin(int node, String user, Reason why) implements Denial {
        @Override
        public Message message() {
            return Message.of("the login failed: %s", ReasonText.message(why));
        }
    }

    /// A request that the user is not authorized for. The strings are spelled as in an [AclRule].
    record OfRight(
            int node,
            String user,
            String api,
            String operation,
            String resourceType,
            String resourceName)
            implements Denial {
        /// The requests that a client sends before it reads or writes, and that need only Describe.
        private static final Set<String> BEFORE_WORK =
                Set.of(
                        "Metadata",
                        "FindCoordinator",
                        "OffsetFetch",
                        "ListOffsets",
                        "ConsumerGroupHeartbeat",
                        "ShareGroupHeartbeat");

        @Override
        public Message message() {
            Message lacks =
                    Message.of("user %s lacks the right %s on %s", user, right(), resource());
            if (!isPreparatoryDescribe()) {
                return lacks;
            }
            return switch (resourceType) {
                case AclRule.GROUP ->
                        Message.of(
                                "%s; a consumer needs Read on the group, which includes Describe",
                                lacks);
                case AclRule.TOPIC ->
                        Message.of(
                                "%s; a producer needs Write on the topic and a consumer Read, which"
                                        + " both include Describe",
                                lacks);
                case AclRule.TRANSACTIONAL_ID ->
                        Message.of(
                                "%s; a producer needs Write on it, which includes Describe", lacks);
                default -> lacks;
            };
        }

        /// Whether only a preparatory Describe check failed. With that right alone, a producer or
        /// consumer would fail at a later request. A read-only tool sends the same requests, and
        /// needs no further right.
        private boolean isPreparatoryDescribe() {
            return operation.equals("DESCRIBE") && BEFORE_WORK.contains(api);
        }

        /// Whether the request for a producer id was denied. A producer gets its id with Write on
        /// any topic (KIP-679). The broker reports the older right IdempotentWrite, which alone
        /// would not let the producer write.
        private boolean isOfProducerId() {
            return operation.equals("IDEMPOTENT_WRITE");
        }

        /// The missing right, spelled as `kafka-acls` expects it.
        public String right() {
            return AclRule.wordOf(isOfProducerId() ? "WRITE" : operation);
        }

        /// The resource on which [#right] is missing.
        public Message resource() {
            return isOfProducerId()
                    ? Message.of("its topic")
                    : AclRule.resource(resourceType, resourceName);
        }

        public boolean isOfTopic(String topic) {
            return resourceType.equals(AclRule.TOPIC) && resourceName.equals(topic);
        }

        /// Whether an ACL allows or denies this operation for this user and resource. An ACL that
        /// allows certain other operations also allows Describe.
        public boolean isDecidedBy(AclRule acl) {
            if (isOfProducerId() && acl.resourceType().equals(AclRule.TOPIC)) {
                return acl.isFor(user)
                        && acl.allows()
                        && Set.of("WRITE", "ALL").contains(acl.operation());
            }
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
