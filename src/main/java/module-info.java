import org.jspecify.annotations.NullMarked;

/// A Kafka cluster behind glass.
@NullMarked
module dev.vitrine {
    requires static org.jspecify;
    requires kafka.clients;
    requires kafka.streams;
    requires com.google.re2j;
    requires org.slf4j;
    requires org.yaml.snakeyaml;
    requires info.picocli;
    requires io.github.javadiffutils;
    requires com.fasterxml.jackson.annotation;
    requires com.fasterxml.jackson.core;
    requires com.fasterxml.jackson.databind;
    requires javafx.controls;
    requires javafx.fxml;
    requires org.controlsfx.controls;
    requires atlantafx.base;
    requires java.desktop;
    requires java.logging;
    requires java.management;

    opens dev.vitrine.engine.controller to
            com.fasterxml.jackson.databind;
    opens dev.vitrine.engine.event to
            com.fasterxml.jackson.databind;
    opens dev.vitrine.cluster.live to
            com.fasterxml.jackson.databind;
    opens dev.vitrine.cluster.recording to
            com.fasterxml.jackson.databind;
    opens dev.vitrine.engine.security to
            com.fasterxml.jackson.databind;
    opens dev.vitrine.cluster.workload to
            com.fasterxml.jackson.databind;
    opens dev.vitrine.cluster.workload.ledger to
            com.fasterxml.jackson.databind;
    opens dev.vitrine.export.film to
            com.fasterxml.jackson.databind;
    opens dev.vitrine.export.web to
            com.fasterxml.jackson.databind;
    opens dev.vitrine.cli to
            info.picocli;
    opens dev.vitrine.cli.setup to
            info.picocli;
    opens dev.vitrine.ui to
            javafx.graphics;
    opens dev.vitrine.ui.frame to
            javafx.fxml;
    opens dev.vitrine.ui.compare to
            javafx.fxml;
    opens dev.vitrine.ui.edit to
            javafx.fxml;
    opens dev.vitrine.ui.exercise to
            javafx.fxml;
    opens dev.vitrine.ui.glossary to
            javafx.fxml;
    opens dev.vitrine.ui.lecture to
            javafx.fxml;
    opens dev.vitrine.ui.panel to
            javafx.fxml;
    opens dev.vitrine.ui.record to
            javafx.fxml;
    opens dev.vitrine.ui.theme to
            javafx.fxml;
}
