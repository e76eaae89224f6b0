package dev.vitrine.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;

import org.junit.jupiter.api.Test;

final class CommandFieldsTest {
    private final SymbolTable symbols = SymbolTable.of(3, 0);

    private Action read(String fields) {
        return readLine("{\"command\": {" + fields + "}}");
    }

    private Action readLine(String line) {
        return ActionReader.read("line", Json.parse("line", line), symbols);
    }

    @Test
    void commandIsWrittenAsItWasRead() {
        Action action =
                read(
                        "\"run\": \"console-producer --topic a --reader-property 'key.separator=|"
                                + " '\", \"input\": [\"x\"], \"mayFail\": true");

        assertThat(action.text())
                .isEqualTo(
                        "run kafka-console-producer --topic a --reader-property \"key.separator=|"
                                + " \"");
        assertThat(readLine(LessonWriter.line(action))).isEqualTo(action);
    }

    @Test
    void lessonCanNameWhatACommandCreates() {
        read("\"run\": \"kafka-topics --create --topic bills --partitions 4\"");
        read("\"run\": \"kafka-console-consumer --topic bills --group tax --max-messages 1\"");

        assertThat(symbols.partitions()).containsEntry("bills", 4);
        assertThat(symbols.groups()).contains("tax");
    }

    @Test
    void otherProgramsAndOptionsAreMistakesOfTheFile() {
        assertRejected("\"run\": \"echo hello\"", "echo is not one of the Kafka tools");
        assertRejected("\"run\": \"kafka-topics --list > f\"", "This is no shell");
        assertRejected(
                "\"run\": \"kafka-topics --command-config f\"", "cannot have \"--command-config\"");
        assertRejected("\"run\": \"kafka-topics --list\", \"input\": [\"x\"]", "reads input");
    }

    private void assertRejected(String fields, String why) {
        assertThatThrownBy(() -> read(fields))
                .isInstanceOf(LessonFileException.class)
                .hasMessageContaining(why);
    }
}
