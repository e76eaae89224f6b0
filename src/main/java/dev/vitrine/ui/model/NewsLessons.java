package dev.vitrine.ui.model;

import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.News;
import dev.vitrine.model.projection.snapshot.ChangeEffect;

/// Finds the lesson that explains the finding or the news in the sentence below the stage.
public final class NewsLessons {
    private NewsLessons() {}

    /// The id of the lesson; empty for none.
    public static String idFor(Headline headline) {
        Finding finding = headline.finding();
        News news = headline.news();

        if (finding != null) {
            return finding.lesson();
        }
        if (news == null) {
            return "";
        }
        return news.effect() instanceof ChangeEffect.ErrorAnswered answer
                ? idForError(answer.error())
                : idFor(news.kind());
    }

    static String idFor(News.Kind kind) {
        return switch (kind) {
            case SEEN -> "three-by-three";
            case FAILOVER, SEEN_LEADER -> "kill-the-leader";
            case PREFERRED_LEADER -> "rolling-restart";
            case NO_LEADER, UNCLEAN_LEADER -> "unclean-election";
            case LOSS -> "acks-side-by-side";
            case TRUNCATION, RESTORED -> "epochs";
            case IN_SYNC -> "high-watermark";
            case REFUSAL -> "too-few-replicas";
            case REBALANCE -> "four-cooks";
            case REASSIGNMENT -> "moving-partitions";
            case RETENTION -> "retention";
            case COMPACTION -> "compaction";
        };
    }

    static String idForError(String error) {
        if (error.startsWith("NOT_ENOUGH_REPLICAS")) {
            return idFor(News.Kind.REFUSAL);
        }
        if (error.equals("MESSAGE_TOO_LARGE")) {
            return "records-are-bytes";
        }
        if (error.contains("_AUTH")) {
            return "two-teams";
        }
        return error.contains("PRODUCER")
                ? "fenced-producer"
                : error.endsWith("INSTANCE_ID") ? "members-that-stay" : "";
    }
}
