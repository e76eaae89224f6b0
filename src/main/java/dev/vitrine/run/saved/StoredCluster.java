package dev.vitrine.run.saved;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.files.TemporaryFolders;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// The folder of a cluster that can be continued.
///
/// @param whyNotKept empty for one of the [KeptClusters]. Otherwise the folder is temporary, and
///   this sentence says why
public record StoredCluster(Path folder, String whyNotKept) {

    public static StoredCluster kept(Path folder) {
        return new StoredCluster(folder, "");
    }

    /// Copies a saved cluster to the kept clusters, or to a temporary folder if that fails.
    ///
    /// @param path as for [ClusterFile#open]
    /// @param kept empty if the window stores nothing
    /// @throws UserFacingException with one sentence if the file is not valid
    public static StoredCluster open(Path path, Optional<KeptClusters> kept) {
        String why = say("Vitrine has no folder for its clusters.");
        if (kept.isPresent()) {
            try {
                return kept(ClusterFile.open(path, kept.get()));
            } catch (ClusterException e) {
                // If the file is at fault, the second try fails, too.
                why = String.valueOf(e.getMessage());
            }
        }
        try {
            KeptClusters temporary = new KeptClusters(TemporaryFolders.untilExit());
            return new StoredCluster(ClusterFile.open(path, temporary), why);
        } catch (IOException e) {
            throw KeptCluster.cannotWrite(Path.of(System.getProperty("java.io.tmpdir")), e);
        }
    }

    /// Locks the folder. A temporary one is deleted when it is closed.
    ///
    /// @throws ClusterException as [KeptCluster#take]
    public KeptCluster take() {
        KeptCluster taken = KeptCluster.take(folder);
        taken.setWanted(whyNotKept.isEmpty());
        return taken;
    }
}
