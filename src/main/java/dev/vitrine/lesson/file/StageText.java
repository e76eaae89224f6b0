package dev.vitrine.lesson.file;

/// The texts on the stage while a lesson is played. The file `phrases.json` of each language
/// translates them, like those of [PanelText].
///
/// `%s` is a placeholder for a number, a name, or a noun such as "orders".
public enum StageText {
    ORDER("order"),
    ORDERS("orders"),
    PAYMENT("payment"),
    PAYMENTS("payments"),
    PHOTO("photo"),
    PHOTOS("photos"),
    PRICE("price"),
    PRICES("prices"),
    RECORD("record"),
    RECORDS("records"),

    SENDS("sends %s"),
    RATE("%s %s a second"),
    WAITS_FOR_ALL("waits for every copy (acks=all)"),
    WAITS_FOR_LEADER("waits for the leader only (acks=1)"),
    WAITS_FOR_NONE("waits for no answer (acks=0)"),
    SENT("%s sent"),
    STORED("%s stored"),
    UNANSWERED("%s waiting for an answer"),
    FAILED("%s failed"),
    LOST_UNNOTICED("%s lost without an error"),
    LOST("%s lost"),
    TRUNCATED("%s deleted"),

    HAS_READ("has read %s"),
    HAS_READ_OF("has read %s of %s"),
    PART_OF("%s of %s"),
    READ_TWICE("read twice"),
    DELETED("deleted"),
    HAS_NOTHING("has nothing to do"),
    WAITS("waits for work"),
    GROUP("group %s"),
    GENERATION("generation %s"),
    LAG("lag %s"),
    REBALANCING("REBALANCING"),
    MORE_CLIENTS("%s more"),

    CLOSED("closed"),
    STOPPED_BY_ERROR("error"),
    OFFSET("offset %s"),
    CLIENT_ID("client id %s"),

    LEADER("leader"),
    FOLLOWER("follower"),
    READS_NEXT("%s reads next: %s"),
    COMMITTED("committed %s"),
    LAST_STABLE_OFFSET("last stable offset: %s"),
    OLDER("%s older"),
    BEHIND("%s behind"),
    PAUSED("paused"),
    STOPPING("stopping"),
    STOPPED("stopped"),
    KILLED("killed"),
    POWER_LOST("power lost"),
    DISK_FAILED("disk failed"),
    BROKER_FAILED("failed"),
    ADVERTISES("advertises :%s"),
    ADVERTISES_OTHER_PORT("advertises another port"),

    ADD_BROKER("Add a broker"),
    ADD_PARTITIONS("Give %s %s partitions"),
    CHANGE_SETTING("Set %s to %s"),
    RESET_SETTING("Set %s to its default"),
    MOVE_PARTITION("Move %s to brokers %s"),
    ELECT_ANY_LEADER("Elect any leader for %s"),
    ELECT_PREFERRED_LEADER("Elect the preferred leader of %s"),
    OFFSETS_TO_BEGINNING("Set %s to the beginning of %s"),
    OFFSETS_TO_END("Set %s to the end of %s"),
    OFFSETS_TO("Set %s to offset %s of %s"),
    START_CLIENT("Start %s"),
    OPEN_AGAIN("Open again"),
    CLOSE("Close"),
    PULL_THE_PLUG("Pull the plug"),
    PAUSE("Pause"),
    RESUME("Continue"),
    SEND("Send %s %s"),
    SEND_FOR("Send for %s"),
    DELETE_KEY("Delete %s"),
    BEGIN("Begin a transaction"),
    COMMIT("Commit"),
    ABORT("Abort"),
    YOUR_TURN("Your turn: %s");

    final String english;

    StageText(String english) {
        this.english = english;
    }
}
