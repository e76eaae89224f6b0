/// The records of a run, read from a node or from a recording. `action` runs actions on a cluster.
package dev.vitrine.run;
