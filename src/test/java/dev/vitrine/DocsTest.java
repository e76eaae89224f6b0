package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vitrine.cli.VitrineCommand;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.ui.side.SideTab;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks the links, names and commands in the documentation.
class DocsTest {
    private static final Path SOURCES = Path.of("src/main/java/dev/vitrine");
    private static final String ARCHIVE_README = "src/main/dist/README.md";
    private static final String COMMANDS = "src/docs/COMMANDS.md";
    private static final String MANUAL = "src/docs/WINDOW.md";
    private static final int SMALL_PACKAGE_FILES_MAX = 20;

    @Test
    void architecturePageNamesEveryFolderAndEachFolderItsParts() throws IOException {
        List<String> layers = Layers.fromTheTop();
        assertThat(layers).containsExactlyInAnyOrderElementsOf(foldersIn(SOURCES));
        for (String layer : layers) {
            Path info = SOURCES.resolve(layer).resolve("package-info.java");
            assertThat(firstOfEachMatch(info.toString(), "`([a-z]+)`"))
                    .as("%s", info)
                    .containsAll(foldersIn(SOURCES.resolve(layer)));
        }
    }

    private static List<String> foldersIn(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(Files::isDirectory)
                    .map(each -> each.getFileName().toString())
                    .toList();
        }
    }

    @Test
    void manualNamesEachTabOfTheSidePanel() throws IOException {
        assertThat(firstOfEachMatch(MANUAL, "\\*([A-Z][a-z]+)\\*"))
                .containsAll(Stream.of(SideTab.values()).map(SideTab::title).toList());
    }

    @Test
    void manualShowsEachOfItsPictures() throws IOException {
        assertThat(firstOfEachMatch(MANUAL, "\\(\\.\\./\\.\\./(assets/[^)]+)"))
                .map(picture -> Path.of(picture).toString())
                .containsExactlyInAnyOrderElementsOf(files(Path.of("assets/manual"), ".png"));
    }

    private static List<String> files(Path folder, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.map(Path::toString).filter(file -> file.endsWith(ending)).toList();
        }
    }

    @Test
    void largePackagesSayWhichClassesToRead() throws IOException {
        List<Path> folders;
        try (Stream<Path> all = Files.walk(SOURCES)) {
            folders = all.filter(Files::isDirectory).toList();
        }
        for (Path folder : folders) {
            List<String> files;
            try (Stream<Path> all = Files.list(folder)) {
                files =
                        all.filter(Files::isRegularFile)
                                .map(file -> file.getFileName().toString())
                                .toList();
            }
            if (files.size() > SMALL_PACKAGE_FILES_MAX) {
                String info = folder.resolve("package-info.java").toString();
                assertThat(firstOfEachMatch(info, "[\\[`]([A-Z]\\w+)"))
                        .as("the reading order in %s", info)
                        .anyMatch(name -> files.contains(name + ".java"));
            }
        }
    }

    @Test
    void filesInTheArchitecturePageExist() throws IOException {
        for (String name : firstOfEachMatch("ARCHITECTURE.md", "`((?:[a-z]+/)+[A-Z]\\w+)")) {
            assertThat(SOURCES.resolve(name + ".java")).exists();
        }
    }

    @Test
    void filesAndTestsInTheRecipesExist() throws IOException {
        String page = "src/docs/CHANGING.md";
        List<String> files = firstOfEachMatch(page, "`((?:[a-z]+/)+[\\w.-]+\\.[a-z]+)`");
        assertThat(files).hasSizeGreaterThan(20);
        for (String file : files) {
            boolean isFromRoot = file.startsWith("src/") || file.startsWith("scenarios/");
            assertThat(isFromRoot ? Path.of(file) : SOURCES.resolve(file)).exists();
        }
        for (String tests : firstOfEachMatch(page, "-Dtest='?([\\w*,]+)")) {
            for (String test : tests.split(",")) {
                PathMatcher named =
                        FileSystems.getDefault().getPathMatcher("glob:" + test + ".java");
                try (Stream<Path> all = Files.walk(Path.of("src/test/java"))) {
                    assertThat(all.map(Path::getFileName)).as(test).anyMatch(named::matches);
                }
            }
        }
    }

    @Test
    void linksAndPicturesExist() throws IOException {
        for (Path page : pages()) {
            // Examples of lessons have references, which look like links.
            String prose = Files.readString(page).replaceAll("(?s)```.*?```", "");
            for (Matcher link = Pattern.compile("\\]\\(([^):#]+)\\)").matcher(prose);
                    link.find(); ) {
                assertThat(page.resolveSibling(link.group(1))).as("a link in %s", page).exists();
            }
        }
    }

    @Test
    void mavenCommandsWorkInPowerShell() throws IOException {
        for (Path page : pages()) {
            assertThat(firstOfEachMatch(page.toString(), "mvn[^`\n]* (-D[^\\s`]*\\.[^\\s`]*)"))
                    .as("options in %s that PowerShell splits at the dot; quote them", page)
                    .isEmpty();
        }
    }

    private static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>();
        pages.add(Path.of("README.md"));
        pages.add(Path.of("ARCHITECTURE.md"));
        pages.add(Path.of("CHANGELOG.md"));
        pages.add(Path.of("CONTRIBUTING.md"));
        pages.add(Path.of("scenarios", "README.md"));
        pages.add(Path.of("scenarios", "RECIPES.md"));
        pages.add(Path.of("scenarios", "REFERENCE.md"));
        try (Stream<Path> docs = Files.walk(Path.of("src/docs"))) {
            docs.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
        }
        return pages;
    }

    @Test
    void readmeOfTheArchiveNeedsOnlyTheArchive() throws IOException {
        assertThat(Path.of(ARCHIVE_README))
                .content(UTF_8)
                .doesNotContain("mvn", "Maven", "target/");
        assertThat(firstOfEachMatch(ARCHIVE_README, "\\]\\(([^):#]+)\\)"))
                .containsExactly("scenarios/README.md", "scenarios/REFERENCE.md", "LICENSE");
        for (String page :
                List.of("scenarios/README.md", "scenarios/RECIPES.md", "scenarios/REFERENCE.md")) {
            assertThat(Path.of(page)).content(UTF_8).doesNotContain("](..");
        }
    }

    @Test
    void readmesAndHelpSayWhoseBrokersTheyAre() throws IOException {
        StringWriter help = new StringWriter();
        VitrineCommand.run(new PrintWriter(help, true), new PrintWriter(help, true), "--help");
        for (String text :
                List.of(
                        Files.readString(Path.of("README.md")),
                        Files.readString(Path.of(ARCHIVE_README)),
                        help.toString())) {
            assertThat(text.replaceAll("\\s+", " "))
                    .contains(
                            "The brokers are Vitrine's own",
                            "speak Kafka's protocol",
                            "with Apache Kafka 4.4",
                            "not affiliated with the Apache Software Foundation")
                    .doesNotContain("real Kafka");
        }
    }

    @Test
    void commandsOfTheReadmesExist() throws IOException {
        List<String> commands = firstOfEachMatch(COMMANDS, "(?m)^vitrine ([a-z]+) ");
        assertThat(commands).contains("serve", "play", "simulate");
        commands.addAll(firstOfEachMatch("README.md", "bin/vitrine ([a-z]+)"));
        commands.addAll(firstOfEachMatch(ARCHIVE_README, "bin/vitrine ([a-z]+) "));
        for (String command : commands) {
            StringWriter out = new StringWriter();
            PrintWriter writer = new PrintWriter(out, true);
            assertThat(VitrineCommand.run(writer, writer, command, "--help")).isZero();
            assertThat(out.toString()).contains("vitrine " + command);
        }
    }

    @Test
    void helpOfServeNamesEveryFault() {
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out, true);
        assertThat(VitrineCommand.run(writer, writer, "serve", "--help")).isZero();
        List<String> words = List.of(out.toString().split("[\\s,]+"));
        assertThat(Fault.verbs().stream().filter(verb -> !words.contains(verb)))
                .as("faults without an example in the help of Serve")
                .isEmpty();
    }

    @Test
    void decisionsNameTestsThatExist() throws IOException {
        try (Stream<Path> decisions = Files.list(Path.of("src/docs/decisions"))) {
            for (Path decision : decisions.toList()) {
                for (String test : firstOfEachMatch(decision.toString(), "`([A-Z][A-Za-z]+Test)")) {
                    try (Stream<Path> tests = Files.walk(Path.of("src/test/java"))) {
                        assertThat(tests.map(path -> path.getFileName().toString()))
                                .as("%s in %s", test, decision)
                                .contains(test + ".java");
                    }
                }
            }
        }
    }

    private static List<String> firstOfEachMatch(String file, String regex) throws IOException {
        Matcher matcher = Pattern.compile(regex).matcher(Files.readString(Path.of(file)));
        List<String> found = new ArrayList<>();
        while (matcher.find()) {
            found.add(matcher.group(1));
        }
        return found;
    }
}
