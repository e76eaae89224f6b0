package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.saved.KeptClusters;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.model.PortOffer;
import dev.vitrine.ui.run.Session;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// The setup of the window's clusters: the command line options, and the port that the user chose
/// in the window. Only the port choice is stored. Use it only on the JavaFX thread.
public final class ClusterChoice {
    /// The maximum number of skipped settings that a message names. The terminal lists all of them.
    private static final int NAMED_MAX = 24;

    /// A longer message would cover the stage.
    private static final int CHARS_MAX = 1_000;

    private final WindowPreferences preferences;
    private ClusterSetup setup;

    /// Whether the user has changed the port since the last cluster started.
    private boolean isChanged;

    /// Whether free play has not started yet.
    private boolean isFirstStart = true;

    /// @param asked the setup from the command line; its port overrides the stored choice
    public ClusterChoice(ClusterSetup asked, WindowPreferences preferences) {
        this.preferences = preferences;
        boolean takesStored = asked.port().isEmpty() && !hasKafkaPortForOthers(asked);
        setup =
                takesStored && preferences.usesKafkaPort()
                        ? asked.withPort(ClusterSetup.KAFKA_PORT)
                        : asked;
    }

    private static boolean hasKafkaPortForOthers(ClusterSetup setup) {
        return setup.second().filter(it -> it.firstPort() == ClusterSetup.KAFKA_PORT).isPresent()
                || setup.sasl().filter(it -> it.firstPort() == ClusterSetup.KAFKA_PORT).isPresent();
    }

    ClusterSetup setup() {
        return setup;
    }

    /// Whether broker 1 of the next cluster gets Kafka's own port.
    public boolean usesKafkaPort() {
        return setup.firstPort() == ClusterSetup.KAFKA_PORT;
    }

    /// Chooses the port of the next cluster, and of later windows.
    ///
    /// @param kafkaPort false for Vitrine's own port
    public void useKafkaPort(boolean kafkaPort) {
        preferences.useKafkaPort(kafkaPort);
        setup = setup.withPort(kafkaPort ? ClusterSetup.KAFKA_PORT : ClusterSetup.DEFAULT_PORT);
        isChanged = true;
    }

    PortOffer offer(Cluster running) {
        boolean offersKafkaPort =
                running.nodes().getFirst().brokerPort() != ClusterSetup.KAFKA_PORT
                        && !hasKafkaPortForOthers(setup);
        return new PortOffer(
                offersKafkaPort,
                setup.port().equals(OptionalInt.of(ClusterSetup.KAFKA_PORT)),
                running.secondBootstrap(),
                running.loginBootstrap());
    }

    /// Shows at most one notification about a started cluster, choosing the most important message.
    void announce(Session started, Notifications notifications) {
        // A lesson has its own nodes and settings.
        boolean tellsOfFile = isFirstStart && started.player().isEmpty();
        String remark = (started.remark() + " " + (tellsOfFile ? aboutFile() : "")).strip();
        String authorizer = setup.missingAuthorizer().orElse("");
        if (!authorizer.isEmpty() && started.player().isEmpty()) {
            notifications.warning(
                    (say(
                                            "Everybody may do everything, because Vitrine does not"
                                                + " have the authorizer %s. Start it with --acls.",
                                            authorizer)
                                    + " "
                                    + remark)
                            .strip());
        } else if (started.isRemarkUrgent()) {
            notifications.warning(remark);
        } else if (!remark.equals(started.remark())) {
            notifications.report(remark);
        } else if (!started.remark().isEmpty()) {
            notifications.info(started.remark());
        } else if (isChanged) {
            notifications.report(
                    setup.firstPort() == ClusterSetup.KAFKA_PORT
                            ? say(
                                    "Your programs now reach this cluster at localhost:9092, also"
                                            + " after a restart. The arrow beside the address can"
                                            + " change that back.")
                            : say("The brokers are back at port %s.", setup.firstPort()));
        }
        isChanged = false;
        isFirstStart &= !tellsOfFile;
    }

    /// Returns the sentences about the user's settings file: first where the cluster differs from
    /// it, then the harmless settings that were skipped.
    String aboutFile() {
        List<String> sentences = new ArrayList<>();
        setup.notices().forEach(notice -> sentences.add(say(notice)));
        List<String> names = setup.skipped();
        if (!names.isEmpty()) {
            String named = String.join(", ", names.subList(0, Math.min(NAMED_MAX, names.size())));
            sentences.add(
                    say(
                            "Vitrine skips these settings of your file: %s",
                            names.size() > NAMED_MAX ? named + ", …" : named));
        }
        String all = String.join(" ", sentences);
        return all.length() > CHARS_MAX ? all.substring(0, CHARS_MAX) + "…" : all;
    }

    /// Empty if this window stores nothing.
    public Optional<KeptClusters> kept() {
        return preferences.clusters().map(KeptClusters::new);
    }
}
