package dev.vitrine.ui.course;

import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.ui.common.WindowPreferences;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/// The options with which the window opens.
///
/// @param cluster the setup for free play; lessons use its ports
/// @param lesson the lesson to start with; null for free play
/// @param timings the timings of that lesson; null for the lesson's own
/// @param slowdown how many real seconds a second of the cluster takes
/// @param run a recorded run or a saved cluster to open instead; null for none
/// @param data the folder of the cluster for free play; null for a new cluster
/// @param welcomes whether the window opens with the first screen, unless the user left it with all
///   panels
/// @param language for this run only; null for the language that the user chose in the window
/// @param caseNumber the case with which a diagnosis begins
public record StartOptions(
        ClusterSetup cluster,
        @Nullable Path lesson,
        @Nullable TimingPreset timings,
        int slowdown,
        @Nullable Path run,
        @Nullable Path data,
        boolean welcomes,
        @Nullable String language,
        int caseNumber) {
    /// Creates options in which a diagnosis begins with case 1.
    public StartOptions(
            ClusterSetup cluster,
            @Nullable Path lesson,
            @Nullable TimingPreset timings,
            int slowdown,
            @Nullable Path run,
            @Nullable Path data,
            boolean welcomes,
            @Nullable String language) {
        this(cluster, lesson, timings, slowdown, run, data, welcomes, language, 1);
    }

    /// Creates options for a cluster with Kafka's default settings.
    ///
    /// @param basePort the port of broker 1; 0 lets the system choose
    public StartOptions(
            int brokers,
            int basePort,
            @Nullable Path lesson,
            @Nullable TimingPreset timings,
            int slowdown,
            @Nullable Path run,
            @Nullable Path data,
            boolean welcomes,
            @Nullable String language) {
        this(
                ClusterSetup.of(brokers, basePort),
                lesson,
                timings,
                slowdown,
                run,
                data,
                welcomes,
                language);
    }

    public static StartOptions ofWelcome() {
        return ofWindow(true);
    }

    public static StartOptions ofFreePlay() {
        return ofWindow(false);
    }

    private static StartOptions ofWindow(boolean welcomes) {
        return new StartOptions(
                ClusterSetup.DEFAULT,
                /* lesson= */ null,
                /* timings= */ null,
                /* slowdown= */ 1,
                /* run= */ null,
                /* data= */ null,
                welcomes,
                /* language= */ null);
    }

    public static StartOptions ofFreePlay(int basePort) {
        return ofFreePlay().onPort(basePort);
    }

    /// @param basePort of broker 1; 0 lets the system choose
    public StartOptions onPort(int basePort) {
        return with(cluster.withPort(basePort));
    }

    public static StartOptions ofLesson(
            Path lesson, @Nullable TimingPreset timings, int slowdown, @Nullable String language) {
        return new StartOptions(
                ClusterSetup.DEFAULT, lesson, timings, slowdown, null, null, false, language);
    }

    public static StartOptions ofRun(Path run) {
        return ofFreePlay().opening(run, null);
    }

    public static StartOptions ofData(Path folder) {
        return ofFreePlay().opening(null, folder);
    }

    private StartOptions opening(@Nullable Path recording, @Nullable Path folder) {
        return new StartOptions(
                cluster, lesson, timings, slowdown, recording, folder, welcomes, language);
    }

    public StartOptions with(ClusterSetup other) {
        return new StartOptions(
                other, lesson, timings, slowdown, run, data, welcomes, language, caseNumber);
    }

    public StartOptions inCase(int number) {
        return new StartOptions(
                cluster, lesson, timings, slowdown, run, data, welcomes, language, number);
    }

    /// The lessons in the language with which the window opens.
    public LessonLibrary inItsLanguage(LessonLibrary library, WindowPreferences preferences) {
        String wanted =
                language != null ? language : preferences.language().orElse(library.language());
        return library.languages().contains(wanted) ? library.in(wanted) : library;
    }
}
