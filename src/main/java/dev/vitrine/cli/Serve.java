package dev.vitrine.cli;

import dev.vitrine.cli.setup.ClusterOptions;
import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.cluster.recording.Recorder;
import dev.vitrine.cluster.workload.Auditor;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.model.fault.FaultSyntaxException;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.action.ActionExecutor;
import dev.vitrine.support.failure.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A cluster without a window: prints `READY bootstrap=…` once it serves, then carries out the
/// actions it reads from standard input, one a line, and answers each on a line. Standard error
/// says what the brokers refuse, and that the cluster's time lags.
///
/// The end of standard input is not the end of the cluster; `quit` and SIGTERM are.
@Command(
        name = "serve",
        description = "Run a cluster without a window.",
        modelTransformer = ServeHelp.class,
        sortOptions = false)
final class Serve implements Callable<Integer> {
    /// How long the cluster may need until every broker is ready.
    private static final Duration READY_MAX = Duration.ofSeconds(30);

    /// How long an action may need to take effect. A broker that stops cleanly first hands over its
    /// partitions.
    private static final Duration ACTION_MAX = Duration.ofSeconds(60);

    /// How long the process may wait for the cluster to stop.
    private static final Duration CLOSE_MAX = Duration.ofSeconds(10);

    /// How often the events are searched for refusals.
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);

    /// Events that may wait for that. Beyond this, requests and their refusals are dropped.
    private static final int EVENTS_MAX = 50_000;

    /// How long a line of standard input may be.
    private static final int LINE_CHARS_MAX = 10_000;

    @Mixin private ClusterOptions options = new ClusterOptions();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "The folder in which the cluster stores its data and finds it again (default: a"
                            + " temporary folder).")
    private @Nullable Path data;

    @Option(
            names = "--record",
            paramLabel = "FILE",
            description =
                    "Record the run in a new file. To look at it later: vitrine FILE. The file is"
                        + " saved every half second, so it survives a crash. Recording ends at 1 GB"
                        + " or 20 million events; after 256 MB the bytes of requests and records"
                        + " are left out.")
    private @Nullable Path record;

    @Spec private CommandSpec spec;

    private final CountDownLatch quit = new CountDownLatch(1);

    /// Everything is closed.
    private final CountDownLatch ended = new CountDownLatch(1);

    @Override
    public Integer call() throws InterruptedException {
        if (data != null && data.toString().isEmpty()) {
            throw new CommandException("--data needs the name of a folder");
        }
        PrintWriter out = spec.commandLine().getOut();
        ClusterConfig config = config(options.setup(this::config, this::warn));
        EventHub hub = new EventHub();
        try (Subscription events = hub.open(EVENTS_MAX);
                Recorder recorder =
                        record == null ? null : Recorder.begin(record, hub, this::warn);
                LiveRun run = LiveRun.start(config, TimingPreset.PRODUCTION, hub);
                // The clients end cleanly even if the data is not kept.
                Workload clients = run.workload();
                Auditor auditor = recorder == null ? null : run.recordTo(recorder)) {
            Cluster cluster = run.cluster();
            cluster.notices().forEach(this::warn);
            if (config.second().isPresent()) {
                warn(
                        (config.second().get().isLocal()
                                        ? "clients can also connect to "
                                        : "clients in containers connect to ")
                                + cluster.secondBootstrap());
            }
            if (config.sasl().isPresent()) {
                warn("clients log in at " + cluster.loginBootstrap());
            }
            cluster.awaitReady(READY_MAX);
            out.println("READY bootstrap=" + cluster.bootstrap());
            ServedEvents seen = new ServedEvents(events, run.latest(), this::warn);
            Thread.ofVirtual()
                    .name("actions")
                    .start(() -> readActions(run.executor(), cluster.clock(), seen, out));
            Runtime.getRuntime().addShutdownHook(new Thread(this::quit, "vitrine-quit"));
            reportUntilQuit(seen, cluster);
            return 0;
        } finally {
            ended.countDown();
        }
    }

    private void reportUntilQuit(ServedEvents seen, Cluster cluster) throws InterruptedException {

        boolean quits = false;
        boolean hasLagged = false;
        while (!quits) {
            quits = quit.await(LOOK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
            seen.catchUp();
            if (!hasLagged && cluster.isLagging()) {
                hasLagged = true;
                warn(
                        "the computer is busy, so the cluster's time runs slower than the clock;"
                            + " locks, sessions and timeouts last longer than their settings say");
            }
        }
    }

    private ClusterConfig config(ClusterSetup setup) {
        return setup.config(TimingPreset.PRODUCTION, data);
    }

    /// Runs when the process receives a signal. Waits until the recording and the cluster are
    /// closed.
    private void quit() {
        quit.countDown();
        try {
            if (!ended.await(CLOSE_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                warn("the cluster did not stop within " + CLOSE_MAX.toSeconds() + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void warn(String sentence) {
        spec.commandLine().getErr().println(sentence + ".");
    }

    private void readActions(
            ActionExecutor executor, DilatableClock clock, ServedEvents seen, PrintWriter out) {
        try (Reader in =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (Optional<String> line = nextLine(in); line.isPresent(); line = nextLine(in)) {
                String action = line.get().strip();
                if (line.get().length() > LINE_CHARS_MAX) {
                    out.println("refused: a line has at most " + LINE_CHARS_MAX + " characters");
                } else if (action.equals("quit")) {
                    out.println("done: quit");
                    quit.countDown();
                    return;
                } else if (action.matches("why(\\s.*)?")) {
                    seen.why(action.substring("why".length()).strip()).forEach(out::println);
                } else if (!action.isEmpty()) {
                    out.println(answer(executor, clock, action));
                }
            }
        } catch (IOException e) {
            out.println("refused: standard input can no longer be read: " + e.getMessage());
        }
    }

    private static String answer(ActionExecutor executor, DilatableClock clock, String line) {
        try {
            Action action = executor.read(line);
            CompletableFuture<Void> effect = executor.execute(action, false);
            if (action.needsRunningTime() && clock.isPaused()) {
                // Do not wait: the line that resumes time comes later on this input.
                return "done: " + action.text() + "; it ends when time goes on";
            }
            if (action.isAwaited()) {
                effect.orTimeout(ACTION_MAX.toMillis(), TimeUnit.MILLISECONDS).join();
            }
            return "done: " + action.text();
        } catch (FaultSyntaxException
                | LessonFileException
                | ClusterException
                | WorkloadException e) {
            return "refused: " + e.getMessage();
        } catch (CompletionException e) {
            return e.getCause() instanceof TimeoutException
                    ? "refused: not in effect after " + ACTION_MAX.toSeconds() + " s"
                    : "refused: " + (e.getCause() == null ? e : e.getCause()).getMessage();
        }
    }

    /// @return empty at the end of the input; a line that is too long is cut off, but stays too
    ///   long
    private static Optional<String> nextLine(Reader in) throws IOException {
        var line = new StringBuilder();
        int read = in.read();
        if (read < 0) {
            return Optional.empty();
        }
        for (; read >= 0 && read != '\n'; read = in.read()) {
            if (line.length() <= LINE_CHARS_MAX) {
                line.append((char) read);
            }
        }
        return Optional.of(line.toString());
    }
}
