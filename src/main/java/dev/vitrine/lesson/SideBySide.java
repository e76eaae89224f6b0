package dev.vitrine.lesson;

/// A lesson plays on two clusters, which differ in one setting and get the same actions.
///
/// @param leftTitle the heading of the left cluster; may be empty, like `rightTitle`
public record SideBySide(
        SettingChange left, SettingChange right, String leftTitle, String rightTitle) {}
