package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.FreePorts;
import dev.vitrine.cluster.live.WebBrowser;
import dev.vitrine.engine.env.SecondListener;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.panel.AddressButton;
import dev.vitrine.ui.run.Session;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Optional;

/// One cluster runs at a time, however fast a person wants another.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
class SessionsTest {
    private static final int PRESSES = 6;

    @Test
    void theNextClusterStartsWhenTheOneBeforeHasEndedAndHasItsPorts() throws IOException {
        try (OpenWindow open = OpenWindow.ofThreeBrokers(FreePorts.three())) {
            Session before = open.session();
            String address = before.cluster().bootstrap();
            Fx.on(() -> {
                for (int i = 0; i < PRESSES; i++) {
                    open.window().freePlay().start();
                }
                return true;
            });
            Await.until("another cluster", () -> open.window().session() != null);
            assertThat(open.session()).isNotSameAs(before);
            assertThat(open.session().cluster().bootstrap()).isEqualTo(address);
        }
    }

    @Test
    void windowHasTheBrokersThatWereAskedForAndSaysWhatTheyRefuse() throws IOException {
        int port = FreePorts.three();
        StartOptions options = StartOptions.ofFreePlay().with(ClusterSetup.of(1, port));
        LessonLibrary lessons = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        try (OpenWindow open = OpenWindow.with(options, lessons)) {
            Await.until("the cluster", () -> open.window().session() != null);
            assertThat(open.session().cluster().bootstrap()).isEqualTo("127.0.0.1:" + port);
            assertThat(
                            Fx.on(() ->
                                    ((AddressButton) open.node("#bootstrap"))
                                            .lines().stream()
                                                    .filter(each ->
                                                            "kafka-port".equals(each.getId()))
                                                    .findFirst()
                                                    .orElseThrow()
                                                    .isVisible()))
                    .isTrue();

            WebBrowser.visit(port);

            Await.until(
                    "the message",
                    () -> open.window().notifications().shown().contains("it speaks HTTP"));
        }
    }

    @Test
    void freePlayHasNoPlayerAndAvoidsAPortThatIsTaken() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Session session =
                        Session.open(
                                ClusterSetup.of(1, taken.getLocalPort()),
                                TimingPreset.CLASSROOM,
                                null,
                                new EventHub())) {
            session.awaitReady();

            assertThat(session.player()).isEmpty();
            assertThat(session.cluster().bootstrap()).doesNotEndWith(":" + taken.getLocalPort());
            assertThat(session.isRemarkUrgent()).isTrue();
            assertThat(session.remark())
                    .startsWith("Port " + taken.getLocalPort() + " is in use by another program")
                    .contains("end that program")
                    .endsWith(
                            "The brokers listen on other ports: "
                                    + session.cluster().bootstrap()
                                    + ".");
        }
    }

    @Test
    void takenPortOfTheSecondListenerCostsOnlyThatListener() throws IOException {
        int port = FreePorts.three();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Session session =
                        Session.open(
                                ClusterSetup.of(1, port)
                                        .withSecond(
                                                Optional.of(
                                                        new SecondListener(
                                                                "lab.test", taken.getLocalPort()))),
                                TimingPreset.CLASSROOM,
                                null,
                                new EventHub())) {
            assertThat(session.cluster().bootstrap()).isEqualTo("127.0.0.1:" + port);
            assertThat(session.remark()).endsWith("There is no listener for containers.");
        }
    }
}
