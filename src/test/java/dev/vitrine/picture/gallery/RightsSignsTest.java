package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.snapshot.Denial;
import dev.vitrine.model.projection.snapshot.Rights;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.words.Explanation;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/// An outside client has logged in as ann, and may not write.
final class RightsSignsTest {
    private static final String MISSING = "user ann lacks the right Write on topic orders";

    private final ClusterScript script = new ClusterScript();

    @BeforeEach
    void refusedProducer() {
        script.nodes(2);
        script.topic("orders", List.of(List.of(1)));
        script.connect("app", 1, "librdkafka");
        script.emit(
                new Event.ClientLoggedIn(
                        1,
                        script.nowMs(),
                        script.connection("app", 1),
                        "app",
                        "User:ann",
                        "PLAIN"));
        refuse();
    }

    private void refuse() {
        script.ask("app", 1, "Produce", "orders-0");
        script.emit(
                new Event.AccessDenied(
                        1,
                        script.nowMs(),
                        script.connection("app", 1),
                        "app",
                        "User:ann",
                        "Produce",
                        "WRITE",
                        "TOPIC",
                        "orders"));
        script.answer("app", 1, "Produce", "TOPIC_AUTHORIZATION_FAILED");
    }

    private void acl(int node, long offset, boolean added, String operation, boolean allows) {
        script.emit(
                new Event.AclChanged(
                        node,
                        script.nowMs(),
                        added,
                        "User:ann",
                        "*",
                        operation,
                        allows,
                        "TOPIC",
                        "or",
                        "PREFIXED"));
        script.impossible(
                new Event.MetadataApplied(node, script.nowMs(), offset, 1, "Acl", "", Reason.NONE));
    }

    private Rights rights() {
        return script.snapshot().rights();
    }

    @Test
    void lineAndWhyAndActivityNameTheMissingRight() {
        refuse();
        DrawnTexts texts = new DrawnTexts(script);

        assertThat(texts.of(Stages.detailed(), null)).contains(MISSING, "logged in as ann");
        assertThat(Explanation.of(new Subject.OfClient("app"), script.snapshot()).text())
                .contains(MISSING);
        assertThat(script.snapshot().activity())
                .filteredOn(line -> line.text().contains(MISSING))
                .hasSize(1);
    }

    @Test
    void refusedProducerIdEndsWithTheRightToWriteToATopic() {
        script.emit(
                new Event.AccessDenied(
                        1,
                        script.nowMs(),
                        script.connection("app", 1),
                        "app",
                        "User:ann",
                        "InitProducerId",
                        "IDEMPOTENT_WRITE",
                        "CLUSTER",
                        "kafka-cluster"));
        assertThat(new DrawnTexts(script).of(Stages.detailed(), null))
                .contains("user ann lacks the right Write on its topic")
                .noneMatch(text -> text.contains("IdempotentWrite"));

        acl(1, 100, true, "READ", true);
        assertThat(rights().denials()).containsKey("app");
        acl(1, 101, true, "WRITE", true);
        assertThat(rights().denials()).isEmpty();
    }

    @Test
    void refusalStaysUntilAnAclAllowsItAndNoneDeniesIt() {
        acl(1, 100, true, "READ", true);
        acl(1, 101, true, "ALL", false);
        acl(1, 102, true, "WRITE", true);
        assertThat(rights().denials()).containsOnlyKeys("app");

        acl(1, 103, false, "ALL", false);
        assertThat(rights().denials()).isEmpty();
    }

    @Test
    void refusalEndsWhenTheSameRequestSucceeds() {
        script.ask("app", 1, "Metadata", "");
        script.answer("app", 1, "Metadata", "NONE");
        assertThat(rights().denials()).containsOnlyKeys("app");

        script.ask("app", 1, "Produce", "orders-0");
        script.answer("app", 1, "Produce", "NONE");
        assertThat(rights().denials()).isEmpty();
    }

    @Test
    void lateNodeDoesNotBringBackARemovedAcl() {
        acl(1, 100, true, "READ", true);
        acl(1, 101, false, "READ", true);
        acl(2, 100, true, "READ", true);

        assertThat(rights().acls()).isEmpty();
    }

    @Test
    void failedLoginWithTheSameClientIdIsAnotherClient() {
        script.connect("app", 2, "librdkafka");
        script.emit(
                new Event.LoginFailed(
                        2,
                        script.nowMs(),
                        script.connection("app", 2),
                        "app",
                        "ann",
                        "PLAIN",
                        Reason.NONE));

        assertThat(rights().denials().get("app #2")).isInstanceOf(Denial.OfLogin.class);
        assertThat(rights().users()).containsOnlyKeys("app");
    }
}
