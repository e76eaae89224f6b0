/// Reads the setup of a cluster from a Compose file or from `server.properties`.
package dev.vitrine.setup;
