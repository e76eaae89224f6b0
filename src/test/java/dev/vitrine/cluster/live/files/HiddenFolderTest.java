package dev.vitrine.cluster.live.files;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vitrine.engine.event.Event;

import org.junit.jupiter.api.Test;

final class HiddenFolderTest {
    private static final HiddenFolder ON_WINDOWS = HiddenFolder.of("C:\\Zoë\\node-1");

    private static String hiddenInFrame(String copy, int bytesCutOff) {
        byte[] bytes = copy.getBytes(UTF_8);
        ON_WINDOWS.hideIn(bytes, bytes.length + bytesCutOff);
        return new String(bytes, UTF_8);
    }

    private static Event ended(String detail) {
        return new Event.NodeEnded(2, 5, Event.Ending.DISK_FAILED, detail);
    }

    private static Event cordoned(String value) {
        return new Event.ConfigChanged(1, 5, "broker 2", "cordoned.log.dirs", value);
    }

    @Test
    void anEventKeepsThePathBelowTheDataFolder() {
        assertThat(ON_WINDOWS.hiddenIn(ended("cannot read C:\\Zoë\\node-2\\a.log: it is gone")))
                .isEqualTo(ended("cannot read node-2\\a.log: it is gone"));
        assertThat(ON_WINDOWS.hiddenIn(cordoned("C:\\Zoë\\node-2"))).isEqualTo(cordoned("node-2"));
        assertThat(ON_WINDOWS.hiddenIn(cordoned(null))).isEqualTo(cordoned(null));
    }

    @Test
    void aFrameGetsAStarForEachByte() {
        assertThat(hiddenInFrame("a C:\\Zoë\\node-2, C:\\Zoë\\node-3", 0))
                .isEqualTo("a *******\\node-2, *******\\node-3");
        assertThat(hiddenInFrame("\"C:\\\\Zoë\\\\node-2\"", 0)).isEqualTo("\"********\\\\node-2\"");
    }

    @Test
    void aFrameThatIsCutInThePathLosesThatPart() {
        assertThat(hiddenInFrame("a C:\\Zoë", 100)).isEqualTo("a *******");
        assertThat(hiddenInFrame("a C:\\Zoë", 0)).isEqualTo("a C:\\Zoë");
    }
}
