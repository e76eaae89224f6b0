package dev.vitrine.ui;

import java.io.IOException;
import java.util.List;

/// Times what a user waits for: each kind of click, and each command. The system property `waits`
/// chooses the parts, with commas: `clicks`, `recording` and `commands`.
final class WaitBench {
    private WaitBench() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> parts =
                List.of(System.getProperty("waits", "clicks,recording,commands").split(",", -1));
        if (parts.contains("recording")) {
            ClickWaits.inALongRecording();
        }
        if (parts.contains("clicks")) {
            ClickWaits.inLessonsAndFreePlay();
        }
        if (parts.contains("commands")) {
            CommandWaits.measure();
        }
        System.exit(0);
    }
}
