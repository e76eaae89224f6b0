package dev.vitrine.ui;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.Picture;
import dev.vitrine.ui.export.PictureExport;

import javafx.application.Platform;
import javafx.scene.control.Labeled;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Makes the picture of the README from a real run: a new user opens the window and kills a broker.
/// `mvn -q -Pbench -Dbench=dev.vitrine.ui.ReadmePicture`. Look at it before you commit it.
final class ReadmePicture {
    private static final StartOptions FIRST_START =
            new StartOptions(3, 0, null, null, 1, null, null, true, null);

    private ReadmePicture() {}

    public static void main(String[] args) throws IOException {
        Path home = Files.createTempDirectory("vitrine-readme");
        LessonLibrary lessons = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        WindowPreferences preferences = WindowPreferences.in(home.resolve("window.properties"));
        try (OpenWindow open = OpenWindow.with(FIRST_START, preferences, lessons)) {
            Await.until("one control pulses", () -> pulsing(open).isPresent());
            open.clickOn(open.window().layout().stage(), Fx.on(() -> pulsing(open).orElseThrow()));
            Await.until("who took over", () -> text(open, "#sentence").startsWith("Orders lost"));
            Picture.write(
                    Fx.on(() ->
                            PictureExport.of(open.window().scene(), open.window().appearance())),
                    Path.of("assets", "window.png"));
        }
        Platform.exit();
        System.exit(0);
    }

    private static Optional<String> pulsing(OpenWindow open) {
        return open.window().layout().stage().drawing().elements().stream()
                .filter(element -> element.action() != null && element.state().equals("STOPS"))
                .map(DrawnElement::id)
                .findFirst();
    }

    private static String text(OpenWindow open, String id) {
        return open.window().scene().lookup(id) instanceof Labeled labeled
                ? String.valueOf(labeled.getText())
                : "";
    }
}
