package dev.vitrine.picture.scene;

import dev.vitrine.picture.logs.Cell;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Neighbouring cells that have the same value.
///
/// @param to exclusive
public record CellRun<T>(T value, long from, long to) {
    /// @param valueOf null for a cell that belongs to no run
    public static <T> List<CellRun<T>> of(List<Cell> cells, Function<Cell, @Nullable T> valueOf) {
        List<CellRun<T>> runs = new ArrayList<>();
        for (Cell cell : cells) {
            T value = valueOf.apply(cell);
            if (value != null) {
                boolean goesOn =
                        !runs.isEmpty()
                                && runs.getLast().to == cell.offset()
                                && runs.getLast().value.equals(value);
                long from = goesOn ? runs.removeLast().from : cell.offset();
                runs.add(new CellRun<>(value, from, cell.offset() + 1));
            }
        }
        return runs;
    }
}
