package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.live.EventHub;
import dev.vitrine.ui.run.Session;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;

/// One cluster runs at a time, however fast a person wants another.
@Tag("slow")
class SessionsTest {
    /// Below those that systems give away by themselves.
    private static final int PORT_FIRST = 21_000;

    private static final int PORT_LAST = 30_000;

    private static final int PRESSES = 6;

    @Test
    void theNextClusterStartsWhenTheOneBeforeHasEndedAndHasItsPorts() throws IOException {
        try (OpenWindow open = OpenWindow.ofThreeBrokers(threeFreePorts())) {
            Session before = open.session();
            String address = before.cluster().bootstrap();
            Fx.on(() -> {
                for (int i = 0; i < PRESSES; i++) {
                    open.window().lessons().leave();
                }
                return true;
            });
            Await.until("another cluster", () -> open.window().session() != null);
            assertThat(open.session()).isNotSameAs(before);
            assertThat(open.session().cluster().bootstrap()).isEqualTo(address);
        }
    }

    @Test
    void freePlayHasNoPlayerAndAvoidsAPortThatIsTaken() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Session session =
                        Session.open(
                                Session.freePlay(1),
                                TimingPreset.CLASSROOM,
                                taken.getLocalPort(),
                                null,
                                new EventHub())) {
            session.awaitReady();

            assertThat(session.player()).isEmpty();
            assertThat(session.cluster().bootstrap()).doesNotEndWith(":" + taken.getLocalPort());
            assertThat(session.remark())
                    .endsWith(
                            "The brokers listen on other ports: "
                                    + session.cluster().bootstrap()
                                    + ".");
        }
    }

    /// Those that another process looks for at the same time are others.
    private static int threeFreePorts() throws IOException {
        int first = PORT_FIRST + 3 * (int) (ProcessHandle.current().pid() % 1_000);
        for (int port = first; port < PORT_LAST; port += 3) {
            if (isFree(port) && isFree(port + 1) && isFree(port + 2)) {
                return port;
            }
        }
        throw new AssertionError("no three free ports");
    }

    private static boolean isFree(int port) throws IOException {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (BindException e) {
            return false;
        }
    }
}
