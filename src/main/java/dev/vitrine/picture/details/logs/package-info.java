/// The logs of one partition's replicas, aligned by offset. [LogReadCache] reads their records.
package dev.vitrine.picture.details.logs;
