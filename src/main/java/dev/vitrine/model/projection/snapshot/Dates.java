package dev.vitrine.model.projection.snapshot;

import java.util.List;

/// Maps the cluster's time to wall clock time, which a client's log shows for the same moment.
///
/// @param points oldest first, at most [#POINTS_MAX]
public record Dates(List<Point> points) {
    public static final int POINTS_MAX = 256;
    public static final long UNKNOWN = -1;

    /// The mapping without points, in which wall clock time equals the cluster's time.
    static final Dates NONE = new Dates(List.of());

    /// The mapping that applies from the cluster's time `atMs` on.
    ///
    /// @param slowdown wall clock seconds per second of the cluster's time; 0 while the cluster's
    ///   time is paused
    public record Point(long atMs, long dateMs, int slowdown) {}

    /// @return the wall clock time in milliseconds; [#UNKNOWN] if the point for that time is no
    ///   longer kept
    public long at(long clusterMs) {
        for (Point point : points.reversed()) {
            if (point.atMs <= clusterMs) {
                return point.dateMs + (clusterMs - point.atMs) * point.slowdown;
            }
        }
        return points.size() < POINTS_MAX ? clusterMs : UNKNOWN;
    }
}
