package dev.vitrine.ui;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.run.Session;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Records the run of [FiveQuestionsTest], with the bytes of its messages.
final class FiveQuestionsRun {
    private final OpenWindow open;
    private final Session session;

    private FiveQuestionsRun(OpenWindow open) {
        this.open = open;
        session = open.session();
    }

    static void record(Path file) {
        try (OpenWindow open = OpenWindow.ofThreeBrokers()) {
            new FiveQuestionsRun(open).play();
            open.means(file.toAbsolutePath());
            open.choose("time-save");
            Await.until("the file", () -> open.hadNotice("Saved: "));
        }
    }

    private void play() {
        // The controller stays alive, and leads the other partition.
        int controller = open.shown().controller().node();
        int leader = controller % 3 + 1;
        int third = leader % 3 + 1;
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", session.cluster().bootstrap()))) {
            NewTopic orders =
                    new NewTopic(
                            "orders",
                            Map.of(
                                    0,
                                    List.of(leader, third, controller),
                                    1,
                                    List.of(controller, third, leader)));
            admin.createTopics(List.of(orders))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        session.start(
                new Forms.Producer("shop", "orders", "1", 0, "Ann, Ben, Cem, Eve, Gil, Kim", 0));
        session.start(new Forms.Consumer("cook1", "kitchen", "orders"));
        awaitMembers(1);
        session.start(new Forms.Consumer("cook2", "kitchen", "orders"));
        awaitMembers(2);
        send(12);
        awaitNoLag();

        session.cluster().apply(Fault.parse("hold FETCH any->" + leader)).join();
        send(6);
        session.cluster().kill(leader, false);
        session.cluster().apply(new Fault.Release(Route.ALL)).join();
        Await.until(
                "another leader",
                () ->
                        !List.of(-1, leader)
                                .contains(open.window().shown().partition("orders", 0).leader()));
        send(6);
        awaitNoLag();
        Await.until(
                "the loss", () -> !open.window().shown().partition("orders", 0).lost().isEmpty());

        Fx.on(() -> {
            open.window().model().selectionProperty().set(new Subject.OfClient("cook2"));
            return true;
        });
        open.side().act("pause");
        Await.until("the pause", () -> open.side().offers("resume"));
        send(6);
        long untilMs = Fx.on(open.window().model()::nowMs) + 1_500;
        Await.until("the last commit", () -> open.window().model().nowMs() > untilMs);
    }

    private void awaitMembers(int count) {
        Await.until(
                count + " cooks",
                () -> {
                    GroupView group = open.window().shown().group("kitchen");
                    return group != null
                            && group.state() == GroupState.STABLE
                            && group.members().stream()
                                            .filter(each -> !each.assignment().isEmpty())
                                            .count()
                                    == count;
                });
    }

    private void send(int records) {
        long before = session.ledger().produced("shop").acknowledged();
        session.send("shop", records);
        Await.until(
                "the answers",
                () -> session.ledger().produced("shop").acknowledged() == before + records);
    }

    private void awaitNoLag() {
        Await.until(
                "the commits",
                () ->
                        open.window().shown().group("kitchen").lags().stream()
                                .allMatch(each ->
                                        each.committed() > 0
                                                && each.committed()
                                                        == open.window()
                                                                .shown()
                                                                .partition(each.id())
                                                                .logEnd()));
    }
}
