package dev.vitrine.cli;

import dev.vitrine.classroom.compare.Comparison;
import dev.vitrine.classroom.compare.ComparisonTable;
import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonSettings;
import dev.vitrine.lesson.Quantity;
import dev.vitrine.run.player.Rehearsal;
import dev.vitrine.support.csv.CsvFile;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/// `compare LESSON --vary SETTING=VALUES`: measures a lesson with several values of one setting.
@Command(
        name = "compare",
        description =
                "Play a lesson with several values of one setting, and print the median and the"
                        + " range of what it measures.",
        sortOptions = false)
final class Compare implements Callable<Integer> {
    @Parameters(paramLabel = "LESSON", description = "The file or id of a lesson.")
    private String lesson = "";

    @Option(
            names = "--vary",
            required = true,
            paramLabel = "SETTING",
            description =
                    "A client, a topic or \"brokers\", a setting and its values, in quotation"
                            + " marks: \"shop linger.ms=0,5,50,500\".")
    private String vary = "";

    @Option(
            names = "--times",
            paramLabel = "N",
            description = "How many times to play each value (default: 3).")
    private int times = 3;

    @Option(
            names = "--at-once",
            paramLabel = "N",
            description =
                    "How many runs play at the same time (default: 1). More are faster, and make"
                            + " short latencies less exact.")
    private int atOnce = 1;

    @Option(
            names = "--csv",
            paramLabel = "FILE",
            description = "Also write the table for a spreadsheet.")
    private @Nullable Path csv;

    @Mixin private LanguageOption in = new LanguageOption();

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        CommandException.checkRange("--times", times, 1, Comparison.TIMES_MAX);
        CommandException.checkRange("--at-once", atOnce, 1, Rehearsal.AT_ONCE_MAX);
        if (csv != null) {
            OutputCheck.require(OutputKind.TABLE, csv);
        }
        Comparison comparison = comparison(in.read(in.file(lesson)));
        PrintWriter out = spec.commandLine().getOut();
        out.print(
                "Playing "
                        + comparison.lesson().id()
                        + " "
                        + Quantity.of(comparison.runs(), "time")
                        + " ");
        out.flush();
        ComparisonTable table =
                comparison.play(
                        atOnce,
                        _ -> {
                            out.print('.');
                            out.flush();
                        });
        out.println();
        print(table, out);
        if (csv != null) {
            try {
                CsvFile.write(csv, table.rows());
            } catch (IOException e) {
                throw new CommandException(csv + " cannot be written: " + e.getMessage());
            }
            out.println("The table is in " + csv);
        }
        out.flush();
        return 0;
    }

    private Comparison comparison(Lesson read) {
        try {
            Comparison comparison =
                    new Comparison(read, new LessonSettings(read).parse(vary), times);
            if (comparison.measures().isEmpty()) {
                throw new CommandException(
                        read.id()
                                + " has no producer, so list what to measure in its field"
                                + " \"measures\"");
            }
            return comparison;
        } catch (WorkloadException e) {
            throw new CommandException("--vary: " + e.getMessage());
        }
    }

    private void print(ComparisonTable table, PrintWriter out) {
        out.println();
        table.lines().forEach(out::println);
        out.println();
        out.println(
                "Each cell is the median of "
                        + Quantity.of(times, "run")
                        + ", with the range if they differ.");
        table.troubles().forEach(out::println);
        out.println(ComparisonTable.CAVEAT);
    }
}
