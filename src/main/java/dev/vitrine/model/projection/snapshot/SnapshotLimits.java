package dev.vitrine.model.projection.snapshot;

/// The size and time limits of the data in a snapshot.
public final class SnapshotLimits {
    /// How many requests of clients are kept, and as many of nodes. If one is dropped before it is
    /// a second old, the snapshot is marked as sampled.
    public static final int MESSAGES_MAX = 1_024;

    /// Runs of heartbeats and empty fetches kept; the oldest are dropped.
    public static final int BEATS_MAX = 512;

    /// The maximum duration of one run of heartbeats or empty fetches.
    public static final long BEAT_RUN_MS = 5_000;

    /// How long a heartbeat or empty fetch stays in the list of requests before it is merged into a
    /// run.
    public static final long BEAT_FRESH_MS = 1_000;

    /// The length of the interval in which a node's requests are counted.
    public static final long FLOW_MS = 250;

    /// Request counts per node and interval that are kept, over all nodes; the oldest are dropped.
    public static final int FLOWS_MAX = 4_000;

    /// Starts and ends of nodes kept; the oldest are dropped.
    public static final int LIVES_MAX = 256;

    /// Activity lines kept; the oldest are dropped.
    public static final int ACTIVITY_MAX = 500;

    /// Writes kept of one partition; the oldest are dropped.
    public static final int WRITES_MAX = 16;

    /// Truncations kept of one log; the oldest are dropped.
    public static final int GHOSTS_MAX = 8;

    /// Ended transactions kept of one log; the oldest are dropped.
    public static final int LOG_TRANSACTIONS_MAX = 1_000;

    /// Transactional ids shown; more are left out.
    public static final int TRANSACTIONAL_IDS_MAX = 1_000;

    /// Steps kept of one transactional id; the oldest are dropped.
    public static final int TRANSACTION_STEPS_MAX = 200;

    /// Clients shown; more are left out, and one activity line says so.
    public static final int CLIENTS_MAX = 200;

    /// Topics listed for an outside client, for reading and for writing each; more are left out.
    public static final int CLIENT_TOPICS_MAX = 64;

    /// Connections and waiting requests tracked; further links and responses are not shown.
    public static final int CONNECTIONS_MAX = 10_000;

    /// Groups shown; more are left out.
    public static final int GROUPS_MAX = 1_000;

    /// Partitions with commits tracked in one group; more are left out.
    public static final int GROUP_PARTITIONS_MAX = 10_000;

    /// Partitions listed for a link, for producing and for fetching each; more are left out.
    public static final int LINK_PARTITIONS_MAX = 64;

    /// How long a link keeps a partition that no request names any more.
    public static final long LINK_FRESH_MS = 5_000;

    /// A producer counts as writing to a broker while its last request there is younger than this.
    public static final long WRITING_MS = 2_000;

    /// How long a client stays on the stage after it left. A crashed consumer of the app stays, so
    /// that the user can start it again.
    public static final long GONE_CLIENT_KEPT_MS = 15_000;

    /// Time between two lag samples of a group.
    public static final long LAG_SAMPLE_MS = 500;

    /// Lag samples kept of a group.
    public static final int LAG_SAMPLES_MAX = 40;

    /// Topics that could not be created, with their reasons; more are left out.
    public static final int MISSING_TOPICS_MAX = 100;

    /// Changes kept for *Why?*; the cause of an older one is unknown.
    public static final int CHANGES_MAX = 4_000;

    /// Votes kept; the oldest are dropped.
    public static final int BALLOTS_MAX = 64;

    /// Metadata records kept as text; the oldest are dropped.
    public static final int METADATA_RECORDS_MAX = 200;

    /// Violations kept of one invariant; all are counted.
    public static final int VIOLATIONS_MAX = 8;

    /// Exemptions of one invariant that are kept with their reason; all are counted.
    public static final int EXEMPT_MAX = 8;

    /// Seconds kept of the metrics: five minutes.
    public static final int SECONDS_MAX = 300;

    /// The number of seconds in one span of the long-term metrics.
    public static final int SPAN_SECONDS = 10;

    /// Spans kept of the long-term metrics: an hour.
    public static final int SPANS_MAX = 360;

    /// Groups whose lag is charted; more are left out.
    public static final int CHARTED_GROUPS_MAX = 8;

    /// Waiting frames that are listed one by one; more are only counted.
    public static final int PARKED_MAX = 200;

    /// The limit for each of the lists of quotas, throttled clients and throttled followers. The
    /// oldest entries are dropped.
    public static final int THROTTLES_MAX = 1_000;

    /// Clients whose id has this prefix are the app's own helpers, and are not shown.
    public static final String HIDDEN_CLIENT_PREFIX = "vitrine.";

    private SnapshotLimits() {}
}
