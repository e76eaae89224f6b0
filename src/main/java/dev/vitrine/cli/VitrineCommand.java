package dev.vitrine.cli;

import dev.vitrine.cli.setup.ClusterOptions;
import dev.vitrine.cli.setup.LoginOptions;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.JarUrls;
import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.OwnCourse;
import dev.vitrine.lesson.file.Plans;
import dev.vitrine.presenter.BuildInfo;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.saved.ClusterFile;
import dev.vitrine.run.saved.VitrineFile;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.failure.FailureLog;
import dev.vitrine.support.failure.UnloadedLibrary;
import dev.vitrine.support.failure.UserFacingException;
import dev.vitrine.support.memory.GarbageWatch;
import dev.vitrine.ui.SystemDescription;
import dev.vitrine.ui.WindowLauncher;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/// The command line. Without a subcommand it opens the window; subcommands work without one.
@Command(
        name = "vitrine",
        description = {
            "See what happens inside a Kafka cluster that runs on this computer.",
            "The brokers are Vitrine's own. They speak Kafka's protocol, and tests compare them"
                + " with Apache Kafka 4.4. The project is not affiliated with the Apache Software"
                + " Foundation."
        },
        versionProvider = VitrineCommand.Version.class,
        sortOptions = false)
public final class VitrineCommand implements Callable<Integer> {
    private static final List<Class<?>> SUBCOMMANDS =
            List.of(
                    Play.class,
                    ListLessons.class,
                    ShowExercise.class,
                    TestProgram.class,
                    Validate.class,
                    WritePhrases.class,
                    Rehearse.class,
                    Compare.class,
                    Handout.class,
                    Answers.class,
                    Serve.class,
                    Watch.class,
                    Kafka.class,
                    Export.class,
                    Simulate.class);

    /// The lesson that is played when no window can open.
    private static final String LESSON = "kill-the-leader";

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    @SuppressWarnings("unused")
    private boolean help;

    @Option(names = "--version", versionHelp = true, description = "Show the version and commit.")
    @SuppressWarnings("unused")
    private boolean version;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description =
                    "A recording (.vitrine) or a saved cluster (.vitrine-cluster) to open in the"
                        + " window, a lesson (.json) to play, or a course (its folder, ZIP archive"
                        + " or course.json).")
    private @Nullable Path file;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Open the window with the cluster that serve --data stored in this folder.")
    private @Nullable Path data;

    @Option(
            names = "--explore",
            description = "Open the window with all panels and an empty cluster.")
    private boolean explores;

    @Option(
            names = "--plan",
            paramLabel = "NAME",
            description =
                    "Open a plan for teachers as a course: 90-minutes, one-day or three-weeks.")
    private @Nullable String plan;

    @Mixin private ClusterOptions cluster = new ClusterOptions();

    @Spec private CommandSpec spec;

    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"Vitrine " + BuildInfo.current().text()};
        }
    }

    private VitrineCommand() {}

    /// Runs the command line of this process, on its standard output and error.
    ///
    /// @return one of the [ExitCodes]
    public static int runOnConsole(String[] args) {
        // An exception that ends one of Kafka's tools is its way to report bad input.
        if (!Kafka.namesTool(args)) {
            Thread.setDefaultUncaughtExceptionHandler(
                    new FailureLog(WindowPreferences.folder(), SystemDescription::line));
        }
        JarUrls.install();
        GarbageWatch.start();
        StartCache.makeWithWindow();
        if (OperatingSystem.current() == OperatingSystem.WINDOWS) {
            WindowsConsole.useUtf8();
        }
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        return run(out, err, args);
    }

    /// Runs one command line.
    ///
    /// @return one of the [ExitCodes]
    public static int run(PrintWriter out, PrintWriter err, String... args) {
        Optional<String> unreadable = ArgumentCheck.rejection(args);
        if (unreadable.isPresent()) {
            // A double click passes one file.
            return reject(unreadable.get(), args.length == 1, err);
        }
        if (Kafka.namesTool(args)) {
            return Kafka.runTool(err, args);
        }
        // The AOT cache cannot hold picocli's classes, and the usual start has nothing to parse.
        if (args.length == 0 && Display.missing().isEmpty()) {
            try {
                WindowLauncher.open();
                return 0;
            } catch (RuntimeException | LinkageError e) {
                return report(e, true, err);
            }
        }
        return commandLine(args)
                .setOut(out)
                .setErr(err)
                .setUsageHelpAutoWidth(true)
                // In the command after -- an @file belongs to the user's program.
                .setExpandAtFiles(!List.of(args).contains("--"))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionStrategy(VitrineCommand::execute)
                .setParameterExceptionHandler((error, ignored) ->
                        reject(
                                sentence(LoginOptions.withoutPassword(error, args)),
                                error.getCommandLine().getCommand() instanceof VitrineCommand,
                                err))
                .setExecutionExceptionHandler((failure, failed, ignored) ->
                        report(failure, wantsWindow(failed.getCommand()), err))
                .execute(args);
    }

    /// Has only the subcommand that the arguments begin with, because picocli needs time to read
    /// the options of each. Otherwise it has all.
    private static CommandLine commandLine(String[] args) {
        CommandLine line = new CommandLine(new VitrineCommand());
        SUBCOMMANDS.stream()
                .filter(each ->
                        args.length > 0 && each.getAnnotation(Command.class).name().equals(args[0]))
                .findFirst()
                .<List<Class<?>>>map(List::of)
                .orElse(SUBCOMMANDS)
                .forEach(each -> line.addSubcommand(new CommandLine(each)));
        return line;
    }

    private static boolean wantsWindow(Object command) {
        return command instanceof VitrineCommand
                || (command instanceof Play play && play.wantsWindow());
    }

    /// @return the exit code
    private static int reject(String sentence, boolean wantsWindow, PrintWriter err) {
        err.println(sentence);
        if (wantsWindow) {
            StartFailure.show(sentence);
        }
        return ExitCodes.REJECTED;
    }

    /// @return the exit code
    private static int report(Throwable failure, boolean wantsWindow, PrintWriter err) {
        if (failure instanceof UserFacingException) {
            return reject(sentence(failure.getMessage()), wantsWindow, err);
        }
        Optional<UnloadedLibrary> library = UnloadedLibrary.behind(failure);
        if (library.isPresent()) {
            return reject(sentence(library.get().sentence()), wantsWindow, err);
        }
        err.println("Vitrine failed because of a bug:");
        failure.printStackTrace(err);
        FailureLog.installed()
                .ifPresent(log -> {
                    log.add(Thread.currentThread(), failure);
                    String where = "The details are in " + log.file() + ".";
                    err.println(where);
                    if (wantsWindow) {
                        StartFailure.showBug(failure, where);
                    }
                });
        return ExitCodes.BUG;
    }

    /// A subcommand would ignore a file or an option that stands before its name.
    private static int execute(ParseResult parsed) {
        VitrineCommand root = parsed.commandSpec().commandLine().getCommand();
        Optional<String> ignored =
                Optional.ofNullable(root.file)
                        .map(Path::toString)
                        .or(() -> Optional.ofNullable(root.data).map(_ -> "--data"))
                        .or(() -> Optional.ofNullable(root.plan).map(_ -> "--plan"))
                        .or(root.cluster::given);
        if (parsed.hasSubcommand() && ignored.isPresent()) {
            String name = parsed.subcommand().commandSpec().name();
            throw new ParameterException(
                    parsed.commandSpec().commandLine(),
                    "'%s' cannot stand before %s; vitrine %s --help shows how to use it"
                            .formatted(ignored.get(), name, name));
        }
        try {
            return new CommandLine.RunLast().execute(parsed);
        } catch (LinkageError e) {
            // A library is missing or does not fit this system. picocli reports only exceptions.
            throw new ExecutionException(parsed.asCommandLineList().getLast(), e.toString(), e);
        }
    }

    /// Opens the window, with a recording or a stored cluster if the arguments name one.
    @Override
    public Integer call() {
        if (plan != null) {
            return openPlan(plan);
        }
        if (file != null && data != null) {
            throw new CommandException(
                    "the window can open " + file + ", or the cluster in --data, but not both");
        }
        if (data != null) {
            ClusterConfig.ofStored(data);
            ClusterSetup setup = setup();
            checkDisplay("serve --data " + data + " runs this cluster without a window");
            WindowLauncher.launch(StartOptions.ofData(data).with(setup));
            return 0;
        }
        VitrineFile kind = file == null ? null : VitrineFile.of(file);
        if (file != null && kind == VitrineFile.CLUSTER) {
            return openCluster(file);
        }
        if (file != null && kind == VitrineFile.COURSE) {
            return openCourse(file);
        }
        if (cluster.given().isEmpty()) {
            return file == null ? openFreePlay() : open(file, kind == VitrineFile.LESSON);
        }
        if (file != null) {
            throw new CommandException(
                    "%s describes a cluster for free play, so it cannot stand beside '%s'"
                            .formatted(cluster.given().get(), file));
        }
        ClusterSetup setup = setup();
        checkDisplay("serve takes the same options and needs no window");
        WindowLauncher.launch(StartOptions.ofFreePlay().with(setup));
        return 0;
    }

    /// Checks the options before the window opens.
    private ClusterSetup setup() {
        return cluster.setup(
                setup -> setup.forWindow().config(TimingPreset.CLASSROOM, data),
                sentence -> spec.commandLine().getErr().println(sentence + "."));
    }

    private int openPlan(String name) {
        if (file != null || data != null || explores) {
            throw new CommandException("--plan cannot stand beside a file, --data or --explore");
        }
        List<LessonLibrary> plans = Plans.of(LessonLibrary.shipped(LessonLibrary.ENGLISH));
        for (LessonLibrary each : plans) {
            if (each.courseId().equals(name)) {
                return openCourse(each.folder());
            }
        }
        throw new CommandException(
                "there is no plan \""
                        + name
                        + "\"; the plans are "
                        + String.join(", ", plans.stream().map(LessonLibrary::courseId).toList()));
    }

    /// Its lessons take the ports of the options. The other options are for free play.
    private int openCourse(Path path) {
        LessonLibrary course =
                OwnCourse.open(path, LessonLibrary.shipped(LessonLibrary.ofSystem()));
        ClusterSetup setup = cluster.given().isEmpty() ? ClusterSetup.DEFAULT : setup();
        checkDisplay("validate " + path + " checks this course without a window");
        WindowLauncher.openCourse(course, setup);
        return 0;
    }

    /// A saved cluster has its own nodes and settings, and takes ports and logins from the options.
    private int openCluster(Path path) {
        cluster.givenForNodes()
                .ifPresent(option -> {
                    throw new CommandException(
                            "%s cannot stand beside '%s': a saved cluster has its own brokers and settings"
                                    .formatted(option, path));
                });
        ClusterFile.check(path);
        ClusterSetup setup = cluster.given().isEmpty() ? ClusterSetup.DEFAULT : setup();
        checkDisplay("serve --data DIR runs the unpacked cluster without a window");
        WindowLauncher.launch(StartOptions.ofRun(path).with(setup));
        return 0;
    }

    private int open(Path path, boolean isLesson) {
        if (!Files.exists(path)) {
            throw new CommandException("there is no command or file '" + path + "'");
        }
        if (Files.isDirectory(path)) {
            throw new CommandException(
                    path
                            + " is a folder; to open the cluster stored in it, use --data; a course"
                            + " needs a course.json");
        }
        if (isLesson) {
            return spec.commandLine().execute("play", path.toString());
        }
        RecordingFile.check(path);
        checkDisplay("export " + path + " --events FILE writes its events as text");
        WindowLauncher.openRun(path);
        return 0;
    }

    /// @param instead a command that works without a window
    private static void checkDisplay(String instead) {
        Display.missing()
                .ifPresent(why -> {
                    throw new CommandException(why + "; vitrine " + instead);
                });
    }

    /// If no window can open, says why and plays a lesson as text.
    private int openFreePlay() {
        Optional<String> missing = Display.missing();
        if (missing.isEmpty()) {
            if (explores) {
                WindowLauncher.explore();
            } else {
                WindowLauncher.open();
            }
            return 0;
        }
        spec.commandLine().getOut().println(missing.get() + ", so a lesson plays here as text.");
        StartFailure.show(sentence(missing.get()));
        Path built = Path.of("target");
        Path pictures = (Files.isDirectory(built) ? built : Path.of("")).resolve(LESSON);
        int exit =
                spec.commandLine()
                        .execute("play", LESSON, "--headless", "--shots", pictures.toString());
        if (Files.isDirectory(pictures)) {
            spec.commandLine()
                    .getOut()
                    .println("The pictures are in " + pictures.toAbsolutePath() + ".");
        }
        return exit;
    }

    private static String sentence(@Nullable String message) {
        String line = message == null ? "" : message.strip().replaceAll("\\s*\\R\\s*", " ");
        return line.endsWith(".") || line.endsWith("?") ? line : line + ".";
    }
}
