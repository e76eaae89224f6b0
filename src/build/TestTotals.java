import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

import java.io.File;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import javax.xml.parsers.DocumentBuilderFactory;

/// Says which tests ran, from Surefire's reports. A quiet Maven does not say it.
///
/// ```
/// java src/build/TestTotals.java target/surefire-reports 2026-01-31T12:00:00Z [SENTENCE]
/// ```
///
/// Reports from before that time are left out. The totals are the last line. It also runs on Java
/// 17, which may be the Java on the PATH.
final class TestTotals {
    private final List<String> skipped = new ArrayList<>();
    private int passed;
    private int failed;

    private TestTotals() {}

    public static void main(String[] args) throws Exception {
        long sinceMs = Instant.parse(args[1]).toEpochMilli();
        File[] reports =
                new File(args[0])
                        .listFiles(file ->
                                file.getName().matches("TEST-.*\\.xml")
                                        && file.lastModified() >= sinceMs);
        if (reports == null || reports.length == 0) {
            System.out.println("No test ran.");
            return;
        }
        Arrays.sort(reports);
        TestTotals totals = new TestTotals();
        for (File report : reports) {
            totals.add(report);
        }
        totals.skipped.forEach(System.out::println);
        if (args.length > 2) {
            System.out.println(args[2]);
        }
        System.out.printf(
                "%d passed, %d failed, %d skipped%n",
                totals.passed, totals.failed, totals.skipped.size());
    }

    private void add(File report) throws Exception {
        NodeList tests =
                DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(report)
                        .getElementsByTagName("testcase");
        for (int i = 0; i < tests.getLength(); i++) {
            Element test = (Element) tests.item(i);
            if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
                skipped.add(
                        "skipped: %s.%s: %s"
                                .formatted(
                                        test.getAttribute("classname"),
                                        test.getAttribute("name"),
                                        reason(skip)));
            } else if (has(test, "failure") || has(test, "error")) {
                failed++;
            } else {
                passed++;
            }
        }
    }

    /// A failed assumption has its reason at the top of a stack trace.
    private static String reason(Element skip) {
        return skip.hasAttribute("message")
                ? skip.getAttribute("message")
                : skip.getTextContent()
                        .replaceFirst("(?s)\\R\\tat .*", "")
                        .replaceFirst("^\\S+Exception:", "")
                        .replaceAll("\\s+", " ")
                        .strip();
    }

    private static boolean has(Element test, String part) {
        return test.getElementsByTagName(part).getLength() > 0;
    }
}
