package dev.vitrine.cluster.live.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.event.Event;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Hides the place of a cluster's data folder in events and in copies of frames. They become
/// recordings, pages and pictures for other people, and the place often has the user's name.
///
/// The path `/home/ann/data/node-1` becomes `node-1` in an event. A frame keeps its length, so
/// there it becomes `**************/node-1`.
public final class HiddenFolder {
    public static final HiddenFolder NONE = new HiddenFolder(List.of());

    /// How the name of a node's folder begins.
    public static final String NODE = "node-";

    private static final byte STAR = '*';

    /// Fewer bytes of a path say nothing, and a record may end with them by chance.
    private static final int CUT_BYTES_MIN = 4;

    /// The ways to write the folder, each with its last separator. The longest is first.
    private final List<String> spellings;

    private HiddenFolder(List<String> spellings) {
        this.spellings = spellings;
    }

    /// @param nodeFolders the folder of one node, in each way that it is written
    public static HiddenFolder of(String... nodeFolders) {
        return new HiddenFolder(
                Stream.of(nodeFolders)
                        .map(path -> path.substring(0, Math.max(0, path.lastIndexOf(NODE))))
                        .filter(folder -> folder.length() > 1)
                        // The metadata log has JSON, which doubles the separator of Windows.
                        .flatMap(folder -> Stream.of(folder, folder.replace("\\", "\\\\")))
                        .distinct()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .toList());
    }

    /// The folder that an event of an older recording names.
    public static HiddenFolder of(Event.NodeConfigured event) {
        return of(event.settings().getOrDefault(BrokerSettings.LOG_DIRS.name(), ""));
    }

    public Event hiddenIn(Event event) {
        return switch (event) {
            case Event.NodeConfigured e ->
                    new Event.NodeConfigured(e.node(), e.atMs(), hiddenIn(e.settings()));
            case Event.NodeEnded e ->
                    new Event.NodeEnded(e.node(), e.atMs(), e.ending(), hiddenIn(e.detail()));
            case Event.ConfigChanged(int node, long atMs, String resource, String key, String value)
                    when value != null ->
                    new Event.ConfigChanged(node, atMs, resource, key, hiddenIn(value));
            default -> event;
        };
    }

    private Map<String, String> hiddenIn(Map<String, String> settings) {
        Map<String, String> hidden = new TreeMap<>(settings);
        hidden.replaceAll((_, value) -> hiddenIn(value));
        return Collections.unmodifiableMap(hidden);
    }

    private String hiddenIn(String text) {
        String hidden = text;
        for (String folder : spellings) {
            hidden = hidden.replace(folder + NODE, NODE);
        }
        return hidden;
    }

    /// @param length of the whole frame. The copy may be cut in the middle of a path
    public void hideIn(byte[] copy, int length) {
        for (String folder : spellings) {
            String bytes = new String(copy, ISO_8859_1);
            String path = new String((folder + NODE).getBytes(UTF_8), ISO_8859_1);
            int stars = path.length() - NODE.length() - (folder.endsWith("\\\\") ? 2 : 1);
            for (int at = bytes.indexOf(path); at >= 0; at = bytes.indexOf(path, at + 1)) {
                Arrays.fill(copy, at, at + stars, STAR);
            }
            if (copy.length < length) {
                hideAtEnd(copy, bytes, path);
            }
        }
    }

    private static void hideAtEnd(byte[] copy, String bytes, String path) {
        for (int kept = Math.min(copy.length, path.length() - 1); kept >= CUT_BYTES_MIN; kept--) {
            if (bytes.regionMatches(copy.length - kept, path, 0, kept)) {
                Arrays.fill(copy, copy.length - kept, copy.length, STAR);
                return;
            }
        }
    }
}
