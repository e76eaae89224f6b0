package dev.vitrine.ui.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.ui.model.NumberInput.Unit;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NumberInputTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    COUNT        | ' 12 '    | 12
                    COUNT        | 3.0       | 3
                    COUNT        | 10 000    | 10000
                    COUNT        | −1        | -1
                    PER_SECOND   | 0,5       | 0.5
                    PER_SECOND   | .5/s      | 0.5
                    PER_SECOND   | 0.125     | 0.125
                    MILLISECONDS | 400ms     | 400
                    MILLISECONDS | 1.5 S     | 1500
                    MILLISECONDS | 7d        | 604800000
                    SECONDS      | 400 ms    | 0.4
                    BYTES        | 1 MB      | 1000000
                    BYTES        | 1,5KiB    | 1536
                    """)
    void takesWhatCanMeanOnlyOneNumber(Unit unit, String typed, String number) {
        assertThat(new NumberInput(unit, -1, Long.MAX_VALUE).read(typed))
                .isEqualByComparingTo(number);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    COUNT        | ''      | Enter a whole number from 1 to 5000.
                    COUNT        | -       | Enter a whole number from 1 to 5000.
                    COUNT        | 1.5     | Enter a whole number from 1 to 5000.
                    COUNT        | 1 5     | Enter a whole number from 1 to 5000.
                    COUNT        | 1e3     | Enter a whole number from 1 to 5000.
                    COUNT        | 400ms   | Enter a whole number from 1 to 5000.
                    PER_SECOND   | NaN     | Enter a number from 1 to 5000.
                    PER_SECOND   | 1,000   | “1,000” can mean two numbers.
                    MILLISECONDS | 1.500 s | “1.500 s” can mean two numbers.
                    MILLISECONDS | 1.5     | Enter 1 to 5000 whole milliseconds.
                    MILLISECONDS | 6s      | Enter 1 to 5000 whole milliseconds.
                    MILLISECONDS | ms      | Enter 1 to 5000 whole milliseconds.
                    SECONDS      | 1.0001  | Enter 1 to 5000 seconds
                    BYTES        | 2 s     | Enter 1 to 5000 whole bytes.
                    """)
    void explainsAllElse(Unit unit, String typed, String explanation) {
        assertThatThrownBy(() -> new NumberInput(unit, 1, 5_000).read(typed))
                .isInstanceOf(InvalidInput.class)
                .hasMessageStartingWith(explanation);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    retention.ms              | 1 h  | 3600000
                    retention.ms              | -1   | -1
                    retention.ms              | 0,5  | 0,5
                    batch.size                | 1KiB | 1024
                    min.cleanable.dirty.ratio | 0,5  | 0.5
                    group.instance.id         | 007  | 007
                    """)
    void theNameOfASettingTellsItsUnit(String name, String typed, String value) {
        assertThat(NumberInput.ofSetting(name, typed)).isEqualTo(value);
    }
}
