package dev.vitrine.lesson.file;

import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.live.TemporaryFolders;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/// Unpacks the ZIP archive of a course. It writes only plain files, and only below a new folder.
final class CourseArchive {
    /// The most files and folders in an archive.
    static final int ENTRIES_MAX = 5_000;

    /// The most bytes of all unpacked files. The sizes that an archive states do not count.
    static final int BYTES_MAX = 50_000_000;

    /// The most parts of a name in an archive.
    private static final int DEPTH_MAX = 16;

    private static final Pattern SEPARATOR = Pattern.compile("[/\\\\]");

    /// Names that are a drive or a device on Windows.
    private static final Pattern NO_FILE =
            Pattern.compile("(?is).*:.*|(con|prn|aux|nul|com\\d|lpt\\d) *(\\..*)?");

    /// @param path the folders and the name of the file
    private record Packed(ZipEntry entry, List<String> path) {}

    private final Path archive;

    private CourseArchive(Path archive) {
        this.archive = archive;
    }

    /// False only for an archive that can be read and has no course.
    static boolean mayHaveCourse(Path archive) {
        try (ZipFile zip = open(archive)) {
            return top(new CourseArchive(archive).files(zip)).isPresent();
        } catch (IOException | LessonFileException e) {
            // unpack reports it.
            return true;
        }
    }

    /// @return the folder with `course.json`
    /// @throws LessonFileException if the archive is damaged, too large, or has no course
    static Path unpack(Path archive) {
        CourseArchive reader = new CourseArchive(archive);
        try (ZipFile zip = open(archive)) {
            return reader.unpack(zip);
        } catch (FileAlreadyExistsException e) {
            throw reader.wrong("the archive has two files with the same name");
        } catch (IOException | InvalidPathException e) {
            throw reader.wrong("the archive cannot be unpacked: " + e.getMessage());
        }
    }

    /// Windows writes names in the code page of DOS. A Mac writes UTF-8, and does not say so.
    private static ZipFile open(Path archive) throws IOException {
        try {
            return new ZipFile(archive.toFile(), StandardCharsets.UTF_8);
        } catch (ZipException e) {
            return new ZipFile(archive.toFile(), Charset.forName("IBM850"));
        }
    }

    /// Whether a system or a tool has added this file or folder.
    static boolean isHidden(String name) {
        return name.startsWith(".") || name.equals("__MACOSX");
    }

    private Path unpack(ZipFile zip) throws IOException {
        List<Packed> files = files(zip);
        List<String> top = top(files).orElseThrow(() -> wrong("the archive has no course.json"));
        Path folder = TemporaryFolders.untilExit().resolve("course");
        int left = BYTES_MAX;
        for (Packed each : files) {
            List<String> path = each.path();
            if (path.size() <= top.size() || !path.subList(0, top.size()).equals(top)) {
                continue;
            }
            Path file = folder.resolve(String.join("/", path.subList(top.size(), path.size())));
            try (InputStream in = zip.getInputStream(each.entry())) {
                byte[] bytes = in.readNBytes(left + 1);
                left -= bytes.length;
                if (left < 0) {
                    throw wrong("an unpacked course has at most " + BYTES_MAX + " bytes");
                }
                Files.createDirectories(file.resolveSibling(""));
                Files.write(file, bytes, StandardOpenOption.CREATE_NEW);
            }
        }
        return folder;
    }

    private List<Packed> files(ZipFile zip) {
        if (zip.size() > ENTRIES_MAX) {
            throw wrong("the archive of a course has at most " + ENTRIES_MAX + " files");
        }
        List<Packed> files = new ArrayList<>();
        for (ZipEntry entry : zip.stream().toList()) {
            // A Mac writes an umlaut as two characters.
            String name = Normalizer.normalize(entry.getName(), Normalizer.Form.NFC);
            List<String> path =
                    SEPARATOR.splitAsStream(name).filter(part -> !part.equals(".")).toList();
            if (path.isEmpty() || entry.isDirectory() || name.endsWith("\\")) {
                continue;
            }
            if (path.size() > DEPTH_MAX || path.stream().anyMatch(CourseArchive::leadsOutside)) {
                throw wrong("\"" + name + "\" is not allowed as the name of a file in a course");
            }
            if (path.stream().noneMatch(CourseArchive::isHidden)) {
                files.add(new Packed(entry, path));
            }
        }
        return files;
    }

    private static boolean leadsOutside(String part) {
        return part.isEmpty() || part.equals("..") || NO_FILE.matcher(part).matches();
    }

    /// The folders above the topmost `course.json`.
    private static Optional<List<String>> top(List<Packed> files) {
        return files.stream()
                .map(Packed::path)
                .filter(path -> path.getLast().equals(LessonLibrary.COURSE))
                .min(Comparator.comparingInt(List::size))
                .map(path -> path.subList(0, path.size() - 1));
    }

    private LessonFileException wrong(String sentence) {
        return new LessonFileException(String.valueOf(archive.getFileName()), sentence);
    }
}
