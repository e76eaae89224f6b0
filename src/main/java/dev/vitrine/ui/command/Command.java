package dev.vitrine.ui.command;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;
import static dev.vitrine.ui.command.Key.DIGITS;
import static dev.vitrine.ui.command.Key.key;
import static dev.vitrine.ui.command.Key.shift;
import static dev.vitrine.ui.command.Key.shortcut;
import static dev.vitrine.ui.command.Key.typed;
import static dev.vitrine.ui.command.MenuGroup.ADDING;
import static dev.vitrine.ui.command.MenuGroup.APPEARANCE;
import static dev.vitrine.ui.command.MenuGroup.AUTHORING;
import static dev.vitrine.ui.command.MenuGroup.CLUSTERS;
import static dev.vitrine.ui.command.MenuGroup.COLOURS;
import static dev.vitrine.ui.command.MenuGroup.COPYING;
import static dev.vitrine.ui.command.MenuGroup.CREATING;
import static dev.vitrine.ui.command.MenuGroup.FAULTS;
import static dev.vitrine.ui.command.MenuGroup.FOCUS;
import static dev.vitrine.ui.command.MenuGroup.FORKING;
import static dev.vitrine.ui.command.MenuGroup.HELP;
import static dev.vitrine.ui.command.MenuGroup.INSPECTING;
import static dev.vitrine.ui.command.MenuGroup.LECTURING;
import static dev.vitrine.ui.command.MenuGroup.LESSON_EXPORTS;
import static dev.vitrine.ui.command.MenuGroup.LEVELS;
import static dev.vitrine.ui.command.MenuGroup.MOMENTS;
import static dev.vitrine.ui.command.MenuGroup.OPENING;
import static dev.vitrine.ui.command.MenuGroup.PARTS;
import static dev.vitrine.ui.command.MenuGroup.PAUSING;
import static dev.vitrine.ui.command.MenuGroup.PHASES;
import static dev.vitrine.ui.command.MenuGroup.PICTURES;
import static dev.vitrine.ui.command.MenuGroup.PLACES;
import static dev.vitrine.ui.command.MenuGroup.PRESENTING;
import static dev.vitrine.ui.command.MenuGroup.QUITTING;
import static dev.vitrine.ui.command.MenuGroup.RECOLOURING;
import static dev.vitrine.ui.command.MenuGroup.RESIZING;
import static dev.vitrine.ui.command.MenuGroup.RUN_EXPORTS;
import static dev.vitrine.ui.command.MenuGroup.SAVING;
import static dev.vitrine.ui.command.MenuGroup.SELECTING;
import static dev.vitrine.ui.command.MenuGroup.SIZES;
import static dev.vitrine.ui.command.MenuGroup.SLOW_MOTION;
import static dev.vitrine.ui.command.MenuGroup.SPEEDS;
import static dev.vitrine.ui.command.MenuGroup.STEPS;
import static dev.vitrine.ui.command.MenuGroup.TABS;
import static dev.vitrine.ui.command.MenuGroup.TAB_STEPS;
import static dev.vitrine.ui.command.MenuGroup.UNDOING;
import static dev.vitrine.ui.command.MenuGroup.ZOOMING;
import static dev.vitrine.ui.command.Scope.ALL;
import static dev.vitrine.ui.command.Scope.ASKING;
import static dev.vitrine.ui.command.Scope.COURSE;
import static dev.vitrine.ui.command.Scope.EDITOR;
import static dev.vitrine.ui.command.Scope.EXERCISE;
import static dev.vitrine.ui.command.Scope.EXPLORE;
import static dev.vitrine.ui.command.Scope.LECTURE;
import static dev.vitrine.ui.command.Scope.LESSON;
import static dev.vitrine.ui.command.Scope.LESSON_VIEW;
import static dev.vitrine.ui.command.Scope.MOVES;
import static dev.vitrine.ui.command.Scope.PANELS;
import static dev.vitrine.ui.command.Scope.PUZZLE;
import static dev.vitrine.ui.command.Scope.STAGE;
import static dev.vitrine.ui.command.Scope.WAITING;
import static dev.vitrine.ui.command.Scope.WINDOW;
import static dev.vitrine.ui.command.Scope.with;

import dev.vitrine.ui.theme.PanelIcon;

import javafx.scene.input.KeyCode;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Declares each command of the window: its id, its name, its place in the menu bar, the scopes in
/// which it works, its symbol and its keys. The order is that of the menus. The window gives each
/// one its effect in a [CommandSet].
@SuppressWarnings("ImmutableEnumChecker") // The collections cannot be changed.
public enum Command {
    OPEN("open", english("Open…"), OPENING, WINDOW, shortcut(KeyCode.O)),
    OPEN_RECENT("open-recent", english("Open recent"), OPENING, WINDOW),
    NEW_CLUSTER("new-cluster", english("New cluster"), CREATING, WINDOW, key(KeyCode.N).in(PANELS)),
    NEW_LESSON("new-lesson", english("New lesson…"), CREATING, WINDOW),
    SAVE_CLUSTER("save-cluster", english("Save cluster…"), SAVING, PANELS),
    SAVE_RUN("time-save", english("Save this run…"), SAVING, PANELS),
    SAVE_ACTIONS("time-save-deeds", english("Save my actions as a lesson…"), SAVING, PANELS),
    SAVE_PICTURE("save-picture", english("Save a picture…"), SAVING, ALL, shortcut(KeyCode.S)),
    EXPORT_PAGE("time-share", english("This run as a web page…"), RUN_EXPORTS, PANELS),
    EXPORT_FILM("time-film", english("This run as pictures or GIF…"), RUN_EXPORTS, PANELS),
    EXPORT_EVENTS("time-events", english("Events as JSON…"), RUN_EXPORTS, PANELS),
    EXPORT_LESSON("share", english("Share"), LESSON_EXPORTS, with(STAGE, EDITOR)),
    QUIT("quit", english("Quit"), QUITTING, WINDOW, shortcut(KeyCode.Q)),

    UNDO(
            "undo",
            english("Undo"),
            UNDOING,
            with(STAGE, EDITOR, LECTURE),
            PanelIcon.UNDO,
            shortcut(KeyCode.Z)),
    REDO(
            "redo",
            english("Redo"),
            UNDOING,
            Set.of(EDITOR),
            shortcut(KeyCode.Z).withShift(),
            shortcut(KeyCode.Y)),
    COPY_SENTENCE(
            "copy-sentence", english("Copy the sentence"), COPYING, STAGE, shortcut(KeyCode.C)),
    COPY_PICTURE("copy-description", english("Copy the picture as text"), COPYING, STAGE),
    COPY_ADDRESS(
            "copy-address",
            english("Copy the brokers' addresses"),
            COPYING,
            PANELS,
            key(KeyCode.C)),
    SELECT_BROKER(
            "select-broker",
            english("Select a broker"),
            SELECTING,
            MOVES,
            key(DIGITS).in(Set.of(EXPLORE, WAITING, PUZZLE))),
    PREVIOUS_BROKER(
            "previous-broker",
            english("Select the previous broker"),
            SELECTING,
            PANELS,
            key(KeyCode.UP)),
    NEXT_BROKER(
            "next-broker", english("Select the next broker"), SELECTING, PANELS, key(KeyCode.DOWN)),
    DISMISS("dismiss", english("Close, or select nothing"), SELECTING, WINDOW, key(KeyCode.ESCAPE)),

    ADD_BROKER("addBroker", english("Broker"), ADDING, PANELS),
    ADD_TOPIC("addTopic", english("Topic…"), ADDING, PANELS),
    ADD_PRODUCER("addProducer", english("Producer…"), ADDING, PANELS),
    ADD_CONSUMER("addConsumer", english("Consumer…"), ADDING, PANELS),
    ADD_RECORD("addRecord", english("Record…"), ADDING, PANELS),
    ADD_FAULT("addFault", english("Network faults…"), ADDING, PANELS),
    KILL("kill-selected", english("Kill it"), FAULTS, MOVES, key(KeyCode.K)),
    LOSE_POWER("power-selected", english("Cut its power"), FAULTS, MOVES, shift(KeyCode.K)),
    STOP("stop-selected", english("Stop it cleanly"), FAULTS, MOVES, key(KeyCode.S)),
    RESTART("restart-selected", english("Restart it"), FAULTS, MOVES, key(KeyCode.R)),
    PAUSE_BROKER("pause-selected", english("Pause or resume it"), FAULTS, MOVES, key(KeyCode.F)),
    CUT_OFF("cut-selected", english("Cut it off, or reconnect it"), FAULTS, MOVES, key(KeyCode.X)),
    SLOW_DISK(
            "disk-selected",
            english("Slow down its disk, or repair it"),
            FAULTS,
            MOVES,
            key(KeyCode.D)),
    REMOVE("remove-selected", english("Remove it"), FAULTS, MOVES, key(KeyCode.DELETE)),
    SHOW_OFFERS(
            "offers-selected", english("Show all its actions"), INSPECTING, MOVES, key(KeyCode.E)),
    WHY("why-selected", english("Show why it has changed"), INSPECTING, PANELS, key(KeyCode.W)),
    PAUSE(
            "time-pause",
            english("Pause or resume time"),
            PAUSING,
            PANELS,
            PanelIcon.PAUSE,
            key(KeyCode.SPACE).in(Set.of(EXPLORE))),
    STEP("time-step", english("Do one step"), PAUSING, PANELS, PanelIcon.STEP, typed(".")),
    RUN_UNTIL("time-goals", english("Run until"), PAUSING, PANELS),
    DELIVER("deliver", english("Deliver a held frame"), PAUSING, PANELS, key(KeyCode.F10)),
    SPEED("time-pace", english("Speed"), SPEEDS, STAGE),
    SLOW_EPISODES("slow-motion", english("Slow motion"), SLOW_MOTION, WINDOW),
    PREVIOUS_PHASE(
            "previous-phase",
            english("Previous phase"),
            PHASES,
            STAGE,
            key(KeyCode.LEFT),
            key(KeyCode.PAGE_UP)),
    NEXT_PHASE(
            "next-phase",
            english("Next phase"),
            PHASES,
            STAGE,
            key(KeyCode.RIGHT),
            key(KeyCode.PAGE_DOWN)),
    REPLAY_EPISODE(
            "replay-episode",
            english("The latest failover or rebalance"),
            PHASES,
            PANELS,
            key(KeyCode.A)),
    EARLIER("earlier", english("One second earlier"), MOMENTS, PANELS, shift(KeyCode.LEFT)),
    LATER("later", english("One second later"), MOMENTS, PANELS, shift(KeyCode.RIGHT)),
    PREVIOUS_PROBLEM(
            "previous-problem", english("Previous problem"), MOMENTS, PANELS, shift(KeyCode.UP)),
    NEXT_PROBLEM("next-problem", english("Next problem"), MOMENTS, PANELS, shift(KeyCode.DOWN)),
    GO_LIVE("time-live", english("Back to live"), MOMENTS, PANELS, shift(KeyCode.END)),
    FORK("time-fork", english("Fork here"), FORKING, PANELS, key(KeyCode.G)),
    SHOW_RUN("time-run", english("Show another run"), FORKING, PANELS),
    COMPARE("time-sides", english("Compare two clusters…"), FORKING, PANELS),
    CONTINUE_CLUSTER("continue-cluster", english("Continue an earlier cluster"), CLUSTERS, WINDOW),
    DELETE_CLUSTER("delete-cluster", english("Delete an earlier cluster"), CLUSTERS, WINDOW),
    WATCH("watch-cluster", english("Watch a real cluster…"), CLUSTERS, WINDOW),
    TIMINGS("timings", english("Timings…"), CLUSTERS, PANELS),

    LESSONS("all-lessons", english("All lessons"), PLACES, WINDOW, shortcut(KeyCode.L)),
    FIND(
            "find-lesson",
            english("Find a lesson"),
            PLACES,
            WINDOW,
            shortcut(KeyCode.F).in(Set.of(COURSE))),
    PUZZLES("puzzles", english("Break it"), PLACES, WINDOW),
    COURSES("courses", english("Courses and plans"), PLACES, WINDOW),
    EXPLORE_FREELY("explore", english("Explore freely"), PLACES, WINDOW),
    BACK("back-to-work", english("Back to where you were"), PLACES, with(PANELS, COURSE)),
    GO_ON(
            "go-on",
            english("Go on"),
            STEPS,
            with(LESSON_VIEW, WAITING, ASKING),
            key(KeyCode.SPACE),
            key(KeyCode.ENTER).in(LESSON_VIEW)),
    ANSWER("answer", english("Choose an answer"), STEPS, Set.of(LESSON, ASKING), key(DIGITS)),
    STEP_BACK("step-back", english("One step back"), STEPS, LESSON_VIEW, key(KeyCode.BACK_SPACE)),
    REPLAY_STEP(
            "replay-step", english("Show the step again"), STEPS, Set.of(LESSON), key(KeyCode.R)),
    HINT("hint", english("Hint"), STEPS, with(LESSON_VIEW, EXERCISE)),
    START_OVER("start-over", english("Start over"), STEPS, LESSON_VIEW),
    SKIP("puzzle-skip", english("Skip"), STEPS, LESSON_VIEW),
    AUTO("auto-play", english("Let the lesson play by itself (Auto)"), PRESENTING, LESSON_VIEW),
    PRESENT(
            "present",
            english("Show the lesson to a class, on the full screen"),
            PRESENTING,
            with(STAGE, LECTURE),
            key(KeyCode.F5)),
    LECTURE_ON(
            "lecture-on",
            english("Go on"),
            LECTURING,
            Set.of(LECTURE),
            key(KeyCode.PAGE_DOWN),
            key(KeyCode.RIGHT),
            key(KeyCode.SPACE)),
    LECTURE_ENTER(
            "lecture-enter",
            english("Go on, or type the next count"),
            LECTURING,
            Set.of(LECTURE),
            key(KeyCode.ENTER)),
    LECTURE_BACK(
            "lecture-back",
            english("One step back"),
            LECTURING,
            Set.of(LECTURE),
            key(KeyCode.PAGE_UP),
            key(KeyCode.LEFT)),
    LECTURE_REPLAY(
            "lecture-replay",
            english("Show the step again"),
            LECTURING,
            Set.of(LECTURE),
            key(KeyCode.R)),
    VOTE("vote", english("One more vote"), LECTURING, Set.of(LECTURE), key(DIGITS)),
    TYPE_VOTES(
            "type-votes",
            english("Type the counts of votes"),
            LECTURING,
            Set.of(LECTURE),
            key(KeyCode.V)),
    TAKE_BACK_VOTE(
            "take-back-vote",
            english("Take back the last vote"),
            LECTURING,
            Set.of(LECTURE),
            key(KeyCode.BACK_SPACE)),
    FREEZE("freeze", english("Freeze the cluster"), LECTURING, Set.of(LECTURE), key(KeyCode.P)),
    LECTURE_AUTO(
            "lecture-auto",
            english("Switch Auto on or off"),
            LECTURING,
            Set.of(LECTURE),
            key(KeyCode.A)),
    DARKEN(
            "darken",
            english("Dark screen, or light again"),
            LECTURING,
            Set.of(LECTURE),
            key(KeyCode.B),
            typed(".")),
    SWAP_SCREENS(
            "swap-screens",
            english("Swap the two screens"),
            LECTURING,
            Set.of(LECTURE),
            key(KeyCode.X)),
    LEAVE_LECTURE(
            "leave-lecture",
            english("Leave the lecture"),
            LECTURING,
            Set.of(LECTURE),
            key(KeyCode.ESCAPE)),
    EDIT_LESSON("to-editor", english("Edit this lesson"), AUTHORING, STAGE),
    PLAY_EDITED("edit-play", english("Play it"), AUTHORING, Set.of(EDITOR)),
    MEASURE("measure-lesson", english("Vary a setting and measure…"), AUTHORING, STAGE),
    HAND_IN("hand-in", english("Hand in…"), AUTHORING, WINDOW),

    PICTURE("picture", english("Picture"), PICTURES, PANELS),
    FIT("zoom-fit", english("Fit to the window"), LEVELS, PANELS, typed("0")),
    LEVEL("zoom-level", english("Level of detail"), LEVELS, PANELS),
    ZOOM_IN("zoom-in", english("More detail"), ZOOMING, PANELS, typed("+")),
    ZOOM_OUT("zoom-out", english("Less detail"), ZOOMING, PANELS, typed("-")),
    DETAILS("show-details", english("All details"), ZOOMING, PANELS),
    LESSON_PANEL("show-lesson", english("Lesson panel"), PARTS, PANELS, key(KeyCode.F7)),
    INSPECTOR("show-inspector", english("Side panel"), PARTS, PANELS, key(KeyCode.F9)),
    METRICS("show-metrics", english("Metrics"), PARTS, PANELS, key(KeyCode.M)),
    CHECKS("show-checks", english("Checks of the lesson"), PARTS, Set.of(LESSON)),
    TASK("exercise-task", english("Task"), PARTS, Set.of(EXERCISE)),
    TAB("tab", english("Tab"), TABS, PANELS),
    DRAWER("show-drawer", english("Charts or console"), TAB_STEPS, PANELS, key(KeyCode.F8)),
    PREVIOUS_TAB("previous-tab", english("Previous tab"), TAB_STEPS, PANELS, typed("[")),
    NEXT_TAB("next-tab", english("Next tab"), TAB_STEPS, PANELS, typed("]")),
    NEXT_PART("next-part", english("Next part of the window"), FOCUS, PANELS, key(KeyCode.F6)),
    PREVIOUS_PART(
            "previous-part",
            english("Previous part of the window"),
            FOCUS,
            PANELS,
            shift(KeyCode.F6)),
    SIZE("size", english("Size"), SIZES, WINDOW),
    PROJECTOR(
            "projector",
            english("Large text for a projector"),
            SIZES,
            WINDOW,
            key(KeyCode.P).in(PANELS)),
    LARGER("larger", english("Make everything larger"), RESIZING, ALL, shortcut(KeyCode.PLUS)),
    SMALLER("smaller", english("Make everything smaller"), RESIZING, ALL, shortcut(KeyCode.MINUS)),
    LOOK("look", english("Colours"), COLOURS, WINDOW),
    SWITCH_COLOURS(
            "switch-colours",
            english("Switch dark and light"),
            RECOLOURING,
            WINDOW,
            key(KeyCode.T).in(PANELS)),
    MOTION("motion", english("Motion"), APPEARANCE, WINDOW),
    LANGUAGE("language", english("Language"), APPEARANCE, WINDOW, PanelIcon.LANGUAGE),

    GLOSSARY("show-words", english("Glossary"), HELP, WINDOW),
    KEYS(
            "show-keys",
            english("Keyboard shortcuts"),
            HELP,
            ALL,
            key(KeyCode.F1),
            typed("?").in(PANELS)),
    ABOUT("about", english("About Vitrine"), HELP, WINDOW);

    private final String id;
    private final String english;
    private final MenuGroup group;
    private final Set<Scope> scopes;
    private final @Nullable PanelIcon symbol;
    private final List<Key> keys;

    Command(String id, String english, MenuGroup group, Set<Scope> scopes, Key... keys) {
        this(id, english, group, scopes, null, keys);
    }

    Command(
            String id,
            String english,
            MenuGroup group,
            Set<Scope> scopes,
            @Nullable PanelIcon symbol,
            Key... keys) {
        this.id = id;
        this.english = english;
        this.group = group;
        this.scopes = scopes;
        this.symbol = symbol;
        this.keys = List.of(keys);
    }

    /// The id of its menu item and of its button.
    public String id() {
        return id;
    }

    /// Its name in the language of the window.
    public String text() {
        return say(english);
    }

    public MenuGroup group() {
        return group;
    }

    public boolean worksIn(Scope scope) {
        return scopes.contains(scope);
    }

    Optional<PanelIcon> symbol() {
        return Optional.ofNullable(symbol);
    }

    /// The menu shows the first one.
    public List<Key> keys() {
        return keys;
    }

    public List<Key> keysIn(Scope scope) {
        return keys.stream().filter(key -> worksIn(scope) && key.scopes().contains(scope)).toList();
    }

    /// Its first key, for a sentence that names it.
    public String keyText() {
        return keys.getFirst().text();
    }

    /// A text about this command, followed by its key if it has one: `Do one step (.)`.
    public String withKey(String text) {
        return keys.isEmpty() ? text : text + " (" + keyText() + ")";
    }
}
