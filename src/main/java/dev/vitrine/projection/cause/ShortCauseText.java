package dev.vitrine.projection.cause;

/// The parts of a [ShortCause]: a cause, and what followed from it. Each `%s` stands for a value.
///
/// They are in English. The file `phrases.json` of each language translates them.
public enum ShortCauseText {
    BROKER_SILENT("Broker %s was silent for %s s"),
    BROKER_STOPPING("Broker %s is shutting down"),
    BROKER_STARTED("Broker %s started again"),
    BROKER_BACK("Broker %s answers again"),
    COPIED_ALL("Broker %s copied everything"),
    COPIES_SLOWLY("Broker %s copied too slowly"),
    HAD_OTHER_RECORDS("Broker %s had records that the leader of %s does not have"),
    MEMBER_JOINED("%s joined the group %s"),
    MEMBER_LEFT("%s left the group %s"),
    MEMBER_SILENT("%s was silent for %s s and left the group %s"),
    MEMBER_SLOW("%s was too slow and left the group %s"),

    LEADS("so broker %s now leads %s"),
    OTHERS_LEAD("so %s partitions now have other leaders"),
    NOBODY_LEADS("so %s has no leader now"),
    IN_SYNC("so it is in sync again"),
    OUT_OF_SYNC("so it is no longer in sync"),
    ASSIGNED("so its partitions were shared out"),
    ASSIGNED_AGAIN("so its partitions were shared out again"),
    NOBODY_READS("so nobody reads its partitions now"),
    DELETED_THEM("so it deleted them"),

    NOBODY_LEADS_NOW("%s has no leader now"),
    LEADS_NOW("Broker %s now leads %s"),
    LEADS_AGAIN("Broker %s is in sync again, so it leads %s again"),
    LEADS_UNCLEANLY("Broker %s now leads %s although it was not in sync, because no other could"),
    TOO_OLD("Kafka deleted the records of %s before offset %s, because they were too old"),
    TOO_MANY("Kafka deleted the records of %s before offset %s, because there were too many"),
    DELETED("The records of %s before offset %s were deleted"),
    COMPACTED("Kafka deleted records of %s, because newer ones have the same key"),
    WAITS("The group %s waits, because a transaction in %s is still open"),
    LOST("%s lost records, because its leader does not have them");

    private final String english;

    ShortCauseText(String english) {
        this.english = english;
    }

    public String english() {
        return english;
    }
}
