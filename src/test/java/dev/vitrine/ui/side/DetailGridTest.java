package dev.vitrine.ui.side;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.words.Detail;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.ui.Fx;

import javafx.scene.Scene;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

final class DetailGridTest {
    @ParameterizedTest
    @CsvSource({"min.insync.replicas, true", "unclean.leader.election.enable, false"})
    void valueIsBesideANameThatFits(String name, boolean isBeside) {
        double below =
                Fx.on(() -> {
                    DetailGrid grid = new DetailGrid(_ -> {});
                    grid.show(List.of(Detail.of(name, "2")), new Mentions(Snapshot.EMPTY));
                    new Scene(grid, 360, 100).getRoot().applyCss();
                    grid.layout();
                    return grid.getChildren().getLast().getLayoutY();
                });

        assertThat(below == 0).isEqualTo(isBeside);
    }
}
