package dev.vitrine.run.action;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.live.time.TimeLimit;
import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.cluster.tools.OutputLines;
import dev.vitrine.cluster.tools.ToolException;
import dev.vitrine.cluster.tools.ToolProcess;
import dev.vitrine.lesson.Action;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Runs the commands of a lesson on its cluster, and keeps their output until it is shown. Any
/// thread may call.
public final class CommandRunner implements AutoCloseable {
    /// How long a command may run, in real time. A busy computer needs long to start Java.
    public static final Duration RUN_MAX = Duration.ofSeconds(90);

    /// The maximum number of commands that run at the same time, and of outputs that are kept.
    private static final int COMMANDS_MAX = 8;

    private static final Duration PROPAGATION_MAX = Duration.ofSeconds(4);

    private final Cluster cluster;
    private final Duration runMax;
    private final List<ToolProcess> running = new ArrayList<>();
    private final Deque<CompletableFuture<CommandOutput>> outputs = new ArrayDeque<>();
    private boolean isClosed;

    CommandRunner(Cluster cluster, Duration runMax) {
        this.cluster = cluster;
        this.runMax = runMax;
    }

    /// The address of a broker for a tool: the first one that runs, so that the tool does not warn.
    public String address() {
        List<NodeStatus> brokers = brokers();
        return "localhost:"
                + brokers.stream()
                        .filter(node -> node.state() == NodeStatus.State.RUNNING)
                        .findFirst()
                        .orElse(brokers.getFirst())
                        .brokerPort();
    }

    /// The ports of all brokers, including their login ports.
    public List<Integer> ports() {
        return Stream.concat(
                        brokers().stream().map(NodeStatus::brokerPort),
                        cluster.loginPorts().stream())
                .toList();
    }

    private List<NodeStatus> brokers() {
        return cluster.nodes().stream().filter(node -> node.role().isBroker()).toList();
    }

    /// @return completes when the tool has ended; with a [ClusterException] if it has failed
    synchronized CompletableFuture<Void> begin(Action.Command action) {
        if (isClosed || running.size() == COMMANDS_MAX) {
            throw new ClusterException(
                    isClosed ? "the cluster is closed" : COMMANDS_MAX + " commands still run");
        }
        String address = address();
        ToolProcess process;
        try {
            process = ToolProcess.start(action.command().at(address), false);
        } catch (ToolException e) {
            throw new ClusterException(String.valueOf(e.getMessage()).replaceFirst("\\.$", ""), e);
        }
        running.add(process);
        action.input().forEach(process::type);
        process.endInput();
        CompletableFuture<CommandOutput> output = new CompletableFuture<>();
        if (outputs.size() == COMMANDS_MAX) {
            var _ = outputs.removeFirst();
        }
        outputs.addLast(output);
        return CompletableFuture.runAsync(
                () -> finish(action, address, process, output), Thread::startVirtualThread);
    }

    private void finish(
            Action.Command action,
            String address,
            ToolProcess process,
            CompletableFuture<CommandOutput> output) {
        String failure = "";
        try (process) {
            int exitCode = TimeLimit.get(process.ended(), runMax.toMillis());
            if (exitCode != 0 && !action.mayFail()) {
                failure = "the exit code is " + exitCode;
            }
            cluster.awaitPropagation(PROPAGATION_MAX);
        } catch (TimeoutException | ExecutionException | InterruptedException e) {
            failure = "it did not end within " + runMax.toSeconds() + " s";
        } finally {
            synchronized (this) {
                running.remove(process);
            }
            OutputLines.Taken said = process.output().take();
            output.complete(
                    new CommandOutput(
                            action.command(),
                            address,
                            action.input(),
                            said.dropped(),
                            said.lines()));
        }
        if (!failure.isEmpty()) {
            throw new ClusterException(
                    failure
                            + output.join().lines().stream()
                                    .filter(line -> !line.isBlank())
                                    .findFirst()
                                    .map(line -> ", after \"" + line + "\"")
                                    .orElse(""));
        }
    }

    /// The outputs since the last call. Waits for commands that still run.
    public List<CommandOutput> takeOutputs() throws InterruptedException {
        List<CompletableFuture<CommandOutput>> begun;
        synchronized (this) {
            begun = List.copyOf(outputs);
            outputs.clear();
        }
        List<CommandOutput> taken = new ArrayList<>();
        for (CompletableFuture<CommandOutput> output : begun) {
            try {
                taken.add(output.get());
            } catch (ExecutionException e) {
                throw new IllegalStateException("an output does not fail", e);
            }
        }
        return taken;
    }

    /// Kills the tools that still run.
    @Override
    public synchronized void close() {
        isClosed = true;
        running.forEach(ToolProcess::close);
    }
}
