package dev.vitrine.picture.scene;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecordNounTest {
    @ParameterizedTest
    @CsvSource({
        "orders, order, orders",
        "invoices, record, records",
        "photos, photo, photos",
        "deliveries, record, records",
        "lunches, record, records",
        "status, record, records",
        "analysis, record, records",
        "address, record, records",
        "analytics, record, records",
        "news, record, records",
        "sms, record, records",
        "audit, record, records"
    })
    void nounIsAWord(String topic, String one, String several) {
        assertThat(RecordNoun.of(topic, 1)).isEqualTo(one);
        assertThat(RecordNoun.of(topic, 2)).isEqualTo(several);
    }
}
