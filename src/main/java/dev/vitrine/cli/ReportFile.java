package dev.vitrine.cli;

import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.FilePermissions;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.support.output.ShortPaths;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A file of `play --report`. Its ending chooses the format.
record ReportFile(Path file, FilePermissions permissions) {
    /// Deletes the report of an earlier run.
    ///
    /// @throws CommandException if the file has something else
    static ReportFile prepare(Path file) {
        // Earlier versions wrote JSON, whatever the ending was.
        OutputKind kind =
                OutputKind.JSON_REPORT.mayReplace(file) ? OutputKind.JSON_REPORT : kindOf(file);
        return new ReportFile(file, OutputCheck.removeOld(kind, file));
    }

    private static OutputKind kindOf(Path file) {
        String name = file.toString().toLowerCase(Locale.ROOT);
        return name.endsWith(".xml")
                ? OutputKind.XML_REPORT
                : name.endsWith(".html") || name.endsWith(".htm")
                        ? OutputKind.REPORT_PAGE
                        : OutputKind.JSON_REPORT;
    }

    /// @throws CommandException if a report cannot be written. The command then fails, so this
    ///   deletes the other reports, which may say "passed"
    static void writeAll(List<ReportFile> all, Verdict verdict, boolean isSuite, ShortPaths paths) {
        List<ReportFile> written = new ArrayList<>();
        try {
            for (ReportFile each : all) {
                each.write(verdict, isSuite, paths);
                written.add(each);
            }
        } catch (CommandException e) {
            written.forEach(each -> {
                var _ = prepare(each.file);
            });
            throw e;
        }
    }

    private void write(Verdict verdict, boolean isSuite, ShortPaths paths) {
        String text =
                switch (kindOf(file)) {
                    case XML_REPORT -> ReportXml.of(verdict);
                    case REPORT_PAGE -> ReportPage.of(verdict);
                    default -> ReportJson.of(verdict, isSuite);
                };
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            WholeFile.write(
                    file,
                    permissions,
                    out -> out.write(paths.in(text).getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new CommandException(
                    "the report cannot be written: " + FileErrors.whyNotWritten(e));
        }
    }
}
