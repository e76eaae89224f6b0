package dev.vitrine.support.csv;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Writes a table so that Excel and LibreOffice open it with a double click.
///
/// - The file is UTF-8 with a byte order mark. Without the mark, Excel destroys umlauts.
/// - Where numbers have a decimal comma, Excel expects semicolons between the cells. So the region
///   of the computer decides both.
/// - A text that a spreadsheet would compute, such as `=1+1`, gets an apostrophe in front.
///
/// A cell is a [Number], or else a text: its `toString`. An empty text is an empty cell.
public final class CsvFile {
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final String LINE_END = "\r\n";

    /// Spreadsheets may ignore blanks before a formula. Some also accept the full-width signs.
    private static final Pattern FORMULA =
            Pattern.compile("[\\t\\r\\n]|[\\p{Z}\\p{C}]*+[-=+@\uFF1D\uFF0B\uFF0D\uFF20]");

    /// LibreOffice splits at all of these, unless its user says otherwise.
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\\t\\r\\n]|^\\s|\\s$");

    private CsvFile() {}

    /// Writes a table for the region of this computer, and creates missing folders.
    ///
    /// @param rows the first has the headings
    /// @throws IOException if the file cannot be written
    public static void write(Path file, List<? extends List<?>> rows) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null && !Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        // Unlike writeString, this replaces half of a surrogate pair and does not fail.
        Files.write(file, text(rows).getBytes(StandardCharsets.UTF_8));
    }

    /// The text of the file, for the region of this computer.
    public static String text(List<? extends List<?>> rows) {
        return text(rows, Locale.getDefault(Locale.Category.FORMAT));
    }

    /// The text of the file, for a region.
    public static String text(List<? extends List<?>> rows, Locale region) {
        boolean hasComma = DecimalFormatSymbols.getInstance(region).getDecimalSeparator() == ',';
        StringBuilder text = new StringBuilder(BYTE_ORDER_MARK);
        for (List<?> row : rows) {
            StringJoiner line = new StringJoiner(hasComma ? ";" : ",", "", LINE_END);
            for (Object cell : row) {
                line.add(
                        quoted(
                                cell instanceof Number number
                                        ? number(number, hasComma)
                                        : harmless(cell.toString())));
            }
            text.append(line);
        }
        return text.toString();
    }

    private static String number(Number number, boolean hasComma) {
        if (!Double.isFinite(number.doubleValue())) {
            return "";
        }
        String digits = new BigDecimal(number.toString()).stripTrailingZeros().toPlainString();
        return hasComma ? digits.replace('.', ',') : digits;
    }

    public static String harmless(String text) {
        return FORMULA.matcher(text).lookingAt() ? "'" + text : text;
    }

    private static String quoted(String cell) {
        return NEEDS_QUOTES.matcher(cell).find() ? '"' + cell.replace("\"", "\"\"") + '"' : cell;
    }
}
