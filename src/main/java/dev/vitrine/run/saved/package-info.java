/// Stores the clusters of free play so that the user can continue them later, and saves a cluster
/// as one file.
package dev.vitrine.run.saved;
