package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.core.LauncherFactory;

final class FrameRateTest {
    private static final String PROPERTY = "javafx.animation.pulse";

    @Test
    void isSetWhenTestsRunButNotWhenTheyAreOnlyListed() {
        String rate = System.clearProperty(PROPERTY);
        assertThat(rate).isEqualTo("20");

        try (LauncherSession session = LauncherFactory.openSession()) {
            session.getLauncher().discover(request().selectors(selectClass(getClass())).build());

            assertThat(System.getProperty(PROPERTY)).isNull();
        } finally {
            System.setProperty(PROPERTY, rate);
        }
    }
}
