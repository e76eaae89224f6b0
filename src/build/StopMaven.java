import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;

/// An Ant task that prints a sentence and ends Maven, which would add many lines of advice to a
/// failure. It runs inside Maven when there is no JDK 25, so it must compile on an older Java.
public final class StopMaven {
    private String message = "";

    public void setMessage(String message) {
        this.message = message;
    }

    public void execute() {
        // Ant may have redirected System.err to its log.
        new PrintStream(new FileOutputStream(FileDescriptor.err), true).println(message);
        Runtime.getRuntime().halt(1);
    }
}
