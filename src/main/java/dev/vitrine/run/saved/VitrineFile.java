package dev.vitrine.run.saved;

import dev.vitrine.lesson.file.OwnCourse;
import dev.vitrine.lesson.json.FileKind;
import dev.vitrine.lesson.json.JsonFile;

import java.nio.file.Path;

/// What a user means by a file that the window is asked to open.
public enum VitrineFile {
    CLUSTER,
    COURSE,
    LESSON,
    RECORDING;

    /// The file may still be damaged or missing. The reader of its kind then says why. The reader
    /// of lessons also explains an archive or a document.
    public static VitrineFile of(Path path) {
        if (ClusterFile.isSavedCluster(path)) {
            return CLUSTER;
        }
        if (OwnCourse.isOne(path)) {
            return COURSE;
        }
        return switch (FileKind.of(path)) {
            case GZIP -> RECORDING;
            case ZIP, OTHER_ARCHIVE, TAR, PDF, PICTURE, WEB_PAGE, RICH_TEXT -> LESSON;
            case OTHER -> JsonFile.hasSuffix(path.toString()) ? LESSON : RECORDING;
        };
    }
}
