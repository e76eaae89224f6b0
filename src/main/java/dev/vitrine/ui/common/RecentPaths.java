package dev.vitrine.ui.common;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/// A list of paths in the preferences, the newest first. A full list drops its oldest path.
///
/// @param prefix of the keys, which end with the place in the list
record RecentPaths(String prefix, int pathsMax) {
    List<Path> in(Properties all) {
        List<Path> found = new ArrayList<>();
        for (int i = 0; i < pathsMax; i++) {
            String path = all.getProperty(prefix + i, "");
            if (!path.isEmpty()) {
                found.add(Path.of(path));
            }
        }
        return found;
    }

    void addFirst(Properties all, Path path) {
        List<Path> paths = in(all);
        paths.remove(path);
        paths.addFirst(path);
        write(all, paths);
    }

    void remove(Properties all, Path path) {
        List<Path> paths = in(all);
        paths.remove(path);
        write(all, paths);
    }

    private void write(Properties all, List<Path> paths) {
        for (int i = 0; i < pathsMax; i++) {
            if (i < paths.size()) {
                all.setProperty(prefix + i, paths.get(i).toString());
            } else {
                all.remove(prefix + i);
            }
        }
    }
}
