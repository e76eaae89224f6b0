package dev.vitrine.ui.command;

import static dev.vitrine.support.text.Texts.english;

/// A run of items in the menu bar, in the order of the menus. A line stands between two blocks of a
/// menu, and between two groups of one submenu.
public enum MenuGroup {
    OPENING(Title.FILE, 1),
    CREATING(Title.FILE, 2),
    SAVING(Title.FILE, 3),
    RUN_EXPORTS(Title.FILE, 3, "export", english("Export")),
    LESSON_EXPORTS(Title.FILE, 3, "export", english("Export")),
    QUITTING(Title.FILE, 4),

    UNDOING(Title.EDIT, 1),
    COPYING(Title.EDIT, 2),
    SELECTING(Title.EDIT, 3),

    ADDING(Title.CLUSTER, 1, "adding", english("Add")),
    FAULTS(Title.CLUSTER, 1, "selection", english("Selected item")),
    INSPECTING(Title.CLUSTER, 1, "selection", english("Selected item")),
    PAUSING(Title.CLUSTER, 2),
    SPEEDS(Title.CLUSTER, 2, "speeds", english("Speed")),
    SLOW_MOTION(Title.CLUSTER, 2, "speeds", english("Speed")),
    PHASES(Title.CLUSTER, 2, "moments", english("Go to")),
    MOMENTS(Title.CLUSTER, 2, "moments", english("Go to")),
    FORKING(Title.CLUSTER, 3),
    CLUSTERS(Title.CLUSTER, 4),

    PLACES(Title.LESSON, 1),
    STEPS(Title.LESSON, 2),
    PRESENTING(Title.LESSON, 3),
    LECTURING(Title.LESSON, 3, "in-lecture", english("In a lecture")),
    AUTHORING(Title.LESSON, 4),

    PICTURES(Title.VIEW, 1),
    LEVELS(Title.VIEW, 1, "zoom", english("Level of detail")),
    ZOOMING(Title.VIEW, 1, "zoom", english("Level of detail")),
    PARTS(Title.VIEW, 2),
    TABS(Title.VIEW, 2, "tabs", english("Tabs")),
    TAB_STEPS(Title.VIEW, 2, "tabs", english("Tabs")),
    FOCUS(Title.VIEW, 2, "focus", english("Keyboard focus")),
    SIZES(Title.VIEW, 3, "sizes", english("Size")),
    RESIZING(Title.VIEW, 3, "sizes", english("Size")),
    COLOURS(Title.VIEW, 3, "colours", english("Colours")),
    RECOLOURING(Title.VIEW, 3, "colours", english("Colours")),
    APPEARANCE(Title.VIEW, 3),

    HELP(Title.HELP, 1);

    /// A menu of the bar.
    public enum Title {
        FILE(english("File")),
        EDIT(english("Edit")),
        CLUSTER(english("Cluster")),
        LESSON(english("Lesson")),
        VIEW(english("View")),
        HELP(english("Help"));

        private final String english;

        Title(String english) {
            this.english = english;
        }

        public String inEnglish() {
            return english;
        }
    }

    final Title title;
    final int block;

    /// Empty if the items stand in the menu itself.
    final String submenuId;

    final String submenu;

    MenuGroup(Title title, int block) {
        this(title, block, "", "");
    }

    MenuGroup(Title title, int block, String submenuId, String submenu) {
        this.title = title;
        this.block = block;
        this.submenuId = submenuId;
        this.submenu = submenu;
    }

    public Title title() {
        return title;
    }
}
