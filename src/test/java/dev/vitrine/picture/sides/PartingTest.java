package dev.vitrine.picture.sides;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PartingTest {
    private final Parting parting = new Parting();

    @Test
    void shortDifferenceIsForgotten() {
        parting.observe(true, 100);
        assertThat(parting.atMs()).hasValue(100);
        parting.observe(false, 130);
        assertThat(parting.atMs()).isEmpty();
    }

    @Test
    void firstLastingDifferenceStaysWhenTheRunsAgreeAgain() {
        parting.observe(true, 100);
        parting.observe(true, 600);
        parting.observe(false, 100 + Parting.LASTING_MS);
        parting.observe(true, 9_000);
        assertThat(parting.atMs()).hasValue(100);
        assertThat(parting.hasLasted()).isTrue();
    }
}
