package dev.vitrine.export.web;

/// The sizes of the stage on a web page, in pixels of the drawing. The browser enlarges the stage
/// by 12/11, so that its smallest text has 12 pixels.
public enum PageFormat {
    /// For a laptop. The page's script uses this format from a width of 1 260 pixels.
    WIDE(1_152, 440, 500),
    /// For a phone of 390 pixels, and beside the text. The script removes empty vertical space.
    NARROW(357, 560, 1_160);

    private final double width;
    private final double height;
    private final double heightOfTwo;

    PageFormat(double width, double height, double heightOfTwo) {
        this.width = width;
        this.height = height;
        this.heightOfTwo = heightOfTwo;
    }

    public double width() {
        return width;
    }

    public double height(boolean hasTwoClusters) {
        return hasTwoClusters ? heightOfTwo : height;
    }
}
