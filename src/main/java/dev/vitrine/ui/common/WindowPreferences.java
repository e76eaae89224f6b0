package dev.vitrine.ui.common;

import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.picture.playback.SlowMotion;
import dev.vitrine.picture.scene.ZoomLevel;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;

/// The window's stored preferences, in a small text file that users can read and delete:
/// `vitrine/window.properties` in the system's folder for settings. Changes are stored at once. All
/// methods are for the JavaFX thread.
public final class WindowPreferences {
    /// The window's colours.
    public enum Look {
        /// As set in the system.
        SYSTEM,
        DARK,
        LIGHT
    }

    /// The arrangement around the stage.
    public enum Layout {
        /// One strip with the lesson's text.
        LESSONS,
        /// Metrics, inspector and views.
        EXPLORE
    }

    /// Whether pictures are animated.
    public enum Motion {
        /// As set in the system.
        SYSTEM,
        FULL,
        REDUCED
    }

    static final double WIDTH = 1_440;
    static final double HEIGHT = 900;
    private static final String AUTOMATIC = "auto";

    /// The maximum number of the user's own lessons that are listed.
    static final int OWN_LESSONS_MAX = 5;

    private static final RecentPaths OWN_LESSONS = new RecentPaths("own-lesson-", OWN_LESSONS_MAX);
    private static final RecentPaths RECENT_FILES = new RecentPaths("recent-", 8);

    private static final double SIDE_MAX = 10_000;

    private final @Nullable PreferencesFile file;
    private final boolean isFirstVisit;
    private final Properties kept;

    /// @param file null stores nothing
    WindowPreferences(@Nullable PreferencesFile file) {
        this.file = file;
        isFirstVisit = file == null || !file.exists();
        kept = file == null ? new Properties() : file.read();
    }

    public static WindowPreferences ofUser() {
        return in(folder().resolve("window.properties"));
    }

    /// Stores the preferences in `file`.
    public static WindowPreferences in(Path file) {
        return new WindowPreferences(new PreferencesFile(file));
    }

    /// Preferences that are kept only in memory.
    public static WindowPreferences none() {
        return new WindowPreferences(null);
    }

    /// Where Vitrine keeps the settings and the error log of this user.
    public static Path folder() {
        Path home = Path.of(System.getProperty("user.home", "."));
        OperatingSystem system = OperatingSystem.current();
        Map<String, String> environment = System.getenv();
        if (system == OperatingSystem.WINDOWS && environment.containsKey("APPDATA")) {
            return Path.of(environment.get("APPDATA"), "vitrine");
        }
        if (system == OperatingSystem.MAC) {
            return home.resolve("Library/Application Support/vitrine");
        }
        String configured = environment.getOrDefault("XDG_CONFIG_HOME", "");
        return (configured.isBlank() ? home.resolve(".config") : Path.of(configured))
                .resolve("vitrine");
    }

    /// Where the clusters of free play are kept; empty if nothing is stored.
    public Optional<Path> clusters() {
        return Optional.ofNullable(file).map(it -> it.sibling("clusters"));
    }

    /// Whether there was no file when the window opened.
    public boolean isFirstVisit() {
        return isFirstVisit;
    }

    private void set(String key, String value) {
        change(key, all -> all.setProperty(key, value));
    }

    /// @param change is applied in memory now, and later to the file, which another window may have
    ///   changed
    private void change(String name, Consumer<Properties> change) {
        Properties before = (Properties) kept.clone();
        change.accept(kept);
        if (file != null && !kept.equals(before)) {
            file.change(name, change);
        }
    }

    public double width() {
        return number("width", ScaledRoot.WIDTH_MIN, SIDE_MAX, WIDTH);
    }

    public double height() {
        return number("height", ScaledRoot.HEIGHT_MIN, SIDE_MAX, HEIGHT);
    }

    private double number(String key, double least, double most, double otherwise) {
        try {
            double value = Double.parseDouble(kept.getProperty(key, ""));
            return value >= least && value <= most ? value : otherwise;
        } catch (NumberFormatException e) {
            return otherwise;
        }
    }

    /// Empty when nothing valid is stored.
    private <E extends Enum<E>> Optional<E> choice(String key, E[] values) {
        String name = kept.getProperty(key, "");
        return Arrays.stream(values).filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
    }

    public void size(double width, double height) {
        set("width", Long.toString(Math.round(width)));
        set("height", Long.toString(Math.round(height)));
    }

    Look look() {
        return choice("theme", Look.values()).orElse(Look.SYSTEM);
    }

    public void look(Look look) {
        set("theme", look.name().toLowerCase(Locale.ROOT));
    }

    Motion motion() {
        return choice("motion", Motion.values()).orElse(Motion.SYSTEM);
    }

    public void motion(Motion motion) {
        set("motion", motion.name().toLowerCase(Locale.ROOT));
    }

    /// Which episodes are played in slow motion.
    public SlowMotion slowMotion() {
        return choice("slow-motion", SlowMotion.values()).orElse(SlowMotion.FIRST);
    }

    public void slowMotion(SlowMotion choice) {
        set("slow-motion", choice.name().toLowerCase(Locale.ROOT));
    }

    /// The layout that the window was left in; empty when none was stored.
    public Optional<Layout> layout() {
        return choice("layout", Layout.values());
    }

    public void layout(Layout layout) {
        set("layout", layout.name().toLowerCase(Locale.ROOT));
    }

    /// The window's scale, one of [Appearance#PERCENTS].
    int percent() {
        double kept = number("percent", 0, SIDE_MAX, 100);
        return Appearance.PERCENTS.contains((int) kept) ? (int) kept : 100;
    }

    public void percent(int percent) {
        set("percent", Integer.toString(percent));
    }

    /// The view below the stage. Earlier versions stored views here that are now in the side panel.
    public String tab() {
        return kept.getProperty("lens", "story");
    }

    public void tab(String id) {
        set("lens", id);
    }

    /// The stage's zoom level; null fits it to the window.
    public @Nullable ZoomLevel level() {
        return choice("zoom", ZoomLevel.values()).orElse(null);
    }

    public void level(@Nullable ZoomLevel level) {
        set("zoom", level == null ? AUTOMATIC : level.name().toLowerCase(Locale.ROOT));
    }

    /// Whether the stage of free play shows topics and programs instead of the brokers.
    public boolean showsTopics() {
        return kept.getProperty("picture", "").equals("topics");
    }

    public void showTopics(boolean isChosen) {
        set("picture", isChosen ? "topics" : "brokers");
    }

    /// The height that the user chose; zero for none.
    public double drawerHeight() {
        return number("drawer", 0, SIDE_MAX, 0);
    }

    public void drawerHeight(double height) {
        set("drawer", Long.toString(Math.round(height)));
    }

    /// The width of the side panel; zero for the usual one.
    public double sideWidth() {
        return number("side-width", 0, SIDE_MAX, 0);
    }

    public void sideWidth(double width) {
        set("side-width", Long.toString(Math.round(width)));
    }

    /// The tab of the side panel; empty before the user has chosen one.
    public String sideTab() {
        return kept.getProperty("side", "");
    }

    public void sideTab(String id) {
        set("side", id);
    }

    /// The student's work in Vitrine's own course.
    public StudentWork work() {
        return work("");
    }

    /// @param course the id of a teacher's course; empty for Vitrine's
    public StudentWork work(String course) {
        return new StudentWork(course, kept, this::change);
    }

    /// The command that the user has typed for an exercise; empty for none.
    ///
    /// @param exercise the exercise's id, or the path of the user's own file
    public String command(String exercise) {
        return kept.getProperty("command." + exercise, "");
    }

    public void command(String exercise, String command) {
        set("command." + exercise, command);
    }

    /// The working folder of an exercise's command; empty for none.
    public String commandFolder(String exercise) {
        return kept.getProperty("folder." + exercise, "");
    }

    public void commandFolder(String exercise, String folder) {
        set("folder." + exercise, folder);
    }

    /// Deletes the commands of all exercises, because they start the previous student's programs.
    public void forgetCommands() {
        change("commands", all -> remove(all, List.of("command.", "folder.")));
    }

    /// Removes the keys that have one of the prefixes.
    static void remove(Properties all, List<String> starts) {
        all.stringPropertyNames().stream()
                .filter(key -> starts.stream().anyMatch(key::startsWith))
                .forEach(all::remove);
    }

    /// The user's own lessons, last opened first.
    public List<Path> ownLessons() {
        return OWN_LESSONS.in(kept);
    }

    /// Moves a lesson to the front of the recent lessons.
    public void ownLesson(Path opened) {
        change("own-lesson " + opened, all -> OWN_LESSONS.addFirst(all, opened));
    }

    /// The files of all kinds that the user has opened, the last one first.
    public List<Path> recentFiles() {
        return RECENT_FILES.in(kept);
    }

    public void addRecentFile(Path opened) {
        change("recent " + opened, all -> RECENT_FILES.addFirst(all, opened));
    }

    public void removeRecentFile(Path file) {
        change("recent " + file, all -> RECENT_FILES.remove(all, file));
    }

    /// The lessons' language; empty when none was chosen.
    public Optional<String> language() {
        return Optional.ofNullable(kept.getProperty("language"));
    }

    public void language(String language) {
        set("language", language);
    }

    /// Whether the user chose `localhost:9092` for the brokers.
    public boolean usesKafkaPort() {
        return kept.getProperty("port", "").equals("kafka");
    }

    public void useKafkaPort(boolean chosen) {
        set("port", chosen ? "kafka" : "default");
    }

    /// A panel is closed until the user opens it.
    public boolean isOpen(String panel) {
        return kept.getProperty(panel, "folded").equals("open");
    }

    public void open(String panel, boolean open) {
        set(panel, open ? "open" : "folded");
    }

    /// Writes changes that are not in the file yet, before the process ends.
    public void save() {
        if (file != null) {
            file.save();
        }
    }

    /// Why the file lacks some changes; empty if the last write has worked.
    public Optional<String> whyNotSaved() {
        return Optional.ofNullable(file).flatMap(PreferencesFile::whyNotSaved);
    }

    /// All settings, as the file would have them.
    public String text() {
        return PreferencesFile.text(kept);
    }
}
