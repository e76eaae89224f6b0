package dev.vitrine.ui.course;

import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.saved.ClusterPlan;
import dev.vitrine.run.saved.KeptCluster;
import dev.vitrine.run.saved.KeptClusters;
import dev.vitrine.run.saved.Ordinals;
import dev.vitrine.run.saved.StoredCluster;
import dev.vitrine.run.saved.StoredLeaders;
import dev.vitrine.ui.run.Session;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/// Starts the clusters of free play, if possible in a folder that Vitrine keeps. Its methods block.
record FreePlayStart(ClusterSetup setup) {
    /// @param data the folder that the user has named; null for none
    Session fresh(
            TimingPreset timings,
            @Nullable Path data,
            Optional<KeptClusters> clusters,
            EventHub hub) {
        ClusterPlan plan = ClusterPlan.of(setup.forWindow().topology(), timings);
        String whyNotKept = "";
        if (data == null && clusters.isPresent()) {
            try {
                return in(
                        clusters.get().create(),
                        folder -> {
                            folder.store(plan);
                            return open(
                                    setup.forWindow().config(timings, null).pausingOnDisk(),
                                    plan,
                                    folder,
                                    hub);
                        });
            } catch (ClusterException e) {
                whyNotKept = String.valueOf(e.getMessage());
            }
        }
        Session started = Session.open(setup, timings, data, hub);
        started.follow(plan);
        started.setNotKept(whyNotKept);
        return started;
    }

    Session continued(StoredCluster stored, EventHub hub) {
        return in(
                stored.take(),
                folder -> {
                    ClusterPlan plan = folder.plan();
                    Session started = open(plan.config(), plan, folder, hub);
                    started.setNotKept(stored.whyNotKept());
                    started.setLeaders(new StoredLeaders(plan.lastRun().leaders()));
                    Ordinals ordinals = plan.ordinals();
                    if (!ordinals.equals(Ordinals.NONE)) {
                        hub.publish(
                                new Event.OrdinalsRestored(
                                        Event.OUTSIDE,
                                        started.cluster().clock().nowMs(),
                                        ordinals.topics(),
                                        ordinals.groups()));
                    }
                    hub.publish(
                            new Event.ClusterContinued(
                                    Event.OUTSIDE,
                                    started.cluster().clock().nowMs(),
                                    plan.lastRun()));
                    return started;
                });
    }

    private Session open(ClusterConfig config, ClusterPlan plan, KeptCluster folder, EventHub hub) {
        Session started = Session.open(config, plan.timings(), setup, folder, hub);
        started.follow(plan);
        return started;
    }

    private static Session in(KeptCluster folder, Function<KeptCluster, Session> start) {
        try {
            return start.apply(folder);
        } catch (RuntimeException e) {
            folder.close();
            throw e;
        }
    }
}
