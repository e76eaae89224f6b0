package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

final class StartCacheTest {
    private static final StartCache.Training WORKS = (file, _) -> Files.writeString(file, "whole");

    private static final StartCache.Training FAILS =
            (file, _) -> {
                Files.writeString(file, "half");
                throw new IOException("the disk is full");
            };

    @TempDir Path folder;

    @Test
    void cacheIsMadeOnceAndAgainWhenItWasDeleted() throws Exception {
        Path cache = folder.resolve("new folder/a.aot");
        for (int i = 0; i <= StartCache.ATTEMPTS_MAX; i++) {
            StartCache.make(cache, WORKS);
            StartCache.make(cache, FAILS);

            assertThat(cache).hasContent("whole");
            Files.delete(cache);
        }
    }

    @Test
    void failedAttemptsLeaveNoCacheAndAreNotRepeatedForever() throws Exception {
        Path cache = folder.resolve("a.aot");
        for (int i = 0; i < StartCache.ATTEMPTS_MAX; i++) {
            assertThatThrownBy(() -> StartCache.make(cache, FAILS)).hasMessage("the disk is full");
        }
        StartCache.make(cache, WORKS);

        assertThat(folder.toFile().list()).containsExactly("a.aot.attempts");
    }

    @Test
    void onlyOlderCachesAreDeleted() throws Exception {
        Files.writeString(folder.resolve("notes.txt"), "mine");
        for (int i = 0; i <= StartCache.CACHES_MAX; i++) {
            StartCache.make(folder.resolve(i + ".aot"), WORKS);
            Files.setLastModifiedTime(
                    folder.resolve(i + ".aot.attempts"), FileTime.fromMillis(i * 60_000L));
        }

        assertThat(folder.toFile().list())
                .containsOnly("notes.txt", "1.aot", "1.aot.attempts", "2.aot", "2.aot.attempts");
    }
}
